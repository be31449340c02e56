import { recordOf } from '../../base/collections.ts';
import { SECOND_MS } from '../../base/units.ts';
import { COLUMNS, heaviestStretch, type TraceSummary } from './summarise-trace.ts';

/** For how many ms one request, or one byte, keeps a whole pool of devices busy. */
export interface DeviceCost {
  readonly get: number;
  readonly getByte: number;
  readonly put: number;
  readonly putByte: number;
  readonly other: number;
}

/** What a log asks of the devices that will serve it. */
export interface DeviceDemand {
  /** One for each pool, such as the disks or the links. */
  readonly costs: readonly DeviceCost[];
  /** Larger objects are reduced to this size. */
  readonly largestBytes?: number | undefined;
  /** The time of the replay before any request is measured. */
  readonly warmupMs: number;
}

/** Queues grow quickly above this utilisation, so a short burst beyond it is harder than any steady load below it. */
const QUEUEING_FROM = 0.7;
const WEIGHT_OF_QUEUEING = 1_000;
/** A burst in the warm-up is hidden only if it is this much heavier than any in the measured part. */
const MIN_LEAD = 1.1;
/** A stretch is weighed in at least this many steps. */
const MIN_STEPS = 16;

/** Finds the stretch of a log that is hardest for the devices, at any speed of the replay. */
export class HardestStretchFinder {
  readonly #summary: TraceSummary;
  readonly #demand: DeviceDemand;
  /** The totals before each bin. */
  readonly #before: Record<(typeof COLUMNS)[number], Float64Array>;

  constructor(summary: TraceSummary, demand: DeviceDemand) {
    this.#summary = summary;
    this.#demand = demand;
    this.#before = recordOf(COLUMNS, (column) => runningTotals(summary.rate[column]));
  }

  /**
   * The start of the stretch whose measured part overloads the devices most or, if none does, keeps them busiest. It is
   * negative if the log overloads them so early that the warm-up would hide it.
   */
  startMs(timeScale: number, playedMs: number): number {
    const { durationMs, rate } = this.#summary;
    const { warmupMs } = this.#demand;
    const measuredMs = playedMs - warmupMs;
    if (timeScale * measuredMs >= durationMs) return 0;
    // A step has a power of two of bins, so that a slightly different speed finds the same stretch.
    const longestStepMs = timeScale * Math.min(SECOND_MS, measuredMs / MIN_STEPS);
    let bins = 1;
    while (2 * bins * rate.binMs <= longestStepMs) bins *= 2;
    const binMs = bins * rate.binMs;
    const weights = new Float64Array(Math.ceil(rate.requests.length / bins));
    for (let step = 0; step < weights.length; step++) {
      const busy = (this.#busyMs(step * bins, Math.min(rate.requests.length, (step + 1) * bins)) * timeScale) / binMs;
      weights[step] = busy + WEIGHT_OF_QUEUEING * Math.max(0, busy - QUEUEING_FROM);
    }
    const lengthMs = timeScale * measuredMs;
    const { startMs } = heaviestStretch({ durationMs, binMs, fromMs: rate.fromMs }, weights, lengthMs);
    const first = Math.floor((startMs - rate.fromMs) / binMs);
    const calmSteps = weights.subarray(first, first + Math.ceil(lengthMs / binMs)).findIndex((w) => w > QUEUEING_FROM);
    if (calmSteps < 0) return Math.max(0, startMs - timeScale * warmupMs);
    // The queues of a burst also harm the requests after it, so the measured part begins with the burst.
    const burstMs = Math.max(startMs, rate.fromMs + (first + calmSteps - 1) * binMs);
    const fromMs = Math.min(burstMs, durationMs - lengthMs) - timeScale * warmupMs;
    if (fromMs >= 0) return fromMs;
    const peakOf = (from: number, to: number) => Math.max(...weights.subarray(from / binMs, Math.ceil(to / binMs)));
    const isHidden = peakOf(0, timeScale * warmupMs) > MIN_LEAD * peakOf(timeScale * warmupMs, timeScale * playedMs);
    return isHidden ? fromMs : 0;
  }

  /** For how long these bins keep the busiest pool busy. */
  #busyMs(first: number, end: number): number {
    const { costs, largestBytes = Number.MAX_SAFE_INTEGER } = this.#demand;
    const totalOf = (before: Float64Array) => (before[end] ?? 0) - (before[first] ?? 0);
    const requests = totalOf(this.#before.requests);
    if (requests === 0) return 0;
    const gets = totalOf(this.#before.gets);
    const puts = totalOf(this.#before.puts);
    const getBytes = Math.min(totalOf(this.#before.getBytes), gets * largestBytes);
    const putBytes = Math.min(totalOf(this.#before.putBytes), puts * largestBytes);
    const others = requests - gets - puts;
    let most = 0;
    for (const { get, getByte, put, putByte, other } of costs)
      most = Math.max(most, get * gets + getByte * getBytes + put * puts + putByte * putBytes + other * others);
    return most;
  }
}

export function runningTotals(bins: ArrayLike<number>): Float64Array {
  const before = new Float64Array(bins.length + 1);
  for (let bin = 0; bin < bins.length; bin++) before[bin + 1] = (before[bin] ?? 0) + (bins[bin] ?? 0);
  return before;
}
