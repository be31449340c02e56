import {
  digitsToTellApart,
  formatObjectiveLimits,
  formatValue,
  labelInSentence,
  shorten,
} from '../../answer/format.ts';
import { line } from '../../answer/lines.ts';
import { type Decision, describeExclusion, describeUnjudgedSeeds, rankInFigure } from '../../compare/answer.ts';
import { countSeeds, type SloOutcome } from '../../compare/statistics/failures.ts';
import { cellOf, rowOf, type Scorecard, type ScorecardRow } from '../../compare/statistics/scorecard.ts';
import { colourClass } from '../colours.ts';
import { type Html, html } from '../html.ts';
import { axisEndLabels, dotAxis, dotPlot } from './dots.ts';

/** With more figures than this, the ranking has no room for the dots of the seeds. */
const MAX_FIGURES_BESIDE_DOTS = 3;
const ROW_PX = 22;

/** What can become of an objective over all seeds, the worst first. The first outcome that applies counts. */
const OUTCOMES = [
  { sign: '✗', meaning: 'missed', tone: 'bad', seeds: (slo) => slo.failedSeeds.length },
  { sign: '?', meaning: 'not judged', tone: 'muted', seeds: (slo) => slo.unjudgedSeeds.length },
  { sign: '(✓)', meaning: 'met only after the moves', tone: 'muted', seeds: (slo) => slo.metAfterMovesSeeds },
  { sign: '✓', meaning: 'met', tone: 'good', seeds: (slo) => slo.metSeeds },
] as const satisfies readonly { sign: string; meaning: string; tone: string; seeds(slo: SloOutcome): number }[];

type Column = ReturnType<typeof columnOf>;
type Mark = NonNullable<ReturnType<typeof markOf>>;

/**
 * The table that ranks the variants by the deciding figure, and says which objectives each met and why it is out. With
 * one variant it lists the objectives.
 *
 * @param shownSeed - The seed that the picture shows.
 * @param colours - The colour index of each variant.
 */
export function rankingTable(
  scorecard: Scorecard,
  decision: Decision,
  shownSeed?: number,
  colours: readonly number[] = [],
): Html | null {
  const { variants, seeds, slos } = scorecard;
  if (variants.length === 1) return objectiveList(scorecard);
  const ranked = rowOf(scorecard, decision.figure ?? undefined);
  // Missed objectives come early, so that they stay in sight if the table has to scroll.
  const missed = slos.filter(({ failedSeeds }) => failedSeeds.length > 0);
  const columns = columnsOf([ranked ?? [], missed, slos].flat(), scorecard);
  if (columns.length === 0) return null;
  const dots = ranked && columns.length <= MAX_FIGURES_BESIDE_DOTS ? seedDots(ranked, scorecard, shownSeed) : undefined;
  const heads = columns.map(({ label, limits, row }, i) => {
    const hint = limits.join(', ') || (row && row.better !== 'neither' && `${row.better} is better`);
    return html`<th scope="col" colspan="${dots && i === 0 ? 3 : 2}">${label} <small>${hint}</small></th>`;
  });
  const rows = (ranked ? variantsByRank(ranked, scorecard) : variants).map((variant) => {
    const index = variants.indexOf(variant);
    const kind = decision.best.includes(variant) ? 'best' : isUnfit(variant, scorecard) && 'unfit';
    const name = withBreakPoints(shorten(variant, 40));
    const why = explainWhyOut(variant, scorecard, decision);
    const width = 1 + (dots ? 1 : 0) + 2 * columns.length;
    return html`<tr class="${colourClass(colours[index] ?? index)} ${kind}" data-variant="${index}">
<th scope="row" title="${shorten(variant, 200)}">${kind === 'best' ? html`<strong>${name}</strong>` : name}</th>
${dots?.cellOf(variant)}${columns.map((column) => valueAndMark(column, variant))}</tr>
${why && html`<tr class="why" data-variant="${index}"><td colspan="${width}">${why}</td></tr>`}`;
  });
  const key = [
    decision.best.length > 0 && 'Bold: recommended',
    ...explainMarks(columns, variants),
    describeSeeds(scorecard) + (dots && seeds.length > 1 ? ` (${dots.key})` : ''),
    dots?.isLog && 'Log scale',
  ];
  return html`<div class="scroll ranks" tabindex="0" role="region" aria-label="Ranking"><table class="ranking">
<thead><tr><th scope="col">Variant</th>${heads}</tr></thead>
<tbody>${rows}</tbody>${dots?.scale}</table></div>${keyHtml(key)}`;
}

function objectiveList(scorecard: Scorecard): Html | null {
  const [variant = ''] = scorecard.variants;
  const columns = columnsOf(scorecard.slos, scorecard);
  if (columns.length === 0) return null;
  const rows = columns.map(
    (column) => html`<tr><th scope="row">${column.label}</th><td class="muted">${column.limits.join(', ')}</td>
${valueAndMark(column, variant)}</tr>`,
  );
  const key = [...explainMarks(columns, [variant]), scorecard.seeds.length > 1 && describeSeeds(scorecard)];
  return html`<table class="ranking"><thead><tr><th scope="col">Objective</th><th scope="col">Your limit</th>
<th scope="col" colspan="2">Result</th></tr></thead><tbody>${rows}</tbody></table>${keyHtml(key)}`;
}

function columnsOf(figures: readonly { readonly figure: string }[], scorecard: Scorecard): Column[] {
  return [...new Set(figures.map(({ figure }) => figure))].map((figure) => columnOf(figure, scorecard));
}

/** A figure with its objectives. Variants may have different limits. */
function columnOf(figure: string, scorecard: Scorecard) {
  const row = rowOf(scorecard, figure);
  const slos = scorecard.slos.filter((slo) => slo.figure === figure);
  const limits = slos.flatMap(({ min, max, unit }) => [
    ...(min === null ? [] : [`≥\u00a0${formatValue(min, unit)}`]),
    ...(max === null ? [] : [`≤\u00a0${formatValue(max, unit)}`]),
  ]);
  return { row, slos, label: shorten(row?.label ?? slos[0]?.label ?? figure, 60), limits: [...new Set(limits)] };
}

/** The worst outcome among a variant's objectives on one figure. Undefined if it has none. */
function markOf({ slos }: Pick<Column, 'slos'>, variant: string) {
  const own = slos.filter((slo) => slo.variant === variant);
  return OUTCOMES.flatMap((outcome) =>
    own
      .filter((slo) => outcome.seeds(slo) > 0)
      .map((slo) => {
        const share = outcome.seeds(slo) < countSeeds(slo) ? `${outcome.seeds(slo)}/${countSeeds(slo)}` : undefined;
        return { ...outcome, slo, share };
      }),
  ).at(0);
}

function valueAndMark(column: Column, variant: string): Html {
  const mark = markOf(column, variant);
  const share = mark?.share && html`<small>${mark.share}</small>`;
  const sign = mark && html`<span class="${mark.tone}" title="${describeMark(mark)}">${mark.sign}${share}</span>`;
  return html`<td class="value">${formatMeanBesideLimit(column, variant, mark)}</td><td class="mark">${sign}</td>`;
}

function formatMeanBesideLimit({ row }: Column, variant: string, mark: Mark | undefined): string {
  const cell = row && cellOf(row, variant);
  // A lower bound of zero says nothing.
  if (row === undefined || cell?.mean == null || (cell.atLeast && cell.mean === 0)) return '–';
  const { mean, atLeast } = cell;
  // A near miss must not be rounded to its limit.
  const limits = mark?.meaning === 'missed' ? [mark.slo.max, mark.slo.min] : [];
  const digits = Math.max(3, ...limits.map((limit) => digitsToTellApart(mean, limit, row.unit)));
  return formatValue(mean, row.unit, atLeast, digits);
}

function describeMark({ meaning, share, slo }: Mark): string {
  const limits = formatObjectiveLimits(slo.max, slo.min, slo.unit);
  const outcome = meaning === 'not judged' ? '' : `${meaning}${share ? ` on ${shareInWords(share)}` : ''}`;
  const open = slo.unjudgedSeeds.length === 0 ? '' : `${describeUnjudgedSeeds(slo)} (${slo.whyUnjudged})`;
  return `${limits}: ${[outcome, open].filter(Boolean).join(', ')}`;
}

function shareInWords(share: string): string {
  return `${share.replace('/', ' of ')} seeds`;
}

/** The key's entries for the marks that occur. */
function explainMarks(columns: readonly Column[], variants: readonly string[]): string[] {
  const marks = columns.flatMap((column) => variants.flatMap((variant) => markOf(column, variant) ?? []));
  const signs = OUTCOMES.filter(({ sign }) => marks.some((mark) => mark.sign === sign))
    .toReversed()
    .map(({ sign, meaning }) => `${sign}\u00a0${meaning}`);
  const share = marks.find((mark) => mark.share)?.share;
  return [signs.join(', '), share ? `${share}: on ${shareInWords(share)}` : ''];
}

function describeSeeds({ seeds, dropped }: Scorecard): string {
  return seeds.length === 1 ? 'One seed' : `Means of ${dropped.length > 0 ? 'up to ' : ''}${seeds.length} seeds`;
}

function keyHtml(entries: readonly (string | false | undefined)[]): Html {
  return html`<p class="key">${entries.filter(Boolean).join('. ')}.</p>`;
}

/** The column that has a dot for each seed of the deciding figure, and the limit if all variants share one. */
function seedDots(row: ScorecardRow, scorecard: Scorecard, shownSeed: number | undefined) {
  const { seeds } = scorecard;
  const { slos, limits } = columnOf(row.figure, scorecard);
  const axis = dotAxis(
    row.cells.flatMap(({ bySeed }) => bySeed),
    row.unit,
    limits.length === 1 ? (slos[0]?.max ?? slos[0]?.min) : null,
  );
  const marked = seeds.length > 1 && shownSeed !== undefined ? seeds.indexOf(shownSeed) : -1;
  const ends = axisEndLabels(axis, (value) => formatValue(value, row.unit));
  return {
    isLog: axis.isLog,
    key: `dots${marked >= 0 ? '; ○\u00a0is in the map' : ''}`,
    scale: html`<tfoot><tr><td></td><td>${ends}</td></tr></tfoot>`,
    cellOf(variant: string): Html {
      const { bySeed = [], atLeast } = cellOf(row, variant) ?? {};
      const describe = (value: number, i: number) => `seed ${seeds[i]}: ${formatValue(value, row.unit, atLeast)}`;
      return html`<td class="dots">${dotPlot(bySeed, axis, describe, marked, ROW_PX)}</td>`;
    },
  };
}

/** The variants by a figure, the best first. Disqualified variants come last. */
function variantsByRank(row: ScorecardRow, scorecard: Scorecard): string[] {
  const last = row.cells.length;
  return row.cells
    .map((cell) => ({
      variant: cell.variant,
      place: (isUnfit(cell.variant, scorecard) ? last : 0) + (rankInFigure(cell, row) ?? last),
    }))
    .sort((a, b) => a.place - b.place)
    .map(({ variant }) => variant);
}

function isUnfit(name: string, { fitness }: Scorecard): boolean {
  return fitness.unfit.some(({ variant }) => variant === name);
}

/** Why a variant does not lead. Empty if its row shows that: by a missed objective, or by the deciding figure. */
function explainWhyOut(variant: string, scorecard: Scorecard, { figure, ruledOut = [] }: Decision): string {
  const unfit = scorecard.fitness.unfit.find((each) => each.variant === variant);
  const exclusion = ruledOut.find((each) => each.variant === variant);
  // In a sweep, a variant that is not the best of all may still win at its own value.
  const prefix = exclusion && !scorecard.isSweep ? 'out: ' : '';
  if (unfit !== undefined)
    return unfit.missed.length > 0 ? '' : `${prefix}${unfit.why}${unfit.failedShare < 1 ? ', on some seeds' : ''}`;
  if (exclusion === undefined || (exclusion.reason === 'behind' && exclusion.figure === figure)) return '';
  const { rival } = exclusion;
  const row = rowOf(scorecard, exclusion.figure);
  // Of many variants only some are drawn, and the scorecard then lacks the values of the others.
  if (row !== undefined && rival !== undefined && !scorecard.variants.includes(rival))
    return `${prefix}behind ${shorten(rival)} in ${labelInSentence(row.label)}`;
  return prefix + line('result', describeExclusion(exclusion, scorecard)).text;
}

/** Allows a line break after each `=`, because a swept value that breaks in the middle reads as a different number. */
function withBreakPoints(name: string): Html[] {
  return name.split(/(?<==)/).map((piece, i) => (i === 0 ? html`${piece}` : html`<wbr>${piece}`));
}
