import type { OperationEndEvent } from '../../record/operations.ts';
import { Check, type Violation } from '../check.ts';
import type { KnownVersion, ObservedKeyHistory } from './key-history.ts';
import { type ExplainingWrite, UnexplainedReads } from './pending-reads.ts';

/**
 * Checks the cheap part of invariant I2: a read sees every version that was acknowledged or read before its call. This
 * implies read-your-writes and monotonic reads across all clients.
 */
export class StaleReadCheck extends Check {
  readonly id = 'I2';
  readonly statement =
    'A read returns a version no older than any that was acknowledged or read before the read was called; what is there stays until it is deleted.';
  readonly #pending = new UnexplainedReads();
  #unjudged = 0;
  #unfinished = 0;

  /** Resolves the pending reads of a missing key that a successful or indeterminate delete explains. */
  onWrite(event: OperationEndEvent, write: ExplainingWrite, calledMs: number): void {
    if (write.deletes) this.tally.pass(this.#pending.resolve(event.key, write, calledMs));
  }

  /** Counts a read that returned the newest acknowledged version, and so needs no further check. */
  onPlainRead(): void {
    this.tally.pass();
  }

  /** Checks a successful read against `floor`, the newest version that was certain when the read was called. */
  onRead(
    event: OperationEndEvent,
    history: ObservedKeyHistory,
    floor: KnownVersion | 'none' | 'forgotten',
    node: string,
    nowMs: number,
  ): void {
    const { op, key, missing, generation } = event;
    if (floor === 'none') return this.tally.pass();
    if (floor === 'forgotten') return this.#skip();
    if (missing) {
      if (floor.deleted || history.mayBeDeleted || history.deletedAfter(floor.generation)) return this.tally.pass();
      const violation: Violation = {
        what: (at) =>
          `${at(nowMs)}: ${key} was missing, though generation ${floor.generation} was there at ${at(floor.sinceMs)} and nobody deleted it`,
        witness: { timeMs: nowMs, node, key, event: op },
      };
      const explains = (write: ExplainingWrite) => write.deletes;
      if (!this.#pending.add({ key, readMs: nowMs, violation, explains })) this.#skip();
      return;
    }
    if (generation === 0) return this.#skip();
    if (generation >= floor.generation) return this.tally.pass();
    const of = floor.deleted ? 'its deletion by generation' : 'generation';
    this.tally.failAt(
      { timeMs: nowMs, node, key, event: op },
      (at) =>
        `a read of ${key} gave generation ${generation} after ${of} ${floor.generation} was certain at ${at(floor.sinceMs)}`,
    );
  }

  /** Reports the reads that no delete explains, unless some operations are `unfinished` and might explain them. */
  close(unfinished: number): void {
    this.#unfinished = unfinished;
    const unexplained = this.#pending.unexplained();
    if (unfinished === 0) for (const { what, witness } of unexplained) this.tally.fail(what, witness);
    else this.#unjudged += unexplained.length;
  }

  protected details(): [string, string] {
    const skipped = this.#unjudged > 0 ? `; ${this.#unjudged} not judged` : '';
    const open = this.#unfinished > 0 ? ` (${this.#unfinished} operations never ended)` : '';
    return [`${this.tally.evaluated} reads${skipped}${open}`, `no read was judged${skipped}`];
  }

  #skip(): void {
    this.#unjudged++;
  }
}
