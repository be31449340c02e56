import { noticeIf } from '../../input/notices.ts';
import type { Notice } from '../../notices/notice.ts';
import { MAX_OBJECT_BYTES } from '../limits.ts';
import type { LoadPlan, LoggedAnswers, Replay, SplitLog } from '../load-plan.ts';
import { traceFormats } from '../readers/registry.ts';
import { operations, type StoredObject, type Streams, type TrafficRequest, type TrafficSource } from '../request.ts';
import type { TraceSpec } from '../schema.ts';
import { rangeOf } from './ranges.ts';
import { firstWhere } from './sorted-order.ts';
import { requestsByKey } from './tally.ts';
import type { Trace } from './trace.ts';

/** A recorded trace, replayed: faster or slower, in part, or repeatedly. */
export class TracePlan implements LoadPlan {
  readonly durationMs: number;
  readonly expectedRequests: number;
  readonly keyCount: number;
  readonly splitLog: SplitLog | undefined;
  readonly trace: Trace;
  readonly spec: TraceSpec;
  readonly #fromMs: number;

  /** @param fromMs - When the trace begins, from the first request of its file. */
  constructor(trace: Trace, spec: TraceSpec, limitMs: number, fromMs = 0, splitLog?: SplitLog) {
    this.splitLog = splitLog;
    const loopMs = trace.durationMs / spec.timeScale;
    this.trace = capObjectSizes(trace, Math.min(spec.largest ?? MAX_OBJECT_BYTES, MAX_OBJECT_BYTES));
    this.spec = spec;
    this.#fromMs = fromMs;
    this.durationMs = Math.min(limitMs, loopMs * spec.loops);
    const wholeLoops = Math.floor(this.durationMs / loopMs);
    const restMs = (this.durationMs - wholeLoops * loopMs) * spec.timeScale;
    this.expectedRequests = (wholeLoops * trace.count + countBefore(trace.timeMs, restMs)) * spec.sample;
    this.keyCount = trace.storedBefore.reduce((sum, stored) => sum + stored, 0);
  }

  get replay(): Replay {
    const { timeScale, sample, trace } = this.spec;
    const recordedMs = this.durationMs * timeScale;
    const lengthMs = Math.min(this.trace.durationMs, recordedMs);
    return {
      trace,
      fromMs: this.#fromMs,
      lengthMs,
      timeScale,
      times: recordedMs / lengthMs,
      recordedPerS: (this.expectedRequests * 1_000) / sample / recordedMs,
    };
  }

  get notices(): readonly Notice[] {
    return this.trace.origin.notices;
  }

  get keySpace(): Iterable<StoredObject> {
    return { [Symbol.iterator]: () => storedObjects(this.trace) };
  }

  get overwritten(): readonly StoredObject[] | undefined {
    return this.trace.overwritten;
  }

  logged(fromMs: number): LoggedAnswers | undefined {
    const { tookMs, op, timeMs } = this.trace;
    if (tookMs === undefined) return undefined;
    const { timeScale } = this.spec;
    const byOp = operations.map((each) => ({ op: each, tookMs: [] as number[] }));
    const end = countBefore(timeMs, this.durationMs * timeScale);
    for (let i = countBefore(timeMs, fromMs * timeScale); i < end; i++) {
      const ms = tookMs[i] ?? -1;
      if (ms >= 0) byOp[op[i] ?? 0]?.tookMs.push(ms);
    }
    const answers = byOp.filter((each) => each.tookMs.length > 0);
    return answers.length === 0
      ? undefined
      : { timeScale, covers: describeLoggedDurations(this.trace.origin.format), answers };
  }

  source(streams: Streams): TrafficSource {
    const trace = this.trace;
    const { sample, loops, timeScale, clients } = this.spec;
    const sampleStream = streams('traffic:sample');
    const clientStream = streams('traffic:clients');
    // Converted to strings once, since the store hashes the key of every request.
    const keys = [...trace.keys];
    const sizeBytes = trace.keySizeBytes.slice();
    const request: TrafficRequest = { atMs: 0, op: 'get', key: '', sizeBytes: 0, client: 0 };
    let position = 0;
    return {
      next: () => {
        while (position < loops * trace.count) {
          const i = position % trace.count;
          const atMs = ((trace.timeMs[i] ?? 0) + Math.floor(position / trace.count) * trace.durationMs) / timeScale;
          if (atMs >= this.durationMs) break;
          position++;
          if (sample < 1 && sampleStream.next() >= sample) continue;
          const key = trace.key[i] ?? 0;
          const client = trace.client[i] ?? -1;
          const recorded = trace.sizeBytes[i] ?? -1;
          request.atMs = atMs;
          request.op = operations[trace.op[i] ?? 0] ?? 'get';
          if (request.op === 'put' && recorded >= 0) sizeBytes[key] = recorded;
          request.key = keys[key] ?? '';
          request.sizeBytes = sizeBytes[key] ?? 0;
          request.client = client >= 0 ? client : clientStream.below(clients);
          if (trace.rangeBytes)
            request.detail = request.op === 'get' ? rangeOf(trace, i, request.sizeBytes) : undefined;
          return request;
        }
        return undefined;
      },
    };
  }

  describe(): string {
    const { count, origin } = this.trace;
    const { timeScale, sample, loops } = this.spec;
    const changes = [
      this.#fromMs === 0 ? '' : ` from ${Number((this.#fromMs / 1_000).toPrecision(6))} s on`,
      timeScale === 1 ? '' : ` ${timeScale} times as fast`,
      sample === 1 ? '' : ` a share of ${sample}`,
      loops === 1 ? '' : ` ${loops} loops`,
      this.splitLog === undefined ? '' : ` after ${this.splitLog.firstPartRequests} requests that only warm the caches`,
    ];
    const contents = `${origin.format}: ${count} requests, ${countObjects(this.trace)} keys`;
    return `replay of ${origin.path} (${contents})${changes.filter(Boolean).join(',')}`;
  }
}

/**
 * Reduces the objects that are larger than `mostBytes` to that size, and adds a notice that says how many there were.
 */
function capObjectSizes(trace: Trace, mostBytes: number): Trace {
  if (![trace.keySizeBytes, trace.sizeBytes].some((sizes) => sizes.some((bytes) => bytes > mostBytes))) return trace;
  const larger = countObjects(trace, mostBytes);
  const cut = (column: Float64Array) => column.map((bytes) => Math.min(bytes, mostBytes));
  const notices = noticeIf(larger > 0, 'objects-reduced', {
    objects: larger,
    of: countObjects(trace),
    bytes: mostBytes,
  });
  const { origin, keySizeBytes, sizeBytes } = trace;
  return {
    ...trace,
    origin: { ...origin, notices: [...origin.notices, ...notices] },
    keySizeBytes: cut(keySizeBytes),
    sizeBytes: cut(sizeBytes),
  };
}

/** The number of keys above a size, without the prefixes of listings. */
function countObjects(trace: Trace, aboveBytes = -1): number {
  const isAbove = (key: number) => (trace.keySizeBytes[key] ?? 0) > aboveBytes;
  return requestsByKey(trace).reduce((count, requests, key) => count + (requests > 0 && isAbove(key) ? 1 : 0), 0);
}

function describeLoggedDurations(name: string): string {
  const format = traceFormats.find((each) => each.name === name);
  return format?.durations ?? 'from the request to the last byte sent, however slow the client’s line';
}

export function countBefore(timeMs: Float64Array, limitMs: number): number {
  return firstWhere(0, timeMs.length, (at) => (timeMs[at] ?? 0) >= limitMs);
}

function* storedObjects(trace: Trace): Generator<StoredObject> {
  for (let i = 0; i < trace.keys.length; i++) {
    if (trace.storedBefore[i] === 1) yield { key: trace.keys.at(i) ?? '', sizeBytes: trace.keySizeBytes[i] ?? 0 };
  }
}
