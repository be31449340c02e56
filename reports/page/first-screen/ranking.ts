import { formatList, formatObjectiveLimits, formatValue, shorten } from '../../answer/format.ts';
import { type Decision, formatMean, rankInFigure } from '../../compare/answer.ts';
import type { Scorecard, ScorecardCell, ScorecardRow } from '../../compare/statistics/scorecard.ts';
import { colourClass } from '../colours.ts';
import { type Html, html } from '../html.ts';
import { axisEndLabels, type DotAxis, dotAxis, dotPlot } from './dots.ts';

/**
 * The table that ranks the variants by the deciding figure, with a dot for each seed.
 *
 * @param shownSeed - The seed that the picture beside the table shows.
 * @param colours - The colour index of each variant.
 */
export function rankingTable(
  scorecard: Scorecard,
  { figure, best }: Decision,
  shownSeed?: number,
  colours: readonly number[] = [],
): Html | null {
  const row = scorecard.rows.find((each) => each.figure === figure);
  if (row === undefined) return null;
  const { max = null, min = null } = scorecard.slos.find((slo) => slo.figure === figure) ?? {};
  const axis = dotAxis(
    row.cells.flatMap(({ bySeed }) => bySeed),
    row.unit,
    max ?? min,
  );
  const marked = scorecard.seeds.length > 1 && shownSeed !== undefined ? scorecard.seeds.indexOf(shownSeed) : -1;
  const unfit = scorecard.fitness.unfit.filter(({ variant }) => scorecard.variants.includes(variant));
  const key = [
    scorecard.seeds.length > 1 ? 'A dot is a seed, a stroke their mean' : 'One seed',
    marked >= 0 && 'The ringed seed is in the picture',
    axis.limit !== null && `Dashes: objective, ${formatObjectiveLimits(max, min, row.unit)}`,
    best.length > 0 && '✓\u00a0recommended',
    unfit.length > 0 && `✗\u00a0${formatList([...new Set(unfit.map(({ why }) => why))], 'or')}`,
  ];
  const rows = cellsByRank(row, scorecard).map((cell) =>
    rankingRow(cell, row, scorecard, { axis, marked, best, colours }),
  );
  return html`<table class="ranking"><caption>${shorten(row.label, 60)}
<small>${row.better} is better${axis.isLog && ', log scale'}</small></caption>
<tbody>${rows}</tbody>
<tfoot><tr><td></td><td>${axisEndLabels(axis, (value) => formatValue(value, row.unit))}</td></tr></tfoot></table>
<p class="key">${key.filter(Boolean).join('. ')}.</p>`;
}

/** Sorts a figure's cells with the best variant first. Disqualified variants come last. */
export function cellsByRank(row: ScorecardRow, { fitness }: Scorecard): readonly ScorecardCell[] {
  const last = row.cells.length;
  const isUnfit = (cell: ScorecardCell) => fitness.unfit.some(({ variant }) => variant === cell.variant);
  const place = (cell: ScorecardCell) => (isUnfit(cell) ? last : 0) + (rankInFigure(cell, row) ?? last);
  return row.cells.toSorted((a, b) => place(a) - place(b));
}

interface RowOptions {
  readonly axis: DotAxis;
  readonly marked: number;
  readonly best: readonly string[];
  readonly colours: readonly number[];
}

function rankingRow(
  cell: ScorecardCell,
  { unit }: ScorecardRow,
  { fitness, variants, seeds }: Scorecard,
  { axis, marked, best, colours }: RowOptions,
): Html {
  const { variant, bySeed, atLeast } = cell;
  const why = fitness.unfit.find((each) => each.variant === variant)?.why;
  const [kind, mark, meaning] = best.includes(variant) ? ['best', '✓', 'recommended'] : why ? ['unfit', '✗', why] : [];
  const describe = (value: number, i: number) => `seed ${seeds[i]}: ${formatValue(value, unit, atLeast)}`;
  const index = variants.indexOf(variant);
  return html`<tr class="${colourClass(colours[index] ?? index)} ${kind}" data-variant="${index}">
<th scope="row" title="${shorten(variant, 200)}">${withBreakPoints(shorten(variant, 40))}</th>
<td class="dots">${dotPlot(bySeed, axis, describe, marked)}</td>
<td class="value">${formatMean(cell, unit)}</td><td class="mark" title="${meaning}">${mark}</td></tr>`;
}

/** Allows a line break after each `=`, because a swept value that breaks in the middle reads as a different number. */
function withBreakPoints(name: string): Html[] {
  return name.split(/(?<==)/).map((piece, i) => (i === 0 ? html`${piece}` : html`<wbr>${piece}`));
}
