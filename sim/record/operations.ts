import { recordOf } from '../collections.ts';
import type { StoreEvent } from '../store/events.ts';
import type { Buckets } from './buckets.ts';
import { Histogram } from './histogram.ts';
import { LatencyTrack } from './latency-track.ts';
import { roundNullable, roundValue } from './round.ts';
import type { LoggedTimes, OperationRecord } from './schema.ts';
import { WorstP99 } from './worst-p99.ts';

/** A client operation ended. */
export type OperationEvent = Extract<StoreEvent, { kind: 'operation' }>;

/** The part of it that is counted. */
export type EndedOperation = Pick<OperationEvent, 'op' | 'status' | 'latencyMs'>;

const OPS = ['get', 'put', 'head', 'delete', 'list', 'copy'] as const;
const COUNTS = ['requests', 'failed', 'unknown'] as const;
const LATENCIES = ['p50Ms', 'p99Ms', 'maxMs'] as const;

/** Requests that neither got an answer nor timed out at their client. */
export interface Unanswered {
  /** Their client's process ended. */
  readonly clientEnded: number;
  /** Their client still waited when the run ended. */
  readonly stillOpen: number;
  /** How many of them were of a known kind; the others are in the totals of all kinds only. */
  readonly byOp: Readonly<Partial<Record<OperationEvent['op'], number>>>;
}

/**
 * Counts and latencies of client operations: altogether (those called after warm-up) and by time bucket (of their
 * end, warm-up included). Latency is that of operations that ended `ok`: a fast error must not look like a fast
 * answer. Operations that end after the last bucket are in the totals only.
 */
export class Operations {
  readonly #all: OperationStats;
  readonly #byOp: Record<OperationEvent['op'], OperationStats>;
  /** Operations that ended after the time axis. */
  late = 0;
  /** Latencies of all kinds together. */
  readonly track: LatencyTrack;
  readonly worstP99 = new WorstP99();

  constructor(buckets: Buckets) {
    this.track = new LatencyTrack(buckets);
    this.#all = new OperationStats(buckets);
    this.#byOp = recordOf(OPS, () => new OperationStats(buckets));
  }

  /** `measured`: called after warm-up. `inAxis`: ended within the time axis. */
  record(event: EndedOperation, measured: boolean, inAxis: boolean): void {
    const stats = this.#byOp[event.op];
    if (measured) stats.total.record(event);
    if (measured && event.status === 'ok') this.worstP99.record(event.latencyMs);
    if (inAxis) stats.bucket.record(event);
    else this.late++;
  }

  /** Requests of unknown kind and outcome, for the series alone: {@link addUnanswered} adds them to the totals. */
  addUnknownToBucket(unknown: number): void {
    this.#all.bucket.unknown += unknown;
  }

  /** The outcome and the start of these requests are unknown: they count as unknown. */
  addUnanswered({ clientEnded, stillOpen, byOp }: Unanswered): void {
    let rest = clientEnded + stillOpen;
    for (const op of OPS) {
      const requests = byOp[op] ?? 0;
      this.#byOp[op].total.unknown += requests;
      rest -= requests;
    }
    this.#all.total.unknown += Math.max(0, rest);
  }

  closeBucket(index: number): void {
    for (const op of OPS) {
      this.#all.bucket.merge(this.#byOp[op].bucket);
      this.#byOp[op].closeBucket(index);
    }
    const { requests, latency } = this.#all.bucket;
    this.track.closeBucket(index, requests, requests - latency.count, latency);
    this.worstP99.closeBucket();
    this.#all.closeBucket(index);
  }

  /** 'all' first, then each kind that was called at all. */
  finish(): OperationRecord[] {
    for (const op of OPS) this.#all.total.merge(this.#byOp[op].total);
    return this.toRecords();
  }

  /** The same while the run goes on, except that the totals of 'all' are still empty. */
  toRecords(): OperationRecord[] {
    const isUsed = ({ requests, series }: OperationRecord) => requests > 0 || series.requests.some(Boolean);
    return [this.#all.toRecord('all'), ...OPS.map((op) => this.#byOp[op].toRecord(op)).filter(isUsed)];
  }
}

/** Outcomes of operations, and the latencies of those that ended `ok`. */
export class Outcomes {
  readonly latency = new Histogram();
  failed = 0;
  unknown = 0;

  get requests(): number {
    return this.latency.count + this.failed + this.unknown;
  }

  record(event: EndedOperation): void {
    if (event.status === 'ok') this.latency.record(event.latencyMs);
    else if (event.status === 'failed') this.failed++;
    else this.unknown++;
  }

  merge(other: Outcomes): void {
    this.latency.merge(other.latency);
    this.failed += other.failed;
    this.unknown += other.unknown;
  }

  clear(): void {
    this.latency.clear();
    this.failed = 0;
    this.unknown = 0;
  }

  counts() {
    return { requests: this.requests, ok: this.latency.count, failed: this.failed, unknown: this.unknown };
  }

  latencies() {
    const { latency } = this;
    return {
      p50Ms: roundNullable(latency.quantileMs(0.5)),
      p99Ms: roundNullable(latency.quantileMs(0.99)),
      maxMs: roundNullable(latency.maxMs),
    };
  }
}

class OperationStats {
  readonly total = new Outcomes();
  readonly bucket = new Outcomes();
  readonly #series: OperationRecord['series'];

  constructor(buckets: Buckets) {
    this.#series = { ...recordOf(COUNTS, () => buckets.zeros()), ...recordOf(LATENCIES, () => buckets.gaps()) };
  }

  closeBucket(index: number): void {
    if (this.bucket.requests === 0) return;
    const latencies = this.bucket.latencies();
    for (const name of COUNTS) this.#series[name][index] = this.bucket[name];
    for (const name of LATENCIES) this.#series[name][index] = latencies[name];
    this.bucket.clear();
  }

  toRecord(op: string): OperationRecord {
    return { op, ...this.total.counts(), latency: latencyRecord(this.total.latency), series: this.#series };
  }
}

/** Steps of a latency curve on a nines axis: tenths, then seven steps a nine, to five nines. */
const QUANTILES: readonly number[] = [
  ...[0, 10, 20, 30, 40, 50, 60, 70, 80].map((percent) => percent / 100),
  ...[1, 10, 100, 1_000].flatMap((nines) =>
    [90, 92, 94, 95, 96, 97, 98].map((of100) => (nines * 100 - (100 - of100)) / (nines * 100)),
  ),
  0.99999,
];

/** Latencies as a record holds them. */
export function latencyRecord(histogram: Histogram): OperationRecord['latency'] {
  const { count } = histogram;
  const { subBucketBits, unitMs, index, count: counts } = histogram.toSparse();
  const reachable = QUANTILES.filter((quantile) => count * (1 - quantile) >= 0.999_999);
  return {
    count,
    meanMs: roundNullable(histogram.meanMs),
    maxMs: roundNullable(histogram.maxMs),
    percentiles: reachable.flatMap((quantile): [number, number][] => {
      const latencyMs = histogram.quantileMs(quantile);
      return latencyMs === null ? [] : [[quantile, roundValue(latencyMs)]];
    }),
    histogram: { subBucketBits, unitMs, index: [...index], count: [...counts] },
  };
}

/** Grids that logs write their times in, in ms, the coarsest first. */
const GRIDS_MS = [1_000, 100, 10, 1];

/** Response times of a recorded log, in the record's form, to compare with the simulated ones. */
export function loggedTimes(
  answers: readonly { readonly op: string; readonly tookMs: readonly number[] }[],
): Pick<LoggedTimes, 'gridMs' | 'operations'> {
  const gridMs = GRIDS_MS.find((grid) => answers.every(({ tookMs }) => tookMs.every((ms) => ms % grid === 0)));
  const operations = answers.map(({ op, tookMs }) => {
    const histogram = new Histogram();
    for (const ms of tookMs) histogram.record(ms);
    return { op, latency: latencyRecord(histogram) };
  });
  return { gridMs: gridMs ?? 0, operations };
}
