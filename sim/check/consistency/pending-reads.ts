import type { Violation } from '../check.ts';

/** A read whose result only a write that has not ended yet can explain. */
export interface UnexplainedRead {
  readonly key: string;
  /** The time at which the read ended. A write that was called later cannot explain its result. */
  readonly readMs: number;
  /** The violation to report if no write ever explains the read. */
  readonly violation: Violation;
  /** Whether a write that has just ended explains the read's result. */
  readonly explains: (write: ExplainingWrite) => boolean;
}

/** A finished write that may explain a pending read. A checksum of 0 means that its content is unknown. */
export interface ExplainingWrite {
  readonly deletes: boolean;
  readonly checksum: number;
}

const MAX_OPEN = 10_000;

/** Holds reads whose results are unexplained so far, until a concurrent write ends and explains them. */
export class UnexplainedReads {
  readonly #byKey = new Map<string, UnexplainedRead[]>();
  #size = 0;

  /** Adds a pending read. Returns false, and drops the read, if too many are pending. */
  add(read: UnexplainedRead): boolean {
    if (this.#size >= MAX_OPEN) return false;
    this.#size++;
    const same = this.#byKey.get(read.key);
    if (same === undefined) this.#byKey.set(read.key, [read]);
    else same.push(read);
    return true;
  }

  /** Removes the pending reads that a successful or indeterminate write explains, and returns their number. */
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
