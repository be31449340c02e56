import { type FigureSubject, likelySubject } from '../../sim/record/schema.ts';
import type { Measurement } from './measurement.ts';
import { type GateReport, isCount, type JudgedFigure } from './result.ts';

const FELT_BY_CLIENTS: readonly FigureSubject[] = ['durability', 'losses', 'harm', 'latency', 'goodput'];

/**
 * Puts first what clients feel, and then the counts of work, which often name its cause. Within each, the figure that
 * changed by the largest factor leads.
 */
export function worstFirst(rows: readonly JudgedFigure[]): JudgedFigure[] {
  const rankOf = (row: JudgedFigure) =>
    isCount(row) ? 1 : FELT_BY_CLIENTS.includes(likelySubject(row.figure)) ? 0 : 2;
  return rows.toSorted((a, b) => rankOf(a) - rankOf(b) || sizeOfChange(b) - sizeOfChange(a));
}

/** From 0 for no change to 1 for a change from or to nothing. */
function sizeOfChange({ figure, unit, base, head }: JudgedFigure): number {
  if (base === null || head === null) return Number(base !== head);
  // Availability changes by the share of requests that fail.
  const [before, now] = unit === 'fraction' && likelySubject(figure) === 'losses' ? [1 - base, 1 - head] : [base, head];
  return Math.abs(now - before) / (Math.abs(now) + Math.abs(before) || 1);
}

export interface WorstTrial {
  readonly variant: string;
  readonly seed: number;
  /** The figure that changed most on this seed; undefined for a violated check. */
  readonly figure?: JudgedFigure;
}

/** The trial that shows why a scenario fails: the first with a violated check, or the worst figure's worst seed. */
export function findWorstTrial(
  { figures, violated }: Pick<GateReport, 'figures' | 'violated'>,
  baseline: Measurement | undefined,
  now: Measurement,
): WorstTrial | undefined {
  const violation = violated.find(({ scenario }) => scenario === now.scenario);
  if (violation !== undefined) return { variant: violation.variant, seed: violation.seed };
  const valuesOf = (side: Measurement | undefined, { variant, figure }: JudgedFigure) =>
    side?.variants[variant]?.figures[figure]?.values ?? [];
  // Steps are counted outside the trials.
  const [row] = worstFirst(figures).filter(
    (each) => each.scenario === now.scenario && each.judgement === 'regressed' && valuesOf(now, each).length > 0,
  );
  if (row === undefined) return undefined;
  const direction = Math.sign((row.head ?? 0) - (row.base ?? 0)) || 1;
  const changes = valuesOf(now, row).map((value, i) => {
    const before = valuesOf(baseline, row)[i] ?? null;
    if (before === null) return Number.NEGATIVE_INFINITY;
    return value === null ? Number.POSITIVE_INFINITY : direction * (value - before);
  });
  const seed = row.worstSeed?.seed ?? now.seeds[changes.indexOf(Math.max(...changes))];
  return seed === undefined ? undefined : { variant: row.variant, seed, figure: row };
}
