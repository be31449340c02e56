import type { Violation } from '../check.ts';

/** A read whose result only a write that has not ended yet can explain. */
export interface PendingRead {
  readonly key: string;
  /** A write called after this explains nothing. */
  readonly readMs: number;
  /** The violation, if no write explains the read. */
  readonly violation: Violation;
  /** Whether the write that just ended is the explanation. */
  readonly explains: (write: ExplainingWrite) => boolean;
}

/** A write that ended. A checksum of 0 is not known. */
export interface ExplainingWrite {
  readonly deletes: boolean;
  readonly checksum: number;
}

const MAX_OPEN = 10_000;

/** Reads that wait for the end of the write that explains them. */
export class PendingReads {
  readonly #byKey = new Map<string, PendingRead[]>();
  #size = 0;

  /** Returns false if there are too many. */
  add(read: PendingRead): boolean {
    if (this.#size >= MAX_OPEN) return false;
    this.#size++;
    const same = this.#byKey.get(read.key);
    if (same === undefined) this.#byKey.set(read.key, [read]);
    else same.push(read);
    return true;
  }

  /** A write ended `ok` or `unknown`. Returns the number of reads that it explains. */
  resolve(key: string, write: ExplainingWrite, calledMs: number): number {
    if (this.#size === 0) return 0;
    const open = this.#byKey.get(key);
    if (open === undefined) return 0;
    const left = open.filter((read) => calledMs > read.readMs || !read.explains(write));
    if (left.length === 0) this.#byKey.delete(key);
    else this.#byKey.set(key, left);
    const resolved = open.length - left.length;
    this.#size -= resolved;
    return resolved;
  }

  /** Violations of the reads that no write has explained, by key. */
  unexplained(): Violation[] {
    return [...this.#byKey.values()].flat().map(({ violation }) => violation);
  }
}
