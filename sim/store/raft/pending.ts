import type { LogFailure, ProposalHandler, ReadHandler } from './replicated-log.ts';

interface Proposal<Result> {
  readonly index: number;
  readonly handler: ProposalHandler<Result>;
  readonly tag: number;
}

interface Failure<Result> {
  readonly handler: ProposalHandler<Result>;
  readonly tag: number;
  readonly failure: LogFailure;
}

/** The requests that wait for entries, in the order of the log. All were proposed in one term, and none outlives it. */
export class PendingProposals<Result> {
  #waiting: Proposal<Result>[] = [];
  #failed: Failure<Result>[] = [];

  add(index: number, handler: ProposalHandler<Result>, tag: number): void {
    this.#waiting.push({ index, handler, tag });
  }

  /** The proposer of the entry at `index`, removed from the list; undefined if there is none. */
  take(index: number): Proposal<Result> | undefined {
    return this.#waiting[0]?.index === index ? this.#waiting.shift() : undefined;
  }

  /** Reported by the next `reportFailures`. */
  fail(handler: ProposalHandler<Result>, tag: number, failure: LogFailure): void {
    this.#failed.push({ handler, tag, failure });
  }

  /** Called on loss of leadership: the outcome of the proposals is unknown. */
  abandon(): void {
    for (const { handler, tag } of this.#waiting) this.fail(handler, tag, 'unknown');
    this.#waiting = [];
  }

  get hasFailures(): boolean {
    return this.#failed.length > 0;
  }

  reportFailures(): void {
    const failed = this.#failed;
    this.#failed = [];
    for (const { handler, tag, failure } of failed) handler.onProposalFailed(tag, failure);
  }
}

interface Read {
  readonly handler: ReadHandler;
  readonly tag: number;
  readonly untilTick: number;
  readonly askedMs: number;
  /** The read index, once known. */
  index: number | undefined;
}

/** Tracks each read from its ReadIndex request until that index is applied. */
export class PendingReads {
  readonly #reads = new Map<number, Read>();
  #freshMs = Number.NEGATIVE_INFINITY;

  /**
   * Local time at which the last answered read was requested. All earlier writes are applied here, so staleness is
   * bounded by one clock, whatever the network delays.
   */
  get freshMs(): number {
    return this.#freshMs;
  }

  add(read: number, handler: ReadHandler, tag: number, untilTick: number, askedMs: number): void {
    this.#reads.set(read, { handler, tag, untilTick, askedMs, index: undefined });
  }

  setIndex(read: number, index: number): void {
    const waiting = this.#reads.get(read);
    if (waiting !== undefined) waiting.index = index;
  }

  /** Answers all reads with an index up to `applied`. */
  release(applied: number): void {
    for (const [read, { handler, tag, askedMs, index }] of this.#reads) {
      if (index === undefined || index > applied) continue;
      this.#reads.delete(read);
      if (askedMs > this.#freshMs) this.#freshMs = askedMs;
      handler.onReadable(tag);
    }
  }

  expire(tick: number): void {
    for (const [read, { handler, tag, untilTick }] of this.#reads) {
      if (untilTick > tick) continue;
      this.#reads.delete(read);
      handler.onReadFailed(tag, 'unavailable');
    }
  }
}
