import type { DiskHandler, DiskResult } from '../../host.ts';
import type { DiskOperation } from './disk-operation.ts';
import type { Extent, ReadCache } from './read-cache.ts';

/** The ways to serve a read after its lookup in the cache. */
interface ReadRoutes {
  fromMemory(operation: DiskOperation): void;
  fromDisk(operation: DiskOperation, chargedBytes: number): void;
  /** Holds the read until another read of the same block has ended. */
  wait(operation: DiskOperation): void;
}

interface CachedRead {
  readonly extent: Extent;
  readonly operation: DiskOperation;
  /** The value of the cache's `pass` when the read arrived. */
  readonly pass: number;
  /** Set while the read is at the disk: the cache keys that it will fill, and the reads that wait for them. */
  fetch?: { readonly keys: readonly string[]; readonly waiting: CachedRead[] };
}

/**
 * Takes reads through a cache. A miss waits for a read of the same block that is under way, as on a locked page of a
 * page cache, and then looks again: if that read has failed, it goes to the disk itself.
 */
export class CachedReads {
  readonly #cache: ReadCache;
  readonly #routes: ReadRoutes;
  readonly #coalescesMisses: boolean;
  /** For each cache key that is being read from the disk, the reads that wait for it. */
  readonly #underWay = new Map<string, CachedRead[]>();

  constructor(cache: ReadCache, routes: ReadRoutes, coalescesMisses: boolean) {
    this.#cache = cache;
    this.#routes = routes;
    this.#coalescesMisses = coalescesMisses;
  }

  /** @param operationFor - Creates the read's operation, which reports to the given handler. */
  read(extent: Extent, handler: DiskHandler, operationFor: (handler: DiskHandler) => DiskOperation): void {
    const onDisk = (tag: number, result: DiskResult) => {
      this.#endFetch(read, result);
      handler.onDisk(tag, result);
    };
    const read: CachedRead = { extent, operation: operationFor({ onDisk }), pass: this.#cache.pass };
    this.#lookUp(read);
  }

  /** Forgets the reads in progress, which a crash ends without a result. */
  crash(): void {
    this.#underWay.clear();
  }

  #lookUp(read: CachedRead): void {
    const { extent, operation, pass } = read;
    if (this.#cache.serves(extent)) return this.#hit(read);
    const keys = this.#coalescesMisses ? this.#cache.missingKeys(extent).map((key) => `${pass} ${key}`) : [];
    const queue = keys.map((key) => this.#underWay.get(key)).find((waiting) => waiting !== undefined);
    if (queue !== undefined) {
      queue.push(read);
      this.#routes.wait(operation);
      return;
    }
    this.#cache.count(extent, false);
    read.fetch = { keys, waiting: [] };
    for (const key of keys) this.#underWay.set(key, read.fetch.waiting);
    this.#routes.fromDisk(operation, extent.chargedBytes);
  }

  #hit({ extent, operation }: CachedRead): void {
    this.#cache.count(extent, true);
    this.#routes.fromMemory(operation);
  }

  #endFetch({ extent, pass, fetch }: CachedRead, result: DiskResult): void {
    if (fetch === undefined) return;
    const isOfEarlierPass = pass < this.#cache.pass;
    if (result.ok && !isOfEarlierPass) this.#cache.admit(extent);
    for (const key of fetch.keys) this.#underWay.delete(key);
    for (const read of fetch.waiting) {
      if (result.ok && isOfEarlierPass) this.#hit(read);
      else this.#lookUp(read);
    }
  }
}
