import { isLatency } from '../../../sim/record/schema.ts';
import {
  capitalised,
  formatList,
  formatName,
  formatShortList,
  formatValue,
  labelInSentence,
} from '../../answer/format.ts';
import { explainTimeLost } from '../statistics/harm/limit-text.ts';
import type { TimeLostWindow } from '../statistics/harm/time-lost.ts';
import { tieMargin } from '../statistics/margins.ts';
import type { Scorecard, ScorecardRow } from '../statistics/scorecard.ts';
import { hasWideGap, MAIN_FIGURE_NAMES } from '../statistics/wide-gaps.ts';
import { formatMean } from './cell-text.ts';
import type { Decision } from './decide.ts';
import type { Ranking } from './ranking.ts';

/** The headline figures: those that get a column, and those in which the variants do not differ. */
export interface TableFigures {
  readonly shown: readonly ScorecardRow[];
  readonly alike: readonly ScorecardRow[];
  /**
   * The definition of time lost for a table note. Set if that figure matters, but the `result` line does not define it.
   */
  readonly waiting: TimeLostWindow | null;
}

/**
 * Chooses the table's columns. The deciding figure and every objective always get one. Time lost gets one only if it
 * affects the decision, and then has a latency beside it.
 */
export function chooseTableFigures(scorecard: Scorecard, decision: Decision, ranking: Ranking | null): TableFigures {
  const { names, waiting } = scorecard.harm;
  const prices = decision.caveats.flatMap((each) => (each.kind === 'price' ? each.costs : []));
  const hasTimeLost =
    waiting !== null && [decision, ...prices, ...(decision.ruledOut ?? [])].some(({ figure }) => figure === names.time);
  const rows = (ranking?.figures ?? scorecard.rows).filter(
    ({ figure, headline }) =>
      headline !== null && (hasTimeLost || figure !== names.time || figure === ranking?.figures[0]?.figure),
  );
  const familiar = hasTimeLost ? rows.find(({ figure }) => isLatency(figure))?.figure : undefined;
  const needed = [decision.figure, familiar, ...scorecard.slos.map(({ figure }) => figure)];
  const alike = rows.filter((row) => scorecard.variants.length > 1 && !needed.includes(row.figure) && isAlike(row));
  return {
    shown: rows.filter((row) => !alike.includes(row)),
    alike,
    waiting: hasTimeLost && decision.figure !== names.time ? waiting : null,
  };
}

/** Whether all variants have exact means that tie, and no two differ significantly. */
function isAlike(row: ScorecardRow): boolean {
  const isExact = row.cells.every(({ atLeast, samples, trials }) => !atLeast && samples === trials);
  return isExact && row.apart.length === 0 && areMeansTied(row);
}

export function areMeansTied({ cells, unit }: ScorecardRow): boolean {
  const means = cells.flatMap(({ mean }) => mean ?? []);
  const least = Math.min(...means);
  return Math.max(...means) - least <= tieMargin(unit, least);
}

/**
 * The notes below the table: the figures that it leaves out, and what time lost is.
 *
 * @param cutOff - The figures for whose columns the screen is too narrow.
 */
export function tableFootnotes({ alike, waiting }: TableFigures, cutOff: readonly ScorecardRow[] = []): string[] {
  const wide = cutOff.filter(({ figure, cells }) =>
    hasWideGap(
      figure,
      cells.map(({ bySeed }) => bySeed),
    ),
  );
  const figures = alike.map(({ label, unit, cells }) => {
    const means = cells.flatMap(({ mean }) => mean ?? []);
    const ends = new Set([Math.min(...means), Math.max(...means)].map((mean) => formatValue(mean, unit)));
    return `${labelInSentence(label)} ${[...ends].join(' to ')}`;
  });
  return [
    ...(wide.length === 0 ? [] : [describeWideGaps(wide)]),
    ...(figures.length === 0 ? [] : [`Similar in all variants: ${formatList(figures)}`]),
    ...(waiting ? [capitalised(explainTimeLost(waiting))] : []),
  ];
}

/** Only the gravest figure has its values, or the note would be longer than the table. */
function describeWideGaps(wide: readonly ScorecardRow[]): string {
  const rows = wide.toSorted((a, b) => MAIN_FIGURE_NAMES.indexOf(a.figure) - MAIN_FIGURE_NAMES.indexOf(b.figure));
  const labels = rows.slice(1).map(({ label }) => labelInSentence(label));
  const parts = [...rows.slice(0, 1).map(describeExtremes), ...(labels.length > 0 ? [formatShortList(labels, 5)] : [])];
  return `Also far apart: ${parts.join('; likewise ')}`;
}

function describeExtremes({ label, unit, cells }: ScorecardRow): string {
  const order = cells.filter(({ mean }) => mean !== null).sort((a, b) => Number(a.mean) - Number(b.mean));
  const ends = [...order.slice(0, 1), ...order.slice(-1)].map(
    (cell) => `${formatMean(cell, unit)} (${formatName(cell.variant)})`,
  );
  return `${labelInSentence(label)} ${ends.join(' to ')}`;
}
