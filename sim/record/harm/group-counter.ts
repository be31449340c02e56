import type { TimeBuckets } from '../buckets.ts';
import type { EndedOperation } from '../operations.ts';
import { binOf, emptyBins, packBins, type RequestGroup, type RequestTally } from '../schema.ts';

/** The placeholder for the latency bin of a request that did not succeed. */
const LOST = -1;

interface Run {
  readonly warmupMs: number;
  readonly disturbedAtMs: number | null;
}

/** Counts the requests of one load and operation, by the time at which they were sent. */
export class RequestsBySendTime {
  readonly #buckets: TimeBuckets;
  readonly #warmupMs: number;
  readonly #disturbedAtMs: number;
  readonly #slowAboveMs: number;
  readonly #before = new Tally();
  readonly #after = new Tally();
  readonly #byBucket: (Tally | undefined)[];

  constructor(run: Run, buckets: TimeBuckets, slowAboveMs = Number.POSITIVE_INFINITY) {
    this.#buckets = buckets;
    this.#warmupMs = run.warmupMs;
    this.#disturbedAtMs = run.disturbedAtMs ?? Number.POSITIVE_INFINITY;
    this.#slowAboveMs = slowAboveMs;
    this.#byBucket = Array.from({ length: buckets.count }, () => undefined);
  }

  /** The requests after warm-up that were lost or slow. */
  get harmed(): number {
    return this.#before.harmed + this.#after.harmed;
  }

  record({ status, latencyMs }: EndedOperation, nowMs: number): void {
    const sentMs = nowMs - latencyMs;
    const bin = status === 'ok' ? binOf(latencyMs) : LOST;
    const isSlow = status === 'ok' && latencyMs > this.#slowAboveMs;
    const bucket = this.#buckets.at(sentMs);
    const tally = this.#byBucket[bucket] ?? new Tally();
    this.#byBucket[bucket] = tally;
    tally.add(bin, isSlow);
    // A request that was in flight when the first disturbance began may have been affected, so it counts as "after".
    if (sentMs >= this.#warmupMs) (nowMs < this.#disturbedAtMs ? this.#before : this.#after).add(bin, isSlow);
  }

  toRecord(): Omit<RequestGroup, 'load' | 'op'> {
    const tallies = this.#byBucket.map((tally) => tally?.toRecord());
    return {
      ...(Number.isFinite(this.#slowAboveMs) && { slowAboveMs: this.#slowAboveMs }),
      before: this.#before.toRecord(),
      after: this.#after.toRecord(),
      series: {
        lost: tallies.map((tally) => tally?.lost ?? 0),
        slow: tallies.map((tally) => tally?.slow ?? 0),
        latencies: tallies.map((tally) => tally?.latencies ?? []),
      },
    };
  }
}

class Tally {
  readonly #bins = emptyBins();
  #lost = 0;
  #slow = 0;

  get harmed(): number {
    return this.#lost + this.#slow;
  }

  add(bin: number, isSlow: boolean): void {
    if (bin === LOST) this.#lost++;
    else this.#bins[bin] = (this.#bins[bin] ?? 0) + 1;
    if (isSlow) this.#slow++;
  }

  toRecord(): RequestTally {
    return { lost: this.#lost, slow: this.#slow, latencies: packBins(this.#bins) };
  }
}
