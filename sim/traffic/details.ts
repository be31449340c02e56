import type { RandomStream } from '../host.ts';
import type { KeySpace } from './keys.ts';
import type { RequestDetail, TrafficRequest } from './request.ts';
import type { RequestShape } from './shapes.ts';

const DELIMITER = '/';

/** Highest limit of a `listNext`: YCSB's `maxscanlength`. */
const MAX_SCAN_KEYS = 100;

/**
 * Draws the details of requests: byte range, target of a copy, condition. Has its own random stream, so that other draws
 * stay the same.
 */
export class Details {
  readonly #keys: KeySpace;
  readonly #prefix: string;
  readonly #stream: RandomStream;

  /** @param prefix - Common prefix of all keys, before their folders. */
  constructor(keys: KeySpace, prefix: string, stream: RandomStream) {
    this.#keys = keys;
    this.#prefix = prefix;
    this.#stream = stream;
  }

  /** Returns the request's detail. Replaces the key of a copy by a random one, and that of a list by the common prefix. */
  add(
    request: TrafficRequest,
    { op, ranged, condition, grouped, next, readFirst, multipart }: RequestShape,
  ): RequestDetail {
    if (ranged) return { range: this.#range(request.sizeBytes) };
    if (grouped) {
      request.key = this.#prefix;
      request.sizeBytes = 0;
      return { delimiter: DELIMITER };
    }
    if (next) {
      const after = request.key;
      request.key = this.#prefix;
      request.sizeBytes = 0;
      return { next: { after, limit: 1 + this.#below(MAX_SCAN_KEYS) } };
    }
    if (readFirst) return { readFirst };
    if (multipart) return { multipart };
    if (op !== 'copy') return { condition };
    const from = request.key;
    request.key = this.#keys.name(this.#below(this.#keys.count));
    return { from, condition };
  }

  /** A random range of at least one byte; undefined for an empty object. */
  #range(sizeBytes: number): RequestDetail['range'] {
    if (sizeBytes === 0) return undefined;
    const startBytes = this.#below(sizeBytes);
    return { startBytes, lengthBytes: 1 + this.#below(sizeBytes - startBytes) };
  }

  /** Object sizes may exceed the range of the stream's own `below`. */
  #below(bound: number): number {
    return Math.floor(this.#stream.next() * bound);
  }
}
