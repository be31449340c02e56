import type { Comparison } from '../../sim/record/schema.ts';
import { type Trend, trendSpec } from '../charts/trend.ts';
import { cellOf, type Scorecard, type ScorecardRow } from '../compare/scorecard.ts';
import { leadingRows, varies } from '../compare/sweep.ts';
import { drawFitted } from './draw.ts';
import { type Html, html, raw } from './html.ts';

/** Fits a phone; a wide page has several side by side. */
const WIDTH_PX = 360;

/** Each figure over the swept setting; null without a sweep. */
export async function sweepSection({ sweep }: Comparison, card: Scorecard): Promise<Html | null> {
  if (sweep === undefined || card.variants.length === 1) return null;
  const picture = async (row: ScorecardRow) => {
    const spec = trendSpec(trendOf(sweep, row, card), WIDTH_PX);
    return html`<div><b>${row.label}</b>${raw(await drawFitted(spec, WIDTH_PX, row.label))}</div>`;
  };
  const grid = async (rows: readonly ScorecardRow[]) =>
    html`<div class="study curves">${await Promise.all(rows.map(picture))}</div>`;
  const leading = leadingRows(card).filter(({ cells }) => cells.some(({ mean }) => mean !== null));
  const others = card.rows.filter((row) => !leading.includes(row) && varies(row));
  return html`<div id="sweep">${await grid(leading)}
<p class="look">Means over the seeds, with their 95 % band. A dashed line is an objective, which every seed must meet;
✗ in the table marks a miss. A triangle is a lower bound.</p>
<details><summary>All other figures that change</summary>${await grid(others)}</details></div>`;
}

function trendOf(sweep: NonNullable<Comparison['sweep']>, row: ScorecardRow, card: Scorecard): Trend {
  const lines = sweep.lines.filter(({ variants }) => variants.some((variant) => card.variants.includes(variant)));
  const steps = sweep.labels ?? sweep.values;
  const points = lines.flatMap(({ name: line, variants }) =>
    steps.flatMap((step, i) => {
      const { mean: value = null, interval, atLeast = false } = cellOf(row, variants[i]) ?? {};
      return value === null ? [] : { step, line, value, atLeast, ...interval };
    }),
  );
  const limits = card.slos.filter(({ figure }) => figure === row.figure).flatMap(({ max, min }) => [max, min]);
  return {
    over: sweep.setting,
    steps,
    lines: lines.map(({ name }) => name),
    unit: row.unit,
    points,
    limits: [...new Set(limits)].filter((limit) => limit !== null),
  };
}
