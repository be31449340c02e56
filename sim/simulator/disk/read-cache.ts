import type { DiskSpec } from '../spec.ts';
import type { DiskContent } from './disk-content.ts';
import { Lru } from './lru.ts';
import type { SimulatedFile } from './simulated-file.ts';

/** Ranges of a large record are cached in chunks of this size. */
const CHUNK_BYTES = 64 * 1024;

/** The part of a file that one operation reads or appends: the arguments of `Disk.read`. */
export interface Extent {
  readonly file: string;
  readonly offset: number;
  readonly lengthBytes: number;
  readonly chargedBytes: number;
  readonly chargedFromBytes?: number | undefined;
  /** The size of the client's request, if the operation is part of one; see `DiskHandler`. */
  readonly requestBytes?: number | undefined;
}

interface Part {
  readonly key: string;
  readonly bytes: number;
}

/**
 * The memory in front of a disk, like a page cache: it holds the records that were last read or appended, at their
 * declared size. It decides only how long a read takes. The bytes always come from the file, so it can neither serve
 * an old version nor hide damage.
 */
export class ReadCache {
  readonly lru: Lru;
  /**
   * Set where the disk holds only the objects that a log asks for, so that the store's own work would fetch just what
   * is about to be read. A scrub then passes the cache by, and copies only push other records out.
   */
  isUnderLog = false;
  /** Counts the restarts of a replayed log. A read from an earlier pass must not cache its block for the next pass. */
  pass = 0;
  /** The time of the first entry since the cache was last lost; undefined while it has had none. */
  fillingSinceMs: number | undefined;
  /** Counts clients' reads, and the misses that a cache with a longer warm-up might have served. */
  readonly reads = { all: 0, missedUnfilled: 0 };
  readonly #maxRequestBytes: number;
  readonly #content: DiskContent;
  readonly #clock: { readonly nowMs: number };
  /** Numbers the files, so that a file recreated under the same name gets new cache keys. */
  readonly #fileNumbers = new WeakMap<SimulatedFile, number>();
  #fileCount = 0;
  /** `lru.evictedBytes` at the last {@link startWarming}; undefined if the cache was lost since. */
  #evictedBeforeWarming: number | undefined;

  constructor(spec: DiskSpec, content: DiskContent, clock: { readonly nowMs: number }) {
    const { cacheBytes = 0, cachePolicy, cacheMaxObjectBytes = cacheBytes } = spec;
    this.lru = new Lru(cacheBytes, cachePolicy);
    this.#maxRequestBytes = Math.min(cacheBytes, cacheMaxObjectBytes);
    this.#content = content;
    this.#clock = clock;
  }

  /** Whether a request or a record of this size enters the cache. */
  takes(bytes: number): boolean {
    return bytes <= this.#maxRequestBytes;
  }

  /** Whether the cache holds the whole extent, which then counts as used. Only a client's read protects a record. */
  serves(extent: Extent): boolean {
    if (!this.takes(extent.requestBytes ?? 0)) return false;
    if (extent.chargedFromBytes !== undefined && this.#useAll(this.#records(extent), extent)) return true;
    return this.#useAll(this.#parts(extent), extent);
  }

  /** The keys that a read of the extent from the disk would add. */
  missingKeys(extent: Extent): string[] {
    const parts = this.#admitted(extent);
    if (!this.#keeps(extent) || sizeOf(parts) > this.lru.capacityBytes) return [];
    return parts.filter(({ key, bytes }) => !this.lru.has(key, bytes)).map(({ key }) => key);
  }

  /** Adds an extent that was read from the disk or appended. */
  admit(extent: Extent): void {
    this.fillingSinceMs ??= this.#clock.nowMs;
    for (const { key, bytes } of this.#admitted(extent))
      this.lru.add(this.#keeps(extent) || this.lru.has(key, bytes) ? key : undefined, bytes);
  }

  /** Acts as if the record had been appended anew, without changing the file. */
  supersede(extent: Extent): void {
    for (const { key, bytes } of this.#admitted(extent)) this.lru.supersede(key, bytes);
  }

  /** Counts a read in {@link reads}, if it is a client's. */
  count({ requestBytes }: Extent, isHit: boolean): void {
    if (requestBytes === undefined) return;
    this.reads.all++;
    const isUnfilled = this.#evictedBeforeWarming === this.lru.evictedBytes;
    if (!isHit && isUnfilled && this.takes(requestBytes)) this.reads.missedUnfilled++;
  }

  /** Empties a cache that would be full in reality. It counts as unfilled until it first drops an entry. */
  startWarming(): void {
    this.lru.clear();
    this.#evictedBeforeWarming = this.lru.evictedBytes;
  }

  /** Empties the cache after the loss of its process, machine or disk. */
  lose(): void {
    this.lru.clear();
    this.fillingSinceMs = undefined;
    this.#evictedBeforeWarming = undefined;
  }

  /** Frees the records of a file that is about to be removed. */
  forget(file: string): void {
    const lengthBytes = this.#content.file(file)?.lengthBytes ?? 0;
    for (const { key } of this.#records({ file, offset: 0, lengthBytes })) this.lru.delete(key);
  }

  #useAll(parts: readonly Part[], { requestBytes }: Extent): boolean {
    if (parts.length === 0 || !parts.every(({ key, bytes }) => this.lru.has(key, bytes))) return false;
    for (const { key, bytes } of parts) {
      if (requestBytes === undefined) this.lru.add(key, bytes);
      else this.lru.use(key);
    }
    return true;
  }

  #keeps({ requestBytes }: Extent): boolean {
    return !this.isUnderLog || requestBytes !== undefined;
  }

  #admitted(extent: Extent): readonly Part[] {
    return this.#parts(extent).filter(({ bytes }) => this.takes(extent.requestBytes ?? bytes));
  }

  /**
   * Splits an extent into cache entries. There are none for a read that is not charged for the records that it covers,
   * such as a scan of their headers.
   */
  #parts(extent: Extent): readonly Part[] {
    const { chargedBytes, chargedFromBytes } = extent;
    const records = this.#records(extent);
    if (chargedFromBytes === undefined) return sizeOf(records) === chargedBytes ? records : [];
    const first = Math.floor(chargedFromBytes / CHUNK_BYTES);
    const length = Math.max(1, Math.round(chargedBytes / CHUNK_BYTES));
    return records.flatMap(({ key }) =>
      Array.from({ length }, (_, i) => ({ key: `${key}:${first + i}`, bytes: CHUNK_BYTES })),
    );
  }

  #records({ file: name, offset, lengthBytes }: Pick<Extent, 'file' | 'offset' | 'lengthBytes'>): Part[] {
    const file = this.#content.file(name);
    if (file === undefined) return [];
    let number = this.#fileNumbers.get(file);
    if (number === undefined) {
      number = this.#fileCount++;
      this.#fileNumbers.set(file, number);
    }
    return file
      .recordsIn(offset, lengthBytes)
      .map((record) => ({ key: `${number}:${record.offset}`, bytes: record.chargedBytes }));
  }
}

function sizeOf(parts: readonly Part[]): number {
  return parts.reduce((sum, { bytes }) => sum + bytes, 0);
}
