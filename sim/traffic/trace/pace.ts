import { recordOf } from '../../base/collections.ts';
import { SECOND_MS } from '../../base/units.ts';
import type { TraceSpec } from '../schema.ts';
import { TrafficError } from '../traffic-error.ts';
import { type DeviceDemand, HardestStretchFinder, runningTotals } from './hardest-stretch.ts';
import { msFromStart } from './log-clock.ts';
import { measuredPart, neededUntilMs } from './measured-part.ts';
import { scanOptionsOf } from './scan-trace.ts';
import { busiestStretch, COLUMNS, type Stretch, type TraceSummary } from './summarise-trace.ts';
import { summariseTraceOnce } from './trace-cache.ts';

/** Which part of a trace is replayed, how fast, and how many times: the same fields as in a scenario. */
export interface Pace {
  readonly from: number;
  readonly until?: number;
  readonly timeScale: number;
  readonly loops: number;
}

/** Steps of the binary search for a time scale. */
const STEPS = 40;
/** A time scale that is rounded down still gives this share of the rate that was asked for. */
const MIN_SHARE_OF_RATE = 0.97;

/** The part of a trace that may be replayed. */
interface Bounds {
  readonly fromMs: number;
  /** Absent if the part lasts to the end of the trace. */
  readonly untilMs?: number;
  /** True if the replay starts at the beginning of the part, and false if at its hardest stretch. */
  readonly startsThere: boolean;
}

interface CountedLog {
  readonly durationMs: number;
  requestsBefore(ms: number): number;
}

/** What a replay is played against. */
export interface ReplayTarget {
  readonly root?: string | undefined;
  /** Rates are then those of the measured part, which may be busier or quieter than the whole. */
  readonly warmsCaches?: boolean;
  /** Without it, the hardest stretch is the one with the most requests. */
  readonly demand?: DeviceDemand;
}

/** Predicts the load of a replay at any speed, for a given duration. */
export class TracePacing {
  readonly #part: TraceSummary;
  readonly #bounds: Bounds;
  readonly #playedMs: number;
  /** The whole log; set only if its first part warms caches. */
  readonly #splitLog: CountedLog | undefined;
  readonly #hardest: HardestStretchFinder | undefined;

  private constructor(
    part: TraceSummary,
    bounds: Bounds,
    playedMs: number,
    splitLog: CountedLog | undefined,
    demand: DeviceDemand | undefined,
  ) {
    this.#hardest = demand && !bounds.startsThere ? new HardestStretchFinder(part, demand) : undefined;
    this.#splitLog = splitLog;
    this.#part = part;
    this.#bounds = bounds;
    this.#playedMs = playedMs;
  }

  /**
   * Reads the trace once.
   *
   * @throws TrafficError if it can't be read, or has no request from `from` to `until`
   */
  static async of(spec: TraceSpec, playedMs: number, target: ReplayTarget = {}): Promise<TracePacing> {
    const { root, warmsCaches = false, demand } = target;
    const { trace: path, from, until } = spec;
    const summary = await summariseTraceOnce(path, scanOptionsOf(spec, root));
    const recording = { path, root, startMs: summary.startMs, durationMs: summary.durationMs, date: summary.date };
    const fromMs = from === undefined ? 0 : await msFromStart('traffic.from', from, recording);
    const untilMs = until === undefined ? summary.durationMs : await msFromStart('traffic.until', until, recording);
    const part = partOf(summary, fromMs, untilMs);
    if (part.count === 0)
      throw new TrafficError(
        `trace ${path} has no request from ${formatMoment(from ?? 0)} ` +
          `until ${formatMoment(until ?? summary.durationMs)}; ` +
          `accepted: a part with requests of its ${formatMoment(summary.durationMs)}`,
        { path: 'traffic' },
      );
    const bounds = { fromMs, ...(until === undefined ? {} : { untilMs }), startsThere: from !== undefined };
    return new TracePacing(
      part,
      bounds,
      playedMs,
      warmsCaches && playedMs < Infinity ? countedLog(summary) : undefined,
      demand,
    );
  }

  /** Mean object size over all requests, in bytes. */
  get meanBytes(): number {
    return this.#part.bytes / this.#part.count;
  }

  /** The time scale at which the whole part is played exactly once. */
  get once(): number {
    return this.#part.durationMs / this.#playedMs;
  }

  /** Requests per second, on average. */
  perS(timeScale: number): number {
    if (this.#splitLog !== undefined) return this.#measuredPerS(this.#splitLog, timeScale);
    if (timeScale >= this.once) return (this.#part.count * timeScale * SECOND_MS) / this.#part.durationMs;
    return (this.#stretch(timeScale).requests * SECOND_MS) / this.#playedMs;
  }

  /**
   * The lowest time scale that reaches this mean number of requests per second; rounded down by up to 1 %, to be
   * readable.
   */
  timeScaleFor(perS: number): number {
    if (this.#splitLog === undefined && perS >= this.perS(this.once))
      return truncateToThreeDigits((perS * this.#part.durationMs) / (this.#part.count * SECOND_MS));
    let most = this.once;
    for (let step = 0; step < STEPS && this.perS(most) < perS; step++) most *= 2;
    const exact = bisect(0, most, (timeScale) => this.perS(timeScale) >= perS);
    const readable = truncateToThreeDigits(exact);
    // At the lower speed, a stretch with far fewer requests may be the hardest.
    return this.perS(readable) >= MIN_SHARE_OF_RATE * perS ? readable : exact;
  }

  /** The share of the played requests that are gets, or puts. */
  shareOf(column: 'requests' | 'gets' | 'puts', timeScale: number): number {
    const { fromMs, untilMs } = this.#stretch(timeScale);
    const { count, rate } = partOf(this.#part, fromMs, untilMs);
    return count === 0 ? 0 : rate[column].reduce((sum, requests) => sum + requests, 0) / count;
  }

  /** The highest time scale, up to `timeScale`, at which no second has more than `mostPerS` requests. */
  smoothUpTo(timeScale: number, mostPerS: number): number {
    const isSteep = (each: number) => busiestStretch(this.#part, each * SECOND_MS).requests > mostPerS;
    return isSteep(timeScale) ? truncateToThreeDigits(bisect(0, timeScale, isSteep)) : timeScale;
  }

  /** How the trace is replayed at this time scale: repeatedly if it would end too early. */
  at(timeScale: number): Pace {
    const { fromMs, untilMs } = this.#bounds;
    return {
      from: Math.floor(fromMs + this.#stretch(timeScale).fromMs),
      ...(untilMs === undefined ? {} : { until: untilMs }),
      timeScale,
      loops: Math.max(1, Math.ceil(timeScale / this.once)),
    };
  }

  /** By how much the replay must start later, so that a burst at the start of the log is past the warm-up. */
  delayMs(timeScale: number): number {
    return Math.ceil(Math.max(0, -(this.#hardest?.startMs(timeScale, this.#playedMs) ?? 0)) / timeScale);
  }

  #measuredPerS({ durationMs, requestsBefore }: CountedLog, timeScale: number): number {
    const { from, until = Infinity } = this.at(timeScale);
    const recordedMs = timeScale * this.#playedMs;
    const endMs = Math.min(durationMs, until, neededUntilMs(from, Math.min(until - from, recordedMs)));
    const medianMs = bisect(0, endMs, (ms) => requestsBefore(ms) >= requestsBefore(endMs) / 2);
    const { fromMs, lengthMs } = measuredPart(from, Math.min(endMs - from, recordedMs), endMs, medianMs);
    const requestsIn = (ms: number) => requestsBefore(fromMs + ms) - requestsBefore(fromMs);
    const passes = Math.floor(recordedMs / lengthMs);
    const requests = passes * requestsIn(lengthMs) + requestsIn(recordedMs - passes * lengthMs);
    return (requests * SECOND_MS) / this.#playedMs;
  }

  #stretch(timeScale: number): Stretch {
    const lengthMs = timeScale * this.#playedMs;
    if (!this.#bounds.startsThere && this.#hardest === undefined) return busiestStretch(this.#part, lengthMs);
    const fromMs = Math.max(0, this.#hardest?.startMs(timeScale, this.#playedMs) ?? 0);
    const untilMs = fromMs + lengthMs;
    return { fromMs, untilMs, requests: partOf(this.#part, fromMs, untilMs).count };
  }
}

/** A bin that is cut counts in proportion. */
function countedLog({ count, durationMs, rate: { binMs, fromMs, requests } }: TraceSummary): CountedLog {
  const before = runningTotals(requests);
  return {
    durationMs,
    requestsBefore(ms) {
      if (ms >= durationMs) return count;
      const position = (ms - fromMs) / binMs;
      const bin = Math.floor(position);
      return (before[bin] ?? count) + (position - bin) * (requests[bin] ?? 0);
    },
  };
}

function formatMoment(moment: number | string): string {
  return typeof moment === 'string' ? moment : `${moment / SECOND_MS} s`;
}

/** The summary of a part of the trace. A bin that is cut counts in proportion. */
function partOf(summary: TraceSummary, fromMs: number, untilMs: number): TraceSummary {
  if (fromMs <= 0 && untilMs >= summary.durationMs) return summary;
  const { binMs, fromMs: binsFromMs } = summary.rate;
  const first = Math.floor((fromMs - binsFromMs) / binMs);
  const end = Math.max(first, Math.ceil((untilMs - binsFromMs) / binMs));
  const startMs = binsFromMs + first * binMs;
  const inside = recordOf(COLUMNS, (column) => {
    const bins = summary.rate[column].slice(first, end);
    // Only the first and the last bin can be cut.
    for (const i of new Set([0, bins.length - 1])) {
      const binFromMs = startMs + i * binMs;
      bins[i] = ((bins[i] ?? 0) * (Math.min(untilMs, binFromMs + binMs) - Math.max(fromMs, binFromMs))) / binMs;
    }
    return bins;
  });
  const count = inside.requests.reduce((sum, requests) => sum + requests, 0);
  return {
    ...summary,
    count,
    bytes: (summary.bytes / summary.count) * count,
    startMs: summary.startMs + fromMs,
    durationMs: Math.max(0, untilMs - fromMs),
    rate: { binMs, fromMs: startMs - fromMs, ...inside },
  };
}

/** Finds by bisection the lowest number from `least` to `most` that is enough. `isEnough` must be monotonic. */
export function bisect(least: number, most: number, isEnough: (value: number) => boolean): number {
  let low = least;
  let high = most;
  for (let step = 0; step < STEPS; step++) {
    const middle = (low + high) / 2;
    if (isEnough(middle)) high = middle;
    else low = middle;
  }
  return high;
}

/** Rounds down to three digits. Rounding up would play the trace too fast, so that it would end early. */
function truncateToThreeDigits(value: number): number {
  const [digits = '', exponent] = value.toExponential(12).split('e');
  return Number(`${digits.slice(0, '1.23'.length)}e${exponent}`);
}
