import { type Entry, entryBytes, type Snapshot } from './entry.ts';

/** The log after a start: the position of the snapshot, and the entries after it. */
export interface LogStart {
  readonly index: number;
  readonly term: number;
  readonly commit: number;
  readonly entries: readonly Entry[];
}

/**
 * The log in memory. Invariants: base (a snapshot holds everything up to it) ≤ applied ≤ committed ≤ last, and stable
 * (durable here) ≤ last, which falls back when a leader replaces entries.
 */
export class EntryLog {
  #entries: Entry[];
  #baseIndex: number;
  #baseTerm: number;
  #applied: number;
  #committed: number;
  #stable: number;
  #snapshot: Snapshot | undefined;

  constructor(start: LogStart) {
    this.#entries = [...start.entries];
    this.#baseIndex = start.index;
    this.#baseTerm = start.term;
    this.#applied = start.index;
    this.#stable = this.lastIndex;
    this.#committed = Math.min(Math.max(start.commit, start.index), this.lastIndex);
  }

  get firstIndex(): number {
    return this.#baseIndex + 1;
  }

  get lastIndex(): number {
    return this.#baseIndex + this.#entries.length;
  }

  get lastTerm(): number {
    return this.#entries.at(-1)?.term ?? this.#baseTerm;
  }

  get committed(): number {
    return this.#committed;
  }

  get durable(): { readonly index: number; readonly term: number } {
    return { index: this.#stable, term: this.term(this.#stable) ?? 0 };
  }

  get applied(): number {
    return this.#applied;
  }

  /** A snapshot that was received and is yet to be written and restored. */
  get pendingSnapshot(): Snapshot | undefined {
    return this.#snapshot;
  }

  /** Undefined outside the log. */
  term(index: number): number | undefined {
    if (index === this.#baseIndex) return this.#baseTerm;
    return this.#entries[index - this.#baseIndex - 1]?.term;
  }

  /** Entries from `first`, at least one if there is one, and no more than fit into `maxBytes`. */
  from(first: number, maxBytes: number): readonly Entry[] {
    const start = first - this.#baseIndex - 1;
    let end = start;
    for (let bytes = 0; end < this.#entries.length; end++) {
      const entry = this.#entries[end];
      if (entry === undefined) break;
      bytes += entryBytes(entry);
      if (bytes > maxBytes && end > start) break;
    }
    return this.#entries.slice(start, end);
  }

  /** The election restriction: whether a candidate's log is at least as up to date as this one. */
  isUpToDate(lastIndex: number, lastTerm: number): boolean {
    return lastTerm > this.lastTerm || (lastTerm === this.lastTerm && lastIndex >= this.lastIndex);
  }

  append(entries: readonly Entry[]): void {
    for (const entry of entries) this.#entries.push(entry);
  }

  /**
   * Merges a leader's entries after `prevIndex`. Returns the last matching index, or undefined if the previous entry
   * does not match.
   */
  merge(prevIndex: number, prevTerm: number, entries: readonly Entry[], commit: number): number | undefined {
    if (this.term(prevIndex) !== prevTerm) return undefined;
    const agrees = prevIndex + entries.length;
    const conflict = entries.findIndex((entry) => this.term(entry.index) !== entry.term);
    const first = entries[conflict];
    if (first !== undefined) {
      if (first.index <= this.#committed) throw new Error(`raft: committed entry ${first.index} must not change`);
      this.#entries.length = first.index - this.#baseIndex - 1;
      this.#stable = Math.min(this.#stable, first.index - 1);
      this.append(entries.slice(conflict));
    }
    this.commitTo(Math.min(commit, agrees));
    return agrees;
  }

  /**
   * The highest index, not above `index`, whose term is not above `term`: the last possible match with a log that has
   * `term` at `index`. Term 0 means unknown.
   */
  lastNotAbove(index: number, term: number): { readonly index: number; readonly term: number } {
    for (let at = index; at > 0; at--) {
      const own = this.term(at);
      if (own === undefined) return { index: at, term: 0 };
      if (own <= term) return { index: at, term: own };
    }
    return { index: 0, term: 0 };
  }

  commitTo(index: number): void {
    if (index > this.lastIndex) throw new Error(`raft: commit ${index} is beyond the last entry, ${this.lastIndex}`);
    this.#committed = Math.max(this.#committed, index);
  }

  unstable(): readonly Entry[] {
    return this.#entries.slice(this.#stable - this.#baseIndex);
  }

  /** Marks entries up to `index` durable, unless they were replaced meanwhile. */
  stableTo(index: number, term: number): void {
    if (this.term(index) === term) this.#stable = Math.max(this.#stable, index);
  }

  /** Committed and not applied; none while a snapshot is yet to be restored. */
  applicable(): readonly Entry[] {
    if (this.#snapshot !== undefined) return [];
    return this.#entries.slice(this.#applied - this.#baseIndex, this.#committed - this.#baseIndex);
  }

  appliedTo(index: number): void {
    this.#applied = Math.max(this.#applied, Math.min(index, this.#committed));
  }

  /** Replaces the whole log with a newer snapshot. */
  restore(snapshot: Snapshot): void {
    this.#snapshot = snapshot;
    this.#entries = [];
    this.#baseIndex = snapshot.index;
    this.#baseTerm = snapshot.term;
    this.#committed = snapshot.index;
    this.#stable = snapshot.index;
  }

  /** The pending snapshot is durable and restored, unless a newer one has come. */
  restored(index: number): void {
    this.#applied = Math.max(this.#applied, index);
    if (this.#snapshot?.index === index) this.#snapshot = undefined;
  }

  /** Discards applied entries up to `index`. */
  compactTo(index: number): void {
    const cut = Math.min(index, this.#applied);
    const term = this.term(cut);
    if (cut <= this.#baseIndex || term === undefined) return;
    this.#entries.splice(0, cut - this.#baseIndex);
    this.#baseIndex = cut;
    this.#baseTerm = term;
  }
}
