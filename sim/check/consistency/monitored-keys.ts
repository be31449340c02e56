import { murmur3 } from '../../algorithms/hashes/hash.ts';
import { TopK } from '../../record/cluster/top-k.ts';
import type { ObservedKeyHistory } from './key-history.ts';
import { LinearizabilityMonitor, type MonitorListener } from './linearizability-monitor.ts';
import type { KeyState } from './store-model.ts';

export interface KeySampleSizes {
  /** Maximum number of keys that are sampled uniformly by hash. If the run has fewer keys, all are monitored. */
  readonly sampled: number;
  /** Maximum number of further keys that are monitored because they are hot. */
  readonly hottest: number;
}

/** The seed makes the sample independent of the hash that assigns keys to partitions. */
const SAMPLE_SEED = 0x5a3b1e;
const ALL_HASHES = 4_294_967_296;
/**
 * A key is hot once it has this share of all operations on unmonitored keys. That total counts as at least
 * {@link MIN_COUNT}.
 */
const HOT_SHARE = 0.01;
const MIN_COUNT = 500;
/** The size of the top-k sketch, which suffices to find every key with twice {@link HOT_SHARE} of the operations. */
const COUNTERS = 128;

/**
 * Selects the keys that are checked for linearizability. A uniform sample is monitored from its first operation on, by
 * adaptive sampling (Wegman 1984; Flajolet, "On adaptive sampling", 1990). Hot keys are added once they are detected.
 */
export class MonitoredKeys {
  readonly #choice: KeySampleSizes;
  readonly #listener: MonitorListener;
  readonly #sample = new Map<string, LinearizabilityMonitor>();
  readonly #hot = new Map<string, LinearizabilityMonitor>();
  /** Counts operations on keys without an `ObservedKeyHistory` to hold a counter, to detect hot keys among them. */
  readonly #counts = new TopK(COUNTERS);
  /** The number of operations on keys that are not monitored. */
  #unmonitored = 0;
  /** A key is in the sample if its hash is below this threshold. */
  #below = ALL_HASHES;

  constructor(choice: KeySampleSizes, listener: MonitorListener) {
    for (const [name, count] of Object.entries(choice)) {
      if (!(Number.isInteger(count) && count >= 0)) {
        throw new RangeError(`linearizability: ${name} is ${count}; a whole number, 0 or more, is accepted`);
      }
    }
    this.#choice = choice;
    this.#listener = listener;
  }

  get size(): number {
    return this.#sample.size + this.#hot.size;
  }

  /**
   * Counts an operation on a key, and returns the key's monitor if it has one. The monitor is cached in `history`,
   * which saves a lookup per operation.
   */
  of(key: string, nowMs: number, history?: ObservedKeyHistory): LinearizabilityMonitor | undefined {
    if (history === undefined) {
      return this.#sample.get(key) ?? this.#hot.get(key) ?? this.#sampled(key) ?? this.#heated(key, nowMs);
    }
    const { monitor } = history;
    if (monitor !== undefined && !monitor.dropped) return monitor;
    if (history.unsampled) {
      history.monitor = this.#heated(key, nowMs, history);
    } else {
      history.monitor = this.#sample.get(key) ?? this.#hot.get(key) ?? this.#sampled(key);
      history.unsampled = history.monitor === undefined;
    }
    return history.monitor;
  }

  /** Sets the state that a key has before the first operation. */
  preload(key: string, start: KeyState): void {
    if (!this.#sample.has(key)) this.#sampled(key, start);
  }

  *all(): Generator<LinearizabilityMonitor> {
    yield* this.#sample.values();
    yield* this.#hot.values();
  }

  #sampled(key: string, start?: KeyState): LinearizabilityMonitor | undefined {
    if (murmur3(key, SAMPLE_SEED) >= this.#below) return undefined;
    const monitor = new LinearizabilityMonitor(key, this.#listener, undefined, start);
    this.#sample.set(key, monitor);
    while (this.#sample.size > this.#choice.sampled) this.#halve();
    return this.#sample.get(key);
  }

  #heated(key: string, nowMs: number, history?: ObservedKeyHistory): LinearizabilityMonitor | undefined {
    if (this.#hot.size >= this.#choice.hottest) return undefined;
    this.#unmonitored += 1;
    if (history === undefined) this.#counts.add(key);
    const operations = history === undefined ? this.#counts.minWeightOf(key) : ++history.unsampledOperations;
    if (operations < HOT_SHARE * Math.max(MIN_COUNT, this.#unmonitored)) return undefined;
    const monitor = new LinearizabilityMonitor(
      key,
      this.#listener,
      undefined,
      { kind: 'anything', generation: 0 },
      nowMs,
    );
    this.#hot.set(key, monitor);
    return monitor;
  }

  #halve(): void {
    this.#below = Math.floor(this.#below / 2);
    for (const [key, monitor] of this.#sample) {
      if (murmur3(key, SAMPLE_SEED) < this.#below) continue;
      this.#sample.delete(key);
      monitor.dropped = true;
    }
  }
}
