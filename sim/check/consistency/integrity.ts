import type { OperationEndEvent } from '../../record/operations.ts';
import { Check, type Violation } from '../check.ts';
import { EMPTY_CHECKSUM_SENTINEL, type ObservedKeyHistory } from './key-history.ts';
import { type ExplainingWrite, UnexplainedReads } from './pending-reads.ts';

/** Checks invariant I11: no client ever gets bytes that no client wrote. */
export class IntegrityCheck extends Check {
  readonly id = 'I11';
  readonly statement =
    'Every body that a client receives has the content of a version that was written under that key.';
  readonly #pending = new UnexplainedReads();
  #unjudged = 0;

  /**
   * Resolves the pending reads that a successful or indeterminate write explains. Call it before the key's history is
   * updated.
   */
  onWrite(event: OperationEndEvent, write: ExplainingWrite, calledMs: number): void {
    if (!write.deletes) this.tally.pass(this.#pending.resolve(event.key, write, calledMs));
  }

  /** Counts a get that returned the newest acknowledged version, and so needs no further check. */
  onPlainGet(): void {
    this.tally.pass();
  }

  /** Checks that a get returned content that was written. Call it before the key's history is updated. */
  onGet(event: OperationEndEvent, history: ObservedKeyHistory, node: string, nowMs: number): void {
    const { key, status, generation, checksum } = event;
    if (status !== 'ok' || event.missing || checksum === 0) return;
    const known = history.version(generation);
    if (known?.acknowledged && known.checksum !== 0) {
      if (known.checksum === checksum) return this.tally.pass();
      return this.tally.failAt(
        { timeMs: nowMs, node, key, event: 'get' },
        `a read of ${key}, generation ${generation}, gave bytes with checksum ${checksum}; ` +
          `written was ${known.checksum === EMPTY_CHECKSUM_SENTINEL ? 'an empty body' : known.checksum}`,
      );
    }
    if (history.mayHold(checksum) || (generation === 0 && history.held(checksum))) return this.tally.pass();
    // No event reports the content of a copied object, so its checksum is unknown until it is first read.
    if (known !== undefined && known.checksum === 0 && !known.deleted) return this.#skip();
    if (!history.remembers(generation)) return this.#skip();
    const violation: Violation = {
      what: (at) =>
        `${at(nowMs)}: a read of ${key}, generation ${generation}, gave bytes with checksum ${checksum}, which nobody wrote`,
      witness: { timeMs: nowMs, node, key, event: 'get' },
    };
    const explains = (write: ExplainingWrite) =>
      !write.deletes && (write.checksum === checksum || write.checksum === 0);
    if (!this.#pending.add({ key, readMs: nowMs, violation, explains })) this.#skip();
  }

  /** Reports the reads that no write explains, unless some operations are `unfinished` and might explain them. */
  close(unfinished: number): void {
    const unexplained = this.#pending.unexplained();
    if (unfinished === 0) for (const { what, witness } of unexplained) this.tally.fail(what, witness);
    else this.#unjudged += unexplained.length;
  }

  protected details(): [string, string] {
    const skipped = this.#unjudged > 0 ? `; ${this.#unjudged} not judged` : '';
    return [`${this.tally.evaluated} bodies${skipped}`, `no body was judged${skipped}`];
  }

  #skip(): void {
    this.#unjudged++;
  }
}
