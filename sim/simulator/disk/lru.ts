interface Entry {
  /** Undefined if nothing can ask for it any more. It takes room until it is the oldest. */
  key: string | undefined;
  readonly bytes: number;
  older: Entry | undefined;
  newer: Entry | undefined;
}

/** The keys that a cache of so many bytes holds, if the least recently used go first. It keeps no values. */
export class Lru {
  readonly capacityBytes: number;
  usedBytes = 0;
  /** Starts at 0 and only grows. */
  evictedBytes = 0;
  readonly #entries = new Map<string, Entry>();
  #oldest: Entry | undefined;
  #newest: Entry | undefined;

  constructor(capacityBytes: number) {
    this.capacityBytes = capacityBytes;
  }

  /** Whether it holds at least so many bytes under the key, which then counts as used. */
  use(key: string, bytes = 0): boolean {
    const entry = this.#entries.get(key);
    if (entry === undefined || entry.bytes < bytes) return false;
    this.#unlink(entry);
    this.#link(entry);
    return true;
  }

  /** Without a key, the bytes only push others out. */
  add(key: string | undefined, bytes: number): void {
    const entry: Entry = { key, bytes, older: undefined, newer: undefined };
    if (key !== undefined) {
      this.delete(key);
      this.#entries.set(key, entry);
    }
    this.#link(entry);
    while (this.usedBytes > this.capacityBytes && this.#oldest !== undefined) {
      this.evictedBytes += this.#oldest.bytes;
      this.#drop(this.#oldest);
    }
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
    this.#oldest = undefined;
    this.#newest = undefined;
    this.usedBytes = 0;
  }

  #drop(entry: Entry): void {
    this.#unlink(entry);
    if (entry.key !== undefined) this.#entries.delete(entry.key);
  }

  #link(entry: Entry): void {
    entry.older = this.#newest;
    entry.newer = undefined;
    if (this.#newest === undefined) this.#oldest = entry;
    else this.#newest.newer = entry;
    this.#newest = entry;
    this.usedBytes += entry.bytes;
  }

  #unlink({ older, newer, bytes }: Entry): void {
    if (older === undefined) this.#oldest = newer;
    else older.newer = newer;
    if (newer === undefined) this.#newest = older;
    else newer.older = older;
    this.usedBytes -= bytes;
  }
}
