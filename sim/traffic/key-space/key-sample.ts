import { StreamSample } from '../../base/collections.ts';
import { byName } from '../../base/names.ts';
import { mix32, seedOf, toUnit } from '../hash.ts';
import type { Operation } from '../request.ts';

const MAX_REQUESTS = 65_536;
const MAX_KEYS = 16_384;
/** S3's limit on the length of a key. */
const MAX_KEY_LENGTH = 1_024;

export interface SampledRequest {
  readonly key: string;
  readonly atMs: number;
  readonly isWrite: boolean;
}

export interface SampledKey {
  readonly key: string;
  /** When the key was first written, as a rank from 0 to 1 among all written keys; NaN if it was never written. */
  readonly birth: number;
}

/** A sample of requests and a sample of distinct keys, both sorted by key. */
export interface SortedSample {
  readonly requests: readonly SampledRequest[];
  /** A uniform sample of the distinct keys, regardless of how many requests each has. */
  readonly keys: readonly SampledKey[];
  /** The share of all requests that `requests` holds. */
  readonly share: number;
}

/** Samples requests and their distinct keys, in bounded memory. Times may come in any order. */
export class KeySample {
  /** The number of requests for objects so far. */
  count = 0;
  readonly #requests = new StreamSample<SampledRequest>(MAX_REQUESTS);
  readonly #keys = new Map<string, { readonly key: string; writtenMs: number; order: number }>();
  #keyShare = 1;

  add(name: string, op: Operation, atMs: number): void {
    // The key of a list is a prefix, not an object.
    if (op === 'list') return;
    const key = name.slice(0, MAX_KEY_LENGTH);
    const isWrite = op === 'put';
    this.count++;
    if (this.#requests.takesNext()) this.#requests.add({ key: copyString(key), atMs, isWrite });
    this.addKey(key, isWrite ? atMs : Infinity);
  }

  /** Offers a key to the sample of keys. Stored keys that get no request may be added this way too. */
  addKey(key: string, writtenMs = Infinity): void {
    if (samplingHash(key) >= this.#keyShare) return;
    const known = this.#keys.get(key);
    if (known !== undefined && known.writtenMs <= writtenMs) return;
    const kept = known?.key ?? copyString(key);
    this.#keys.set(kept, { key: kept, writtenMs, order: this.count });
    if (this.#keys.size <= MAX_KEYS) return;
    this.#keyShare /= 2;
    for (const each of this.#keys.keys()) if (samplingHash(each) >= this.#keyShare) this.#keys.delete(each);
  }

  sorted(): SortedSample {
    const written = [...this.#keys.values()]
      .filter(({ writtenMs }) => writtenMs < Infinity)
      .sort((a, b) => a.writtenMs - b.writtenMs || a.order - b.order);
    const births = new Map(written.map(({ key }, i) => [key, i / written.length]));
    return {
      requests: this.#requests.items.toSorted((a, b) => byName(a.key, b.key)),
      keys: [...this.#keys.keys()].sort().map((key) => ({ key, birth: births.get(key) ?? Number.NaN })),
      share: this.#requests.share,
    };
  }
}

function samplingHash(key: string): number {
  return toUnit(mix32(seedOf(key)));
}

/** Copies a string, since a substring of a line would keep the whole chunk of its file in memory. */
function copyString(key: string): string {
  return ` ${key}`.slice(1);
}
