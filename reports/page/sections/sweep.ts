import type { Comparison } from '../../../sim/record/schema.ts';
import { variantColour } from '../../charts/parts/layers.ts';
import { type Trend, trendSpec } from '../../charts/trend.ts';
import { sweepTableFigures, variesByVariant } from '../../compare/answer.ts';
import { cellOf, type ScorecardRow } from '../../compare/statistics/scorecard.ts';
import { drawAtWidth } from '../figures/draw.ts';
import { html, rawHtml } from '../html.ts';
import type { ReportContent } from '../parts.ts';
import { scopeLabel } from '../scope.ts';

/** The width of one sweep chart. It fits a phone, and a wide page shows several charts side by side. */
const WIDTH_PX = 400;
const MAX_LEADING = 4;

/**
 * Charts of each figure against the swept setting: the leading figures for the first screen, and the rest. Null without
 * a sweep.
 */
export async function sweepCharts(parts: ReportContent) {
  const { scorecard } = parts;
  const { sweep } = parts.comparison;
  if (sweep === undefined || scorecard.variants.length === 1) return null;
  const picture = async (row: ScorecardRow) => {
    const spec = trendSpec(trendOf(sweep, row, parts), WIDTH_PX);
    return html`<div><b>${row.label}</b>${rawHtml(await drawAtWidth(spec, WIDTH_PX, row.label))}</div>`;
  };
  const grid = async (rows: readonly ScorecardRow[]) =>
    html`<div class="study curves">${await Promise.all(rows.map(picture))}</div>`;
  const leading = sweepTableFigures(scorecard)
    .filter(({ cells }) => cells.some(({ mean }) => mean !== null))
    .filter((row, i) => i === 0 || variesByVariant(row))
    .slice(0, MAX_LEADING);
  const others = scorecard.rows.filter((row) => !leading.includes(row) && variesByVariant(row));
  const curves = html`<section id="sweep">${scopeLabel('whole run, all variants')}${await grid(leading)}
<p class="look">Means over the seeds, with their 95 % band. A dashed line is an objective, which every seed must meet.
A triangle is a lower bound.</p></section>`;
  const rest = others.length === 0 ? null : html`<h2>All other figures that change</h2>${await grid(others)}`;
  return { curves, rest };
}

function trendOf(
  sweep: NonNullable<Comparison['sweep']>,
  row: ScorecardRow,
  { scorecard, page }: ReportContent,
): Trend {
  const colourOf = (variant: string | undefined) => page.variants.find(({ name }) => name === variant)?.colour;
  // With one line, each point keeps its variant's colour. With several, each line takes the lowest colour index of its
  // variants.
  const colourOfLine = (variants: readonly string[], i: number) => {
    const own = variants.flatMap((variant) => colourOf(variant) ?? []);
    return variantColour(own.length === 0 ? i : Math.min(...own));
  };
  const lines = sweep.lines.filter(({ variants }) => variants.some((variant) => scorecard.variants.includes(variant)));
  const steps = sweep.labels ?? sweep.values;
  const points = lines.flatMap(({ name: line, variants }) =>
    steps.flatMap((step, i) => {
      const { mean: value = null, interval, atLeast = false } = cellOf(row, variants[i]) ?? {};
      const own = lines.length === 1 ? colourOf(variants[i]) : undefined;
      const colour = own === undefined ? undefined : variantColour(own);
      return value === null ? [] : { step, line, value, atLeast, colour, ...interval };
    }),
  );
  const limits = scorecard.slos.filter(({ figure }) => figure === row.figure).flatMap(({ max, min }) => [max, min]);
  return {
    over: sweep.setting,
    steps,
    lines: lines.map(({ name }) => name),
    colours: lines.map(({ variants }, i) => (lines.length === 1 ? 'var(--base)' : colourOfLine(variants, i))),
    unit: row.unit,
    points,
    limits: [...new Set(limits)].filter((limit) => limit !== null),
  };
}
