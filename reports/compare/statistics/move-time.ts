import { mean, sum } from 'simple-statistics';
import {
  type MoveTimeBreakdown,
  type RunRecord,
  type TransferBottleneck,
  WAIT_REASONS,
  type WaitReason,
} from '../../../sim/record/schema.ts';
import { viewOf } from '../../run/view.ts';
import { bytesMovedDuringTraffic } from './rebalancing.ts';

export const MOVE_TIME_PHASES = ['detecting', 'waiting', 'copying'] as const;

export interface MoveTimePart {
  readonly phase: (typeof MOVE_TIME_PHASES)[number];
  readonly by: WaitReason | TransferBottleneck;
  readonly ms: number;
}

/** A breakdown of the time that a variant's repair and rebalancing took, averaged over its seeds. */
export interface MeanMoveTimeBreakdown {
  /** The parts of the time, such as waiting or copying at some limit, the longest first. */
  readonly parts: readonly [MoveTimePart, ...MoveTimePart[]];
  readonly boundMs: number;
}

/** Transfers count as throttled if the client latency limit slowed them for this share of the copying time. */
const MIN_THROTTLED_SHARE = 0.1;

/** The tolerance for comparing a figure with the sum of its parts, which are rounded separately. */
const MAX_ROUNDING_SHARE = 0.001;

/** The mean breakdown of move time. Undefined if no data moved, or if the parts exceed the time to balance. */
export function meanMoveTimeBreakdown(runs: readonly RunRecord[]): MeanMoveTimeBreakdown | undefined {
  if (runs.some(exceedsTimeToBalance)) return undefined;
  const times = runs.flatMap(({ moveTime }) => moveTime ?? []);
  // A seed on which nothing moved counts as it does in the mean time to balance.
  const seeds = runs.filter(({ moveTime, figures }) => moveTime || figures['timeToBalanceMs']?.value === 0).length;
  const [longest, ...others] = meanMoveTimeParts(times, seeds);
  return longest && { parts: [longest, ...others], boundMs: sum(times.map(({ boundMs }) => boundMs)) / seeds };
}

/** Averages each part of the move time over the seeds, and sorts the longest part first. */
export function meanMoveTimeParts(times: readonly MoveTimeBreakdown[], seeds = times.length): MoveTimePart[] {
  const all = times.flatMap(({ waiting, copying }) => [...waiting, ...copying]);
  return Array.from(
    Map.groupBy(all, ({ by }) => by),
    ([by, alike]) => ({ phase: phaseOf(by), by, ms: totalMs(alike) / seeds }),
  ).sort((a, b) => b.ms - a.ms);
}

/**
 * Whether the parts add up to more than the time to balance, as in older records that include time after the traffic.
 */
function exceedsTimeToBalance({ moveTime, figures }: RunRecord): boolean {
  const { value, atLeast } = figures['timeToBalanceMs'] ?? {};
  if (moveTime === undefined || value == null || !atLeast) return false;
  return totalMs(meanMoveTimeParts([moveTime])) > (1 + MAX_ROUNDING_SHARE) * value;
}

/**
 * The mean bytes that had moved when the end of the traffic cut the time to balance short. Null if "Data moved" counts
 * no later bytes, and so fits that time.
 */
export function meanBytesMovedByTrafficEnd(runs: readonly RunRecord[]): number | null {
  const isCut = runs.some(
    (run) =>
      viewOf(run).measured.isWhole &&
      run.figures['timeToBalanceMs']?.atLeast &&
      bytesMovedDuringTraffic(run.ledger) < (1 - MAX_ROUNDING_SHARE) * (run.figures['bytesMoved']?.value ?? 0),
  );
  return isCut ? mean(runs.map(({ ledger }) => bytesMovedDuringTraffic(ledger))) : null;
}

export function isThrottledByLatency(time: MeanMoveTimeBreakdown | undefined): boolean {
  const copying = time?.parts.filter(({ phase }) => phase === 'copying') ?? [];
  return copying.some(({ by, ms }) => by === 'latency' && ms >= MIN_THROTTLED_SHARE * totalMs(copying));
}

export function totalMs(parts: readonly Pick<MoveTimePart, 'ms'>[]): number {
  return sum(parts.map(({ ms }) => ms));
}

function phaseOf(by: MoveTimePart['by']): MoveTimePart['phase'] {
  if (by === 'downAfterMs') return 'detecting';
  return WAIT_REASONS.some((wait) => wait === by) ? 'waiting' : 'copying';
}
