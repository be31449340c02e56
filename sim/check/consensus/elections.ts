import type { NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';
import { Check } from '../check.ts';

/** The event that a member of the metadata Raft group changed its term, vote or role. */
export type RaftStateEvent = Extract<StoreEvent, { kind: 'raft-state' }>;

/** The event that a member applied a change of the Raft group's membership. */
export type RaftMembershipEvent = Extract<StoreEvent, { kind: 'raft-members' }>;

/** Number of newest terms whose leaders are remembered. */
const REMEMBERED = 4_096;

/**
 * Checks invariant I5: Raft's election safety and leader completeness (Ongaro and Ousterhout 2014, figure 3), and the
 * rules that they depend on.
 */
export class ElectionsCheck extends Check {
  readonly id = 'I5';
  readonly statement =
    'At most one leader a term; no member goes back in its term or votes twice in one, across restarts; a leader holds all committed entries, and changes the members one at a time.';
  readonly #leaders = new Map<number, NodeId>();
  /** Each member's latest term and vote, keyed by its voter id, which survives a restart but not a lost disk. */
  readonly #members = new Map<NodeId, { term: number; vote: NodeId }>();

  /** Each leader's term and last log index at the time when it last applied a membership change. */
  readonly #changes = new Map<NodeId, { term: number; lastIndex: number }>();

  /** Checks a member's new term, vote and role. `committed` is the newest entry that any member has applied. */
  onState(
    event: RaftStateEvent,
    node: NodeId,
    committed: { readonly index: number; readonly term: number },
    nowMs: number,
  ): void {
    const { term, vote, role, lastIndex, lastTerm, member } = event;
    const witness = { timeMs: nowMs, node, event: 'raft-state' };
    const before = this.#members.get(member);
    if (before !== undefined && term < before.term) {
      this.tally.failAt(witness, `${member} went back from term ${before.term} to ${term}`);
    } else if (before !== undefined && term === before.term && before.vote !== '' && vote !== before.vote) {
      this.tally.failAt(
        witness,
        `${member} voted for ${before.vote} in term ${term}, and then ${vote === '' ? 'for nobody' : `for ${vote}`}`,
      );
    } else {
      this.tally.pass();
    }
    this.#members.set(member, { term, vote });
    if (role !== 'leader') return;
    this.onLeader(term, node, nowMs);
    // Delayed votes may elect a leader for a term that is already over. Such a leader can commit nothing.
    if (term < committed.term) return;
    if (lastIndex >= committed.index && lastTerm >= committed.term) return this.tally.pass();
    this.tally.failAt(
      witness,
      `${node} leads term ${term} with a log up to entry ${lastIndex} of term ${lastTerm}; entry ${committed.index} of term ${committed.term} was committed`,
    );
  }

  /**
   * Checks that a leader appends a membership change only after it has applied the previous one. Otherwise both are
   * pending at once, and their majorities need not overlap (Ongaro's thesis, 2014, §4.1). Changes that the leader
   * inherited are ignored, since former leaders may have applied each before the next.
   */
  onMembers({ index, lastIndex, term, entryTerm }: RaftMembershipEvent, node: NodeId, nowMs: number): void {
    if (term === 0) return;
    const before = this.#changes.get(node);
    this.#changes.set(node, { term, lastIndex });
    const isOfItsTerm = entryTerm === term;
    if (!isOfItsTerm || before === undefined || before.term !== term || index > before.lastIndex)
      return this.tally.pass();
    this.tally.failAt(
      { timeMs: nowMs, node, event: 'raft-members' },
      `${node} began the change of members at entry ${index} while the one before it was open`,
    );
  }

  /** Checks that a node that reports itself as leader is the only leader of its term. */
  onLeader(term: number, node: NodeId, nowMs: number): void {
    const other = this.#leaders.get(term);
    if (other === undefined) {
      this.#leaders.set(term, node);
      if (this.#leaders.size > REMEMBERED) this.#leaders.delete(term - REMEMBERED);
    }
    if (other === undefined || other === node) return this.tally.pass();
    this.tally.failAt({ timeMs: nowMs, node, event: 'election' }, `${node} leads term ${term}, and so did ${other}`);
  }

  protected details(): [string, string] {
    return [`${this.tally.evaluated} changes of members`, 'there was no election'];
  }
}
