import { murmur3 } from '../../algorithms/hashes/hash.ts';
import { TopK } from '../../record/cluster/top-k.ts';
import type { KeyHistory } from './key-history.ts';
import { KeyWatch, type WatchListener } from './key-watch.ts';
import type { KeyState } from './store-model.ts';

export interface KeyChoice {
  /** Number of keys that are sampled evenly by their hash. If there are fewer, all are watched. */
  readonly sampled: number;
  /** Number of further keys that are watched because they are hot. */
  readonly hottest: number;
}

/** Independent of the hash that determines partitions. */
const SAMPLE_SEED = 0x5a3b1e;
const ALL_HASHES = 4_294_967_296;
/** A key is hot if it gets this share of the operations on unwatched keys, counted as at least {@link MIN_COUNT}. */
const HOT_SHARE = 0.01;
const MIN_COUNT = 500;
/** Enough to find every key with twice {@link HOT_SHARE}. */
const COUNTERS = 128;

/**
 * The keys whose histories are judged: an even sample from their first operation on, by adaptive sampling (Wegman 1984;
 * Flajolet, "On adaptive sampling", 1990), and the hottest from when they are recognised.
 */
export class WatchedKeys {
  readonly #choice: KeyChoice;
  readonly #listener: WatchListener;
  readonly #sample = new Map<string, KeyWatch>();
  readonly #hot = new Map<string, KeyWatch>();
  /** Counts operations on keys without a history. */
  readonly #counts = new TopK(COUNTERS);
  /** Operations on unwatched keys. */
  #unwatched = 0;
  /** Keys with a hash below it are in the sample. */
  #below = ALL_HASHES;

  constructor(choice: KeyChoice, listener: WatchListener) {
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
   * Counts an operation on a key. Returns its watch if the key is followed; `history` caches that, which saves a lookup
   * per operation.
   */
  of(key: string, nowMs: number, history?: KeyHistory): KeyWatch | undefined {
    if (history === undefined) {
      return this.#sample.get(key) ?? this.#hot.get(key) ?? this.#sampled(key) ?? this.#heated(key, nowMs);
    }
    const { watch } = history;
    if (watch !== undefined && !watch.dropped) return watch;
    if (history.unsampled) {
      history.watch = this.#heated(key, nowMs, history);
    } else {
      history.watch = this.#sample.get(key) ?? this.#hot.get(key) ?? this.#sampled(key);
      history.unsampled = history.watch === undefined;
    }
    return history.watch;
  }

  /** A key holds this before any operation. */
  preload(key: string, start: KeyState): void {
    if (!this.#sample.has(key)) this.#sampled(key, start);
  }

  *all(): Generator<KeyWatch> {
    yield* this.#sample.values();
    yield* this.#hot.values();
  }

  #sampled(key: string, start?: KeyState): KeyWatch | undefined {
    if (murmur3(key, SAMPLE_SEED) >= this.#below) return undefined;
    const watch = new KeyWatch(key, this.#listener, undefined, start);
    this.#sample.set(key, watch);
    while (this.#sample.size > this.#choice.sampled) this.#halve();
    return this.#sample.get(key);
  }

  #heated(key: string, nowMs: number, history?: KeyHistory): KeyWatch | undefined {
    if (this.#hot.size >= this.#choice.hottest) return undefined;
    this.#unwatched += 1;
    if (history === undefined) this.#counts.add(key);
    const operations = history === undefined ? this.#counts.minWeightOf(key) : ++history.unsampledOperations;
    if (operations < HOT_SHARE * Math.max(MIN_COUNT, this.#unwatched)) return undefined;
    const watch = new KeyWatch(key, this.#listener, undefined, { kind: 'anything', generation: 0 }, nowMs);
    this.#hot.set(key, watch);
    return watch;
  }

  #halve(): void {
    this.#below = Math.floor(this.#below / 2);
    for (const [key, watch] of this.#sample) {
      if (murmur3(key, SAMPLE_SEED) < this.#below) continue;
      this.#sample.delete(key);
      watch.dropped = true;
    }
  }
}
