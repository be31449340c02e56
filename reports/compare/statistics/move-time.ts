import { sum } from 'simple-statistics';
import { groupBy } from '../../../sim/collections.ts';
import { type CopyLimit, type RunRecord, WAITS, type Wait } from '../../../sim/record/schema.ts';

export const MOVE_PHASES = ['detecting', 'waiting', 'copying'] as const;

export interface TimePart {
  readonly phase: (typeof MOVE_PHASES)[number];
  readonly by: Wait | CopyLimit;
  readonly ms: number;
}

/** What the time of a variant's repair and rebalancing went on, in the mean over its seeds. */
export interface MeanMoveTime {
  /** The longest first. */
  readonly parts: readonly [TimePart, ...TimePart[]];
  readonly boundMs: number;
}

/** The latency limit is worth naming from this share of the time of copying. */
const MIN_THROTTLED_SHARE = 0.1;

/** Undefined if no data moved, and for the records of older releases. */
export function meanMoveTime(runs: readonly RunRecord[]): MeanMoveTime | undefined {
  const times = runs.flatMap(({ moveTime }) => moveTime ?? []);
  // A seed on which nothing moved counts as it does in the mean time to balance.
  const seeds = runs.filter(({ moveTime, figures }) => moveTime || figures['timeToBalanceMs']?.value === 0).length;
  const all = times.flatMap(({ waiting, copying }) => [...waiting, ...copying]);
  const [longest, ...others] = Array.from(
    groupBy(all, ({ by }) => by),
    ([by, alike]) => ({ phase: phaseOf(by), by, ms: totalMs(alike) / seeds }),
  ).sort((a, b) => b.ms - a.ms);
  return longest && { parts: [longest, ...others], boundMs: sum(times.map(({ boundMs }) => boundMs)) / seeds };
}

export function isThrottled(time: MeanMoveTime | undefined): boolean {
  const copying = time?.parts.filter(({ phase }) => phase === 'copying') ?? [];
  return copying.some(({ by, ms }) => by === 'latency' && ms >= MIN_THROTTLED_SHARE * totalMs(copying));
}

export function totalMs(parts: readonly Pick<TimePart, 'ms'>[]): number {
  return sum(parts.map(({ ms }) => ms));
}

function phaseOf(by: TimePart['by']): TimePart['phase'] {
  if (by === 'downAfterMs') return 'detecting';
  return WAITS.some((wait) => wait === by) ? 'waiting' : 'copying';
}
