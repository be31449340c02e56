import { meanWithInterval } from '../../../reports/compare/statistics/paired.ts';
import { ln, log1p } from '../../math.ts';
import type { Figure } from '../../record/schema.ts';
import { LEVEL_RATIO } from './load-limit.ts';

/** From the limits that single seeds had to each variant's capacity, and whether more seeds are needed. */

/** What is searched for: the most requests per second, or the fewest data nodes. */
export type Sought = 'rate' | 'nodes';

/** An objective, and what one run measured. */
export interface ObjectiveReading extends Pick<Figure, 'label' | 'unit' | 'value'> {
  readonly bound: 'min' | 'max';
  readonly limit: number;
  readonly isMet: boolean;
}

/** One run at one rate, or with one number of nodes. */
export interface Probe {
  readonly level: number;
  readonly readings: readonly ObjectiveReading[];
  readonly isMet: boolean;
}

/** A variant's last probe that met the objectives and its first that did not, for each seed. */
export interface VariantLimits {
  readonly variant: string;
  readonly limits: readonly { readonly met: Probe | undefined; readonly missed: Probe | undefined }[];
  /** The level that held in full trials; null if none did. */
  readonly confirmed?: number | null;
}

export interface Capacity {
  readonly variant: string;
  /** The level that meets the objectives on every seed; null if there is none. */
  readonly held: number | null;
  /** The limit of each seed; null where not even the easiest level met the objectives. */
  readonly bySeed: readonly (number | null)[];
  /** Their mean with its 95 % interval, which includes `held`; null if a seed has no limit. */
  readonly estimate: { readonly value: number; readonly low: number; readonly high: number } | null;
  /** On every seed even the hardest level met the objectives. */
  readonly isOpen: boolean;
  /** Labels of the objectives that are missed first. */
  readonly limitedBy: readonly string[];
}

/** Numbers of seeds after which the search may stop. */
export const SEED_COUNTS: readonly number[] = [4, 6, 10];

/** An interval within this share of the mean is narrow enough. */
const MAX_RELATIVE_HALF_WIDTH = 0.1;

/** @param levels - The easiest first. `held` is one of them, and so is an estimate of nodes. */
export function capacityOf(
  { variant, limits, confirmed }: VariantLimits,
  sought: Sought,
  levels: readonly number[] = [],
): Capacity {
  const bySeed = limits.map(({ met, missed }) => {
    if (met === undefined) return null;
    return sought === 'nodes' || missed === undefined ? met.level : interpolateLimit(met, missed);
  });
  const missedLabels = limits.flatMap(({ missed }) => missed?.readings.filter(({ isMet }) => !isMet) ?? []);
  const known = {
    variant,
    bySeed,
    isOpen: limits.every(({ met, missed }) => missed === undefined && (confirmed ?? met?.level) === met?.level),
    limitedBy: [...new Set(missedLabels.map(({ label }) => label))],
  };
  if (confirmed === null || !bySeed.every((limit) => limit !== null)) return { ...known, held: null, estimate: null };
  const worst = worstLimit(bySeed, sought);
  const held = confirmed ?? levels.findLast((level) => sought === 'rate' && level <= worst) ?? worst;
  const { value, low, high } = meanWithInterval(bySeed);
  // Seeds may agree more closely than the levels lie, so the interval is at least as wide as the brackets.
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
 * The rate at which the first latency is likely to reach its limit. The inverse of a queue's latency falls linearly
 * with the load, to 0 at saturation. So this draws a line through the last two probes, or through the only one and
 * saturation.
 */
export function predictLimit(probes: readonly Probe[], saturatedAt: number): number | undefined {
  const points = probes.slice(-2).flatMap(({ level, readings: [first], isMet }) => {
    const isLatency = first?.unit === 'ms' && first.bound === 'max' && first.isMet === isMet;
    return isLatency && first.value ? { level, speed: first.limit / first.value } : [];
  });
  const [one, other = { level: saturatedAt, speed: 0 }] = points;
  if (one === undefined || points.length < Math.min(2, probes.length)) return undefined;
  const slope = (other.speed - one.speed) / (other.level - one.level);
  return slope < 0 ? one.level + (1 - one.speed) / slope : undefined;
}

/**
 * Where the first objective reaches its limit between two rates. Latency is convex in load, so a straight line errs on
 * the safe side.
 */
function interpolateLimit(met: Probe, missed: Probe): number {
  const shares = missed.readings.map(({ isMet, value, limit }, i) => {
    const before = met.readings[i]?.value ?? null;
    if (isMet) return 1;
    const share = value === null || before === null ? 0 : (limit - before) / (value - before);
    // A time that never ended misses its objective even with a value within the limit.
    return share >= 0 && share <= 1 ? share : 0;
  });
  return met.level + Math.min(...shares) * (missed.level - met.level);
}

export function worstLimit(limits: readonly (number | null)[], sought: Sought): number {
  return (sought === 'rate' ? Math.min : Math.max)(...limits.map(Number));
}

/** The best first. */
export function rankCapacities(capacities: readonly Capacity[], sought: Sought): readonly Capacity[] {
  const merit = (level: number | null) => (level === null ? -Number.MAX_VALUE : sought === 'rate' ? level : -level);
  const meanOf = ({ held, bySeed }: Capacity) => (held === null ? null : meanWithInterval(bySeed.map(Number)).value);
  return capacities.toSorted((a, b) => merit(b.held) - merit(a.held) || merit(meanOf(b)) - merit(meanOf(a)));
}

/** Rounded levels lie not exactly one step apart. */
const MAX_CONTENDER_RATIO = 1 + 1.5 * (LEVEL_RATIO - 1);

/** Whether a variant is so close to the leader that a closer search could put it ahead. */
export function isCloseToLeader({ held }: Capacity, leader: Capacity | undefined, sought: Sought): boolean {
  if (held === null || leader?.held == null) return false;
  return sought === 'rate' ? held * MAX_CONTENDER_RATIO >= leader.held : held <= leader.held;
}

/** Whether the leader's capacity is known closely enough. */
export function isPrecise([leader]: readonly Capacity[], sought: Sought): boolean {
  if (!leader?.estimate) return true;
  const { value, low, high } = leader.estimate;
  return (high - low) / 2 <= Math.max(MAX_RELATIVE_HALF_WIDTH * value, sought === 'nodes' ? 1 : 0);
}

/** Months until a load that grows by a share each month reaches a capacity; 0 if it has already. */
export function monthsUntilFull(capacity: number, { fromRate, perMonth }: Growth): number {
  return Math.max(0, ln(capacity / fromRate) / log1p(perMonth));
}

export interface Growth {
  readonly fromRate: number;
  readonly perMonth: number;
}
