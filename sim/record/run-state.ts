import type { FigureInputs } from './figure-inputs.ts';
import type { OperationStatsRecord, StabilityState } from './schema.ts';

/** Goodput counts as low below this share of its level before the first fault. */
const MIN_GOODPUT_RATIO = 0.9;
/** The load counts as unchanged up to this multiple of its level before the first fault. */
const MAX_LOAD_RATIO = 1.1;
/** A span needs at least this many operations for its share of successes to mean anything. */
const MIN_OPERATIONS = 100;

export interface MetastabilityInput extends Pick<FigureInputs, 'faults' | 'buckets' | 'durationMs' | 'warmupMs'> {
  /** The results of all kinds of operations together. */
  readonly all: OperationStatsRecord | undefined;
  /** How long an operation may take. */
  readonly deadlineMs: number;
  /** Whether data was lost, so that its reads go on failing. */
  readonly lacksData?: boolean;
}

/**
 * Whether the store recovered by itself after its faults had ended, in the terms of Bronson et al., *Metastable
 * Failures in Distributed Systems* (HotOS 2021), and Huang et al. (OSDI 2022).
 *
 * After the last fault comes a grace period of one operation timeout, until everything that started under the fault has
 * ended. Goodput, the share of operations that end `ok`, is then taken over spans of that length, one after the grace
 * period and one at the end:
 *
 * - `metastable`: at the end it is still below 90 % of what it was before the first fault, though the load is no
 *   higher;
 * - `vulnerable`: it was low after the grace period, but not at the end. Something kept the store down after the fault
 *   had ended; a stronger or longer fault could have done so for good;
 * - `stable`: neither. This holds for these faults only: no single run can show that no fault would bring the store
 *   down.
 *
 * @returns null without faults, with too little time or too few operations before or after them, and if goodput is low
 * for a known reason: lost data, a fault that lasts, or a higher load.
 */
export function classifyMetastability(run: MetastabilityInput): StabilityState | null {
  const { faults, durationMs, warmupMs, deadlineMs } = run;
  if (faults.length === 0) return null;
  const firstMs = Math.min(...faults.map(({ startMs }) => startMs));
  const settledMs = Math.max(...faults.map(({ startMs, endMs }) => endMs ?? startMs)) + deadlineMs;
  if (settledMs + deadlineMs > durationMs) return null;
  const before = resultsBetween(run, warmupMs, firstMs);
  const after = {
    ...resultsBetween(run, settledMs, settledMs + deadlineMs),
    // Operations that a fault delayed end in a burst, so the load is averaged from the first fault's start.
    perMs: resultsBetween(run, firstMs, settledMs + deadlineMs).perMs,
  };
  const last = resultsBetween(run, durationMs - deadlineMs, durationMs);
  if ([before, after, last].some(({ count }) => count < MIN_OPERATIONS)) return null;
  const low = [after, last].filter(({ okShare }) => okShare < MIN_GOODPUT_RATIO * before.okShare);
  const hasReason =
    run.lacksData ||
    faults.some(({ endMs }) => endMs === null) ||
    low.some(({ perMs }) => perMs > MAX_LOAD_RATIO * before.perMs);
  if (low.length === 0) return 'stable';
  if (hasReason) return null;
  return low.includes(last) ? 'metastable' : 'vulnerable';
}

/** The count, rate and success share of the operations that ended in the buckets between two times. */
function resultsBetween({ all, buckets }: MetastabilityInput, fromMs: number, toMs: number) {
  const first = Math.ceil(fromMs / buckets.widthMs);
  const end = Math.floor(toMs / buckets.widthMs);
  const sum = (series: readonly number[] = []) => series.slice(first, end).reduce((total, value) => total + value, 0);
  const count = sum(all?.series.requests);
  const notOk = sum(all?.series.failed) + sum(all?.series.unknown);
  return { count, perMs: count / ((end - first) * buckets.widthMs), okShare: (count - notOk) / count };
}
