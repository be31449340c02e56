import { mixPair } from '../hash.ts';
import { MAX_KEY_BYTES } from '../limits.ts';
import type { StoredObject } from '../request.ts';
import { TrafficError } from '../traffic-error.ts';
import { Permutation } from './permutation.ts';
import type { SizeModel } from './sizes.ts';

/** Names and sizes of this many of the hottest ranks are cached; the others are computed at each use. */
const MAX_CACHED_RANKS = 1 << 20;

/**
 * How keys are named. `sequential` names are `<prefix><ten digits>`, numbered by rank. `shuffled` uses the same names
 * in an order that the seed picks.
 */
export type KeyNaming = 'scattered' | 'sequential' | 'shuffled';

/**
 * The objects of generated traffic, by rank of popularity (0 is the hottest).
 *
 * A scattered key is `<prefix><two hex digits>/<number>`: 256 folders, so that a list has something to list. The
 * set of keys is the same for every seed; the seed decides which of them are hot and how large each is. Ranks from
 * `count` on are keys that the traffic adds.
 */
export class KeySpace {
  readonly count: number;
  readonly #prefix: string;
  readonly #naming: KeyNaming;
  readonly #sizes: SizeModel;
  readonly #sizeSeed: number;
  readonly #order: Permutation;
  readonly #names: string[] = [];
  readonly #cachedSizes: Float64Array;

  constructor(count: number, prefix: string, sizes: SizeModel, seed: number, naming: KeyNaming = 'scattered') {
    this.count = count;
    this.#prefix = prefix;
    this.#naming = naming;
    const keyBytes = new TextEncoder().encode(this.#formatKey(count - 1)).length;
    if (keyBytes > MAX_KEY_BYTES)
      throw new TrafficError(`found keys of ${keyBytes} bytes; accepted: up to ${MAX_KEY_BYTES}`, {
        path: 'traffic.keys.prefix',
      });
    this.#sizes = sizes;
    this.#sizeSeed = mixPair(seed, 1);
    this.#order = new Permutation(count, mixPair(seed, 2));
    const kept = Math.min(count, MAX_CACHED_RANKS);
    this.#names = new Array<string>(kept).fill('');
    this.#cachedSizes = new Float64Array(kept).fill(-1);
  }

  name(rank: number): string {
    const known = this.#names[rank];
    if (known) return known;
    const name = this.#formatKey(this.#idOf(rank));
    if (rank < this.#names.length) this.#names[rank] = name;
    return name;
  }

  /** Size of the object of a rank, in bytes: a function of its key and the seed alone, the same at every put. */
  sizeBytes(rank: number): number {
    const known = this.#cachedSizes[rank] ?? -1;
    if (known >= 0) return known;
    const sizeBytes = this.#sizes.sizeBytes(mixPair(this.#sizeSeed, this.#idOf(rank)), rank);
    if (rank < this.#cachedSizes.length) this.#cachedSizes[rank] = sizeBytes;
    return sizeBytes;
  }

  *[Symbol.iterator](): IterableIterator<StoredObject> {
    for (let rank = 0; rank < this.count; rank++) yield { key: this.name(rank), sizeBytes: this.sizeBytes(rank) };
  }

  /** The `leading` hottest objects and those with these keys, by rank. New and foreign keys are skipped. */
  *select(keys: ReadonlySet<string>, leading: number): IterableIterator<StoredObject> {
    const hottest = Array.from({ length: Math.min(leading, this.count) }, (_, rank) => rank);
    const named = [...keys].flatMap((key) => this.#rankOf(key) ?? []).sort((a, b) => a - b);
    for (const rank of new Set([...hottest, ...named])) yield { key: this.name(rank), sizeBytes: this.sizeBytes(rank) };
  }

  #rankOf(key: string): number | undefined {
    const id = Number(/\d+$/.exec(key.slice(this.#prefix.length))?.[0]);
    if (!(id < this.count) || this.#formatKey(id) !== key) return undefined;
    return this.#naming === 'sequential' ? id : this.#order.indexOf(id);
  }

  #idOf(rank: number): number {
    return rank < this.count && this.#naming !== 'sequential' ? this.#order.at(rank) : rank;
  }

  #formatKey(id: number): string {
    if (this.#naming !== 'scattered') return [this.#prefix, String(id).padStart(10, '0')].join('');
    const folder = (id & 255).toString(16).padStart(2, '0');
    // A template literal would make a rope string, which V8 must traverse at every later use of the key.
    return [this.#prefix, folder, '/', id].join('');
  }
}

/** Other clients read a new key only after this time, since its put may not have finished sooner. */
const VISIBLE_AFTER_MS = 1_000;

/** The keys that the traffic itself adds, numbered after those that exist at the start. */
export class NewKeys {
  #count: number;
  /** The number of keys at the time `#countedMs`. */
  #counted: number;
  #countedMs = 0;
  #known: number;

  /** @param count - Number of keys that exist at the start. */
  constructor(count: number) {
    this.#count = count;
    this.#counted = count;
    this.#known = count;
  }

  /** Returns the number of a new key. */
  add(): number {
    return this.#count++;
  }

  /** The newest key that other clients know of. Times must not decrease from call to call. */
  newest(atMs: number): number {
    if (atMs >= this.#countedMs + VISIBLE_AFTER_MS) {
      this.#known = this.#counted;
      this.#counted = this.#count;
      this.#countedMs = atMs;
    }
    return this.#known - 1;
  }
}

/** The folder of a key: the prefix that a `list` of it lists. */
export function folderOf(key: string): string {
  return key.slice(0, key.lastIndexOf('/') + 1);
}
