import { recordOf } from '../base/collections.ts';
import type { StoreEvent } from '../store/events.ts';
import type { TimeBuckets } from './buckets.ts';
import { Histogram } from './histogram.ts';
import { LatencyHistogramSeries } from './latency-track.ts';
import { roundNullable, roundValue } from './round.ts';
import type { LoggedLatencies, OperationStatsRecord } from './schema.ts';
import { WorstP99Tracker } from './worst-p99.ts';

/** The event with which a client reports a finished operation. */
export type OperationEndEvent = Extract<StoreEvent, { kind: 'operation' }>;

/** The fields of a finished operation that go into the statistics. */
export type EndedOperation = Pick<OperationEndEvent, 'op' | 'status' | 'latencyMs'> & { readonly error?: string };

const OPS = ['get', 'put', 'head', 'delete', 'list', 'copy'] as const;
const COUNTS = ['requests', 'failed', 'unknown'] as const;
const LATENCIES = ['p50Ms', 'p99Ms', 'maxMs'] as const;

/** Requests that neither got an answer nor timed out at their client. */
export interface UnansweredRequests {
  /** Requests that were lost because their client's process ended. */
  readonly clientEnded: number;
  /** Requests that were still waiting for an answer when the run ended. */
  readonly stillOpen: number;
  /** Unanswered requests by kind of operation, where the kind is known. The rest count only under 'all'. */
  readonly byOp: Readonly<Partial<Record<OperationEndEvent['op'], number>>>;
}

/**
 * Counts and latencies of client operations. The totals cover operations that started after warm-up. The series count
 * each operation in the bucket in which it ended, warm-up included. Only operations that ended `ok` have a latency,
 * because a fast error must not look like a fast answer.
 */
export class ClientOperationStats {
  readonly #all: OperationStats;
  readonly #byOp: Record<OperationEndEvent['op'], OperationStats>;
  /** Latencies of all kinds of operations together, by bucket. */
  readonly track: LatencyHistogramSeries;
  readonly worstP99 = new WorstP99Tracker();

  constructor(buckets: TimeBuckets) {
    this.track = new LatencyHistogramSeries(buckets);
    this.#all = new OperationStats(buckets);
    this.#byOp = recordOf(OPS, () => new OperationStats(buckets));
  }

  /**
   * Counts a finished operation: in the totals if it started after warm-up (`measured`), and in the series if it ended
   * before the last bucket did (`inAxis`).
   */
  record(event: EndedOperation, measured: boolean, inAxis: boolean): void {
    const stats = this.#byOp[event.op];
    if (measured) stats.total.record(event);
    if (measured && event.status === 'ok') this.worstP99.record(event.latencyMs);
    if (inAxis) stats.bucket.record(event);
  }

  /** Adds lost requests to the current bucket only. {@link addUnanswered} adds them to the totals when the run ends. */
  addUnknownToBucket(unknown: number): void {
    this.#all.bucket.unknown += unknown;
  }

  /** Adds unanswered requests to the totals, as operations of unknown outcome. */
  addUnanswered({ clientEnded, stillOpen, byOp }: UnansweredRequests): void {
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

  /** Returns the record of 'all' first, then a record for each kind of operation that occurred. Call it once. */
  finish(): OperationStatsRecord[] {
    for (const op of OPS) this.#all.total.merge(this.#byOp[op].total);
    return this.toRecords();
  }

  /** Returns the operations' records so far. Until {@link finish}, the totals of 'all' are incomplete. */
  toRecords(): OperationStatsRecord[] {
    const isUsed = ({ requests, series }: OperationStatsRecord) => requests > 0 || series.requests.some(Boolean);
    return [this.#all.toRecord('all'), ...OPS.map((op) => this.#byOp[op].toRecord(op)).filter(isUsed)];
  }
}

/** Outcomes of operations, and the latencies of those that ended `ok`. */
export class OperationOutcomeCounts {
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

  merge(other: OperationOutcomeCounts): void {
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
  readonly total = new OperationOutcomeCounts();
  readonly bucket = new OperationOutcomeCounts();
  readonly #series: OperationStatsRecord['series'];

  constructor(buckets: TimeBuckets) {
    this.#series = { ...recordOf(COUNTS, () => buckets.zeros()), ...recordOf(LATENCIES, () => buckets.gaps()) };
  }

  closeBucket(index: number): void {
    if (this.bucket.requests === 0) return;
    const latencies = this.bucket.latencies();
    for (const name of COUNTS) this.#series[name][index] = this.bucket[name];
    for (const name of LATENCIES) this.#series[name][index] = latencies[name];
    this.bucket.clear();
  }

  toRecord(op: string): OperationStatsRecord {
    return { op, ...this.total.counts(), latency: latencyRecord(this.total.latency), series: this.#series };
  }
}

/** The quantiles of the latency curve: every tenth up to 0.8, then seven steps for each further nine, up to 0.99999. */
const QUANTILES: readonly number[] = [
  ...[0, 10, 20, 30, 40, 50, 60, 70, 80].map((percent) => percent / 100),
  ...[1, 10, 100, 1_000].flatMap((nines) =>
    [90, 92, 94, 95, 96, 97, 98].map((of100) => (nines * 100 - (100 - of100)) / (nines * 100)),
  ),
  0.99999,
];

/** Converts a histogram to the form in which a record stores latencies. */
export function latencyRecord(histogram: Histogram): OperationStatsRecord['latency'] {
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

/** Resolutions in which logs commonly write response times, the coarsest first. */
const GRIDS_MS = [1_000, 100, 10, 1];

/** Response times of a recorded log, in the record's form, to compare with the simulated ones. */
export function summariseLoggedLatencies(
  answers: readonly { readonly op: string; readonly tookMs: readonly number[] }[],
): Pick<LoggedLatencies, 'gridMs' | 'operations'> {
  const gridMs = GRIDS_MS.find((grid) => answers.every(({ tookMs }) => tookMs.every((ms) => ms % grid === 0)));
  const operations = answers.map(({ op, tookMs }) => {
    const histogram = new Histogram();
    for (const ms of tookMs) histogram.record(ms);
    return { op, latency: latencyRecord(histogram) };
  });
  return { gridMs: gridMs ?? 0, operations };
}
