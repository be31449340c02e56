import { isLatency } from '../../../sim/record/schema.ts';
import { FRACTION_TIE_MARGIN, failsMoreRequests, TIE_MARGIN } from '../statistics/margins.ts';
import { cellOf, type Scorecard, type ScorecardCell, type ScorecardRow } from '../statistics/scorecard.ts';
import { asksForBaselineRank } from './standings.ts';

/** The figure of the objective that most variants miss, or else the first in which any differ beyond chance. */
export function findDecidingRow(card: Scorecard): ScorecardRow | undefined {
  const rows = rankableHeadlineRows(card);
  const { fitness } = card;
  const missedBy = ({ figure }: ScorecardRow) => fitness.unfit.filter(({ missed }) => missed.includes(figure)).length;
  // Too few seeds or too short a run must not hand the decision to a cost, in which doing nothing wins.
  const isOpen = (row: ScorecardRow) => differInGoalFigure(row.cells, row, card) || hasNoVariantFinished(row, card);
  const most = Math.max(0, ...rows.map(missedBy));
  const separates = (row: ScorecardRow) => {
    const failing = variantsFastByFailing(row, card);
    return row.apart.some(({ better }) => !failing.includes(better)) || isOpen(row);
  };
  return (
    rows.find(most > 0 ? (row) => missedBy(row) === most : separates) ??
    rows.find(({ cells }) => new Set(cells.map(({ mean }) => mean)).size > 1) ??
    rows[0]
  );
}

export function rankableHeadlineRows({ rows }: Scorecard): readonly ScorecardRow[] {
  return rows.filter((row) => row.headline !== null && row.better !== 'neither');
}

/** Whether this figure is asked for, and the means of these variants are too far apart for a tie. */
export function differInGoalFigure(
  cells: readonly ScorecardCell[],
  { figure, unit }: ScorecardRow,
  card: Scorecard,
): boolean {
  const means = cells.flatMap(({ rankedBy }) => rankedBy ?? []);
  const least = Math.min(...means);
  const margin = unit === 'fraction' ? FRACTION_TIE_MARGIN : least * TIE_MARGIN;
  return card.fitness.asked.includes(figure) && Math.max(...means) > least + margin;
}

/** Whether this figure is asked for, no variant has an exact value of it, and no trial did its job. */
export function hasNoVariantFinished({ figure, cells }: ScorecardRow, { fitness }: Scorecard): boolean {
  return (
    fitness.asked.includes(figure) &&
    cells.some(({ atLeast }) => atLeast) &&
    cells.every(({ atLeast, mean }) => atLeast || mean === null) &&
    fitness.unfit.every(({ failedShare }) => failedShare === 1)
  );
}

/**
 * The variants that may lead in this latency by failing their slowest requests: they fail significantly more than a
 * contender. None if the scenario asks for this latency, or says how many failures it accepts.
 */
export function variantsFastByFailing({ figure }: ScorecardRow, card: Scorecard): readonly string[] {
  const { asked, contenders } = card.fitness;
  const availability = availabilityRowWithoutObjective(card);
  if (availability?.headline == null || !isLatency(figure) || asked.includes(figure)) return [];
  const shareOf = (variant: string) => cellOf(availability, variant)?.rankedBy ?? 0;
  const beats = (one: string, other: string) =>
    availability.apart.some(({ better, worse }) => better === one && worse === other);
  // A ranking tests only differences to the baseline, so one of those must stand in for a test between two rivals.
  const isRanking = asksForBaselineRank(card);
  const isSure = (one: string, other: string) =>
    beats(one, other) || (isRanking && (beats(one, card.baseline) || beats(card.baseline, other)));
  return card.variants.filter((variant) =>
    contenders.some((rival) => failsMoreRequests(shareOf(variant), shareOf(rival)) && isSure(rival, variant)),
  );
}

/** The row of availability, unless an objective says how much is enough. */
export function availabilityRowWithoutObjective({ rows, slos }: Scorecard): ScorecardRow | undefined {
  const isAvailability = ({ figure }: { figure: string }) => figure === 'availability';
  return slos.some(isAvailability) ? undefined : rows.find(isAvailability);
}
