import { Check } from '../check.ts';
import type { KnownVersion } from './key-history.ts';

/** Checks invariant I16: no replica, repair or late message brings deleted data back. */
export class ResurrectionCheck extends Check {
  readonly id = 'I16';
  readonly statement =
    'A deleted key stays deleted until it is put again: no read or listing shows a version older than a deletion that was certain before.';

  /**
   * Checks the generation that a read or listing `found` for a deleted key: it must be 0 (missing) or newer than the
   * deletion.
   */
  onSeen(key: string, found: number, deletion: KnownVersion, how: string, node: string, nowMs: number | null): void {
    if (found === 0 || found > deletion.generation) return this.tally.pass();
    this.tally.fail(
      (at) =>
        `${nowMs === null ? '' : `${at(nowMs)}: `}a ${how} of ${key} gave generation ${found}, which generation ${deletion.generation} had deleted at ${at(deletion.sinceMs)}`,
      { timeMs: nowMs, node, key, event: how },
    );
  }

  protected details(): [string, string] {
    return [`${this.tally.evaluated} reads of deleted keys`, 'no deleted key was read'];
  }
}
