import { SECOND_MS } from '../../base/units.ts';
import type { TraceSpec } from '../schema.ts';
import { TrafficError } from '../traffic-error.ts';
import { msFromStart } from './log-clock.ts';
import { measuredPart, neededUntilMs } from './measured-part.ts';
import { scanOptionsOf } from './scan-trace.ts';
import { busiestStretch, type Stretch, type TraceSummary } from './summarise-trace.ts';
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

/** The part of a trace that may be replayed. */
interface Bounds {
  readonly fromMs: number;
  /** Absent if the part lasts to the end of the trace. */
  readonly untilMs?: number;
  /** True if the replay starts at the beginning of the part, and false if at its busiest stretch. */
  readonly startsThere: boolean;
}

interface CountedLog {
  readonly durationMs: number;
  requestsBefore(ms: number): number;
}

/** Predicts the load of a replay at any speed, for a given duration. */
export class TracePacing {
  readonly #part: TraceSummary;
  readonly #bounds: Bounds;
  readonly #playedMs: number;
  /** The whole log; set only if its first part warms caches. */
  readonly #splitLog: CountedLog | undefined;

  private constructor(part: TraceSummary, bounds: Bounds, playedMs: number, splitLog: CountedLog | undefined) {
    this.#splitLog = splitLog;
    this.#part = part;
    this.#bounds = bounds;
    this.#playedMs = playedMs;
  }

  /**
   * Reads the trace once.
   *
   * @param warmsCaches - Rates are then those of the measured part, which may be busier or quieter than the whole.
   * @throws TrafficError if it can't be read, or has no request from `from` to `until`
   */
  static async of(spec: TraceSpec, playedMs: number, root?: string, warmsCaches = false): Promise<TracePacing> {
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
    return truncateToThreeDigits(bisect(0, most, (timeScale) => this.perS(timeScale) >= perS));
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
    if (!this.#bounds.startsThere) return busiestStretch(this.#part, lengthMs);
    return { fromMs: 0, untilMs: lengthMs, requests: partOf(this.#part, 0, lengthMs).count };
  }
}

/** A bin that is cut counts in proportion. */
function countedLog({ count, durationMs, rate: { binMs, fromMs, requests } }: TraceSummary): CountedLog {
  const before = new Float64Array(requests.length + 1);
  for (const [bin, each] of requests.entries()) before[bin + 1] = (before[bin] ?? 0) + each;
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
  const { binMs, fromMs: binsFromMs, requests } = summary.rate;
  const first = Math.floor((fromMs - binsFromMs) / binMs);
  const bins = requests.slice(first, Math.max(first, Math.ceil((untilMs - binsFromMs) / binMs)));
  const startMs = binsFromMs + first * binMs;
  const inside = bins.map((count, i) => {
    const binFromMs = startMs + i * binMs;
    return (count * (Math.min(untilMs, binFromMs + binMs) - Math.max(fromMs, binFromMs))) / binMs;
  });
  const count = inside.reduce((sum, requests) => sum + requests, 0);
  return {
    ...summary,
    count,
    bytes: (summary.bytes / summary.count) * count,
    startMs: summary.startMs + fromMs,
    durationMs: Math.max(0, untilMs - fromMs),
    rate: { binMs, fromMs: startMs - fromMs, requests: inside },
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
