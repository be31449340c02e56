import type { NodeId } from '../../../host.ts';

/**
 * The members of the group. Learners receive the log, but neither vote nor count for a commit (Ongaro's thesis, 2014,
 * §4.2.1).
 */
export interface RaftMembership {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

/**
 * Adds or removes at most one voter, so any majority before overlaps any majority after (Ongaro's thesis, §4.1).
 * `admit`: a learner joins, in the place of another member if `replaces` names one. `add`: it becomes a voter.
 */
export type RaftMembershipChange =
  | { readonly op: 'admit'; readonly node: NodeId; readonly replaces?: NodeId | undefined }
  | { readonly op: 'add' | 'remove'; readonly node: NodeId };

/**
 * The content of an entry. A new leader appends an `empty` one, since only entries of its own term commit by counting.
 */
export type Payload =
  | { readonly kind: 'empty' }
  | { readonly kind: 'command'; readonly text: string }
  | { readonly kind: 'membership'; readonly change: RaftMembershipChange };

/** Index and term together name an entry: two logs that share one are equal up to there. */
export interface Entry {
  /** From 1, without gaps. */
  readonly index: number;
  readonly term: number;
  readonly payload: Payload;
}

/**
 * State that must be durable before a message that depends on it is sent. `commit` may lag: the leader sends it again.
 */
export interface HardState {
  readonly term: number;
  readonly vote: NodeId | undefined;
  readonly commit: number;
}

/** The position of a snapshot in the log, and the members at that point. */
export interface SnapshotPoint extends RaftMembership {
  readonly index: number;
  readonly term: number;
}

/** The serialized state machine at a point in the log. */
export interface Snapshot extends SnapshotPoint {
  readonly records: readonly string[];
}

const entryOverheadBytes = 24;

export function entryBytes(entry: Entry): number {
  return entryOverheadBytes + (entry.payload.kind === 'command' ? entry.payload.text.length : 0);
}

/** Members after a change, ascending. A change that leaves no voter has no effect. */
export function changedMembership(before: RaftMembership, change: RaftMembershipChange): RaftMembership {
  const { op, node } = change;
  const gone = op === 'admit' ? change.replaces : node;
  const voters = before.voters.filter((voter) => voter !== gone);
  const learners = before.learners.filter((learner) => learner !== gone);
  if (op === 'add') voters.push(node);
  if (op === 'admit' && !voters.includes(node) && !learners.includes(node)) learners.push(node);
  if (voters.length === 0) return before;
  return { voters: sortedNodes(voters), learners: sortedNodes(learners) };
}

/** Node names, ascending by code unit. */
export function sortedNodes(nodes: readonly NodeId[]): readonly NodeId[] {
  return [...nodes].sort();
}
