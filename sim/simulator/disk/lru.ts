import type { CachePolicy } from '../spec.ts';

/** The share of a cache that is kept for keys that were used again. Segmented LRU has Caffeine's share. */
const PROTECTED_SHARE: Record<CachePolicy, number> = { lru: 0, 'segmented-lru': 0.8 };

interface Entry {
  /** The key is undefined if the entry can no longer be looked up. It still takes room until it is evicted. */
  key: string | undefined;
  readonly bytes: number;
  segment: Segment;
  older: Entry | undefined;
  newer: Entry | undefined;
}

/**
 * The keys that a cache of so many bytes holds, if the least recently used go first. It keeps no values.
 *
 * Under segmented LRU a new key is on probation, and protected once it is used again. Keys leave only from probation,
 * so a scan does not push out the protected ones. Source: Karedla, Love and Wherry, "Caching strategies to improve
 * disk system performance" (IEEE Computer 27(3), 1994).
 */
export class Lru {
  readonly capacityBytes: number;
  /** The total size of all entries evicted so far. */
  evictedBytes = 0;
  readonly #maxProtectedBytes: number;
  readonly #entries = new Map<string, Entry>();
  #probation = new Segment();
  #protected = new Segment();

  constructor(capacityBytes: number, policy: CachePolicy = 'lru') {
    this.capacityBytes = capacityBytes;
    this.#maxProtectedBytes = PROTECTED_SHARE[policy] * capacityBytes;
  }

  get usedBytes(): number {
    return this.#probation.bytes + this.#protected.bytes;
  }

  /** Whether the cache holds at least `bytes` under the key. */
  has(key: string, bytes: number): boolean {
    return (this.#entries.get(key)?.bytes ?? -1) >= bytes;
  }

  /** Whether the cache holds the key, which then counts as used again. */
  use(key: string): boolean {
    const entry = this.#entries.get(key);
    if (entry === undefined) return false;
    move(
      entry,
      this.#maxProtectedBytes > 0 && entry.bytes <= this.#maxProtectedBytes ? this.#protected : entry.segment,
    );
    while (this.#protected.bytes > this.#maxProtectedBytes && this.#protected.oldest !== undefined)
      move(this.#protected.oldest, this.#probation);
    return true;
  }

  /**
   * Adds an entry, or makes an existing one the newest of its segment. An entry larger than the cache is not added.
   * Without a key, the bytes only evict other entries.
   */
  add(key: string | undefined, bytes: number): void {
    const held = key === undefined ? undefined : this.#entries.get(key);
    if (held !== undefined && held.bytes >= bytes) return move(held, held.segment);
    if (bytes > this.capacityBytes) return;
    if (held !== undefined) this.#drop(held);
    this.#makeRoom(bytes);
    const entry: Entry = { key, bytes, segment: this.#probation, older: undefined, newer: undefined };
    if (key !== undefined) this.#entries.set(key, entry);
    this.#probation.link(entry);
  }

  /** Like {@link add}, but the old version keeps its room, as it does where a log writes the new one elsewhere. */
  supersede(key: string, bytes: number): void {
    const old = this.#entries.get(key);
    if (old !== undefined) old.key = undefined;
    this.#entries.delete(key);
    this.add(key, bytes);
  }

  delete(key: string): void {
    const entry = this.#entries.get(key);
    if (entry !== undefined) this.#drop(entry);
  }

  clear(): void {
    this.#entries.clear();
    this.#probation = new Segment();
    this.#protected = new Segment();
  }

  /** Evicts entries until `bytes` fit. Protected entries go only when none is left on probation. */
  #makeRoom(bytes: number): void {
    while (this.usedBytes + bytes > this.capacityBytes) {
      const oldest = this.#probation.oldest ?? this.#protected.oldest;
      if (oldest === undefined) return;
      this.evictedBytes += oldest.bytes;
      this.#drop(oldest);
    }
  }

  #drop(entry: Entry): void {
    entry.segment.unlink(entry);
    if (entry.key !== undefined) this.#entries.delete(entry.key);
  }
}

/** Makes an entry the newest of a segment. */
function move(entry: Entry, to: Segment): void {
  entry.segment.unlink(entry);
  to.link(entry);
}

/** Entries in the order of their last use. */
class Segment {
  bytes = 0;
  oldest: Entry | undefined;
  #newest: Entry | undefined;

  link(entry: Entry): void {
    entry.segment = this;
    entry.older = this.#newest;
    entry.newer = undefined;
    if (this.#newest === undefined) this.oldest = entry;
    else this.#newest.newer = entry;
    this.#newest = entry;
    this.bytes += entry.bytes;
  }

  unlink({ older, newer, bytes }: Entry): void {
    if (older === undefined) this.oldest = newer;
    else older.newer = newer;
    if (newer === undefined) this.#newest = older;
    else newer.older = older;
    this.bytes -= bytes;
  }
}
