import { meanWithInterval } from '../../../reports/compare/statistics/paired.ts';
import { ln, log1p } from '../../base/math.ts';
import type { Notice } from '../../notices/notice.ts';
import type { Figure } from '../../record/schema.ts';
import { LEVEL_RATIO } from './load-limit.ts';

/** Turns the limits found on single seeds into each variant's capacity, and decides whether more seeds are needed. */

/** The quantity that the search looks for: the highest request rate, or the smallest number of data nodes. */
export type Sought = 'rate' | 'nodes';

/** An objective together with the value that one run measured for it. */
export interface ObjectiveResult extends Pick<Figure, 'label' | 'unit' | 'value'> {
  readonly bound: 'min' | 'max';
  readonly limit: number;
  readonly isMet: boolean;
  /** Set if the value is within the limit, but a long run left out what could turn that. */
  readonly notPlayed?: string;
}

/** The result of one run at one level. A level is a request rate or a number of data nodes. */
export interface LevelResult {
  readonly level: number;
  readonly results: readonly ObjectiveResult[];
  readonly isMet: boolean;
  /** Set if the data does not fit, so that nothing was played. */
  readonly isMisfit?: true;
  /** If the run missed nothing but was not judged: what it left out, and how to find that out. */
  readonly omissions?: readonly Notice[];
}

/** A variant's search result: for each seed, the last probe that met the objectives and the first that missed them. */
export interface VariantLimits {
  readonly variant: string;
  readonly limits: readonly { readonly met: LevelResult | undefined; readonly missed: LevelResult | undefined }[];
  /** The level at which full trials met the objectives; null if they missed them at every level. */
  readonly confirmed?: number | null;
}

export interface Capacity {
  readonly variant: string;
  /** The rate or node count at which the variant meets the objectives on every seed; null if there is no such level. */
  readonly held: number | null;
  /** The capacity limit on each seed; null for a seed that missed the objectives even at the easiest level. */
  readonly bySeed: readonly (number | null)[];
  /** The mean of the seeds' limits, with a 95 % interval widened to include `held`; null if a seed has no limit. */
  readonly estimate: { readonly value: number; readonly low: number; readonly high: number } | null;
  /**
   * True if every seed met the objectives even at the hardest level searched, so the real limit lies beyond the range.
   */
  readonly isOpen: boolean;
  /** The labels of the objectives that are missed first as the load rises. */
  readonly limitedBy: readonly string[];
  /** Set if no run at the next harder level missed an objective: they were only not judged. */
  readonly isUnjudgedBeyond?: true;
}

/** The search checks its precision after each of these seed counts, and stops once it is precise enough. */
export const SEED_COUNTS: readonly number[] = [4, 6, 10];

/** The search is precise enough when the confidence interval reaches at most this share of the mean to either side. */
const MAX_RELATIVE_HALF_WIDTH = 0.1;

/**
 * Combines the limits of all seeds into a variant's capacity.
 *
 * @param levels - The searched rates or node counts, easiest first. `held` and node estimates are rounded to these.
 */
export function capacityOf(
  { variant, limits, confirmed }: VariantLimits,
  sought: Sought,
  levels: readonly number[] = [],
): Capacity {
  const bySeed = limits.map(({ met, missed }) => {
    if (met === undefined) return null;
    return sought === 'nodes' || missed === undefined ? met.level : interpolateLimit(met, missed);
  });
  const missedLabels = limits.flatMap(({ missed }) => missed?.results.filter(({ isMet }) => !isMet) ?? []);
  const known = {
    variant,
    bySeed,
    isOpen: limits.every(({ met, missed }) => missed === undefined && (confirmed ?? met?.level) === met?.level),
    limitedBy: [...new Set(missedLabels.map(({ label }) => label))],
    ...(missedLabels.length > 0 &&
      missedLabels.every(({ notPlayed }) => notPlayed) && { isUnjudgedBeyond: true as const }),
  };
  if (confirmed === null || !bySeed.every((limit) => limit !== null)) return { ...known, held: null, estimate: null };
  const worst = worstLimit(bySeed, sought);
  const held = confirmed ?? levels.findLast((level) => sought === 'rate' && level <= worst) ?? worst;
  const { value, low, high } = meanWithInterval(bySeed);
  // The seeds may agree more closely than the search can resolve, so the interval also covers the mean bracket.
  const meanLevel = (side: 'met' | 'missed') =>
    meanWithInterval(limits.map((each) => each[side]?.level ?? value)).value;
  const ends = [
    held,
    low ?? value,
    high ?? value,
    ...(sought === 'rate' ? [meanLevel('met'), meanLevel('missed')] : []),
  ];
  const round =
    sought === 'rate'
      ? (rate: number) => Number(rate.toPrecision(3))
      : (nodes: number) => levels.findLast((size) => size >= nodes) ?? Math.max(1, Math.ceil(nodes));
  return {
    ...known,
    held,
    estimate: { value: round(value), low: round(Math.max(0, Math.min(...ends))), high: round(Math.max(...ends)) },
  };
}

/**
 * Predicts the rate at which the first latency objective reaches its limit. The inverse of a queue's latency falls
 * linearly with load, to 0 at saturation. So this fits a line through the last two probes, or through the only probe
 * and the saturation point.
 */
export function predictLimit(probes: readonly LevelResult[], saturatedAt: number): number | undefined {
  const points = probes.slice(-2).flatMap(({ level, results: [first], isMet }) => {
    const isLatency = first?.unit === 'ms' && first.bound === 'max' && first.isMet === isMet;
    return isLatency && first.value ? { level, speed: first.limit / first.value } : [];
  });
  const [one, other = { level: saturatedAt, speed: 0 }] = points;
  if (one === undefined || points.length < Math.min(2, probes.length)) return undefined;
  const slope = (other.speed - one.speed) / (other.level - one.level);
  return slope < 0 ? one.level + (1 - one.speed) / slope : undefined;
}

/**
 * Interpolates the rate at which an objective is first missed, between a passing and a failing probe. Latency is convex
 * in load, so linear interpolation errs on the safe side.
 */
function interpolateLimit(met: LevelResult, missed: LevelResult): number {
  const shares = missed.results.map(({ isMet, value, limit }, i) => {
    const before = met.results[i]?.value ?? null;
    if (isMet) return 1;
    const share = value === null || before === null ? 0 : (limit - before) / (value - before);
    // An unfinished duration misses its objective even if its value is within the limit, so the share may be invalid.
    return share >= 0 && share <= 1 ? share : 0;
  });
  return met.level + Math.min(...shares) * (missed.level - met.level);
}

export function worstLimit(limits: readonly (number | null)[], sought: Sought): number {
  return (sought === 'rate' ? Math.min : Math.max)(...limits.map(Number));
}

/** Sorts the variants by capacity, best first. The mean over the seeds breaks ties. */
export function rankCapacities(capacities: readonly Capacity[], sought: Sought): readonly Capacity[] {
  const merit = (level: number | null) => (level === null ? -Number.MAX_VALUE : sought === 'rate' ? level : -level);
  const meanOf = ({ held, bySeed }: Capacity) => (held === null ? null : meanWithInterval(bySeed.map(Number)).value);
  return capacities.toSorted((a, b) => merit(b.held) - merit(a.held) || merit(meanOf(b)) - merit(meanOf(a)));
}

/** A variant within one level of the leader is a contender. The margin is 1.5 levels because levels are rounded. */
const MAX_CONTENDER_RATIO = 1 + 1.5 * (LEVEL_RATIO - 1);

/** Whether a variant is so close to the leader that a finer search could put it ahead. */
export function isCloseToLeader({ held }: Capacity, leader: Capacity | undefined, sought: Sought): boolean {
  if (held === null || leader?.held == null) return false;
  return sought === 'rate' ? held * MAX_CONTENDER_RATIO >= leader.held : held <= leader.held;
}

/** Whether the confidence interval of the best variant's capacity is narrow enough to stop adding seeds. */
export function isPrecise([leader]: readonly Capacity[], sought: Sought): boolean {
  if (!leader?.estimate) return true;
  const { value, low, high } = leader.estimate;
  return (high - low) / 2 <= Math.max(MAX_RELATIVE_HALF_WIDTH * value, sought === 'nodes' ? 1 : 0);
}

/** Months until a load with compound monthly growth reaches the capacity; 0 if the cluster is already full. */
export function monthsUntilFull(capacity: number, { fromRate, perMonth }: TrafficGrowth): number {
  return Math.max(0, ln(capacity / fromRate) / log1p(perMonth));
}

export interface TrafficGrowth {
  readonly fromRate: number;
  readonly perMonth: number;
}
