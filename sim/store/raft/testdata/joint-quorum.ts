import type { NodeId } from '../../../host.ts';
import { type Acknowledged, type Ballot, committedIndex, type VoteResult, voteResult } from '../core/quorum.ts';

/** Commitment while two sets of voters must both agree (Ongaro and Ousterhout, 2014, §6). */
export function jointCommittedIndex(
  incoming: readonly NodeId[],
  outgoing: readonly NodeId[],
  acknowledged: Acknowledged,
): number {
  return Math.min(committedIndex(incoming, acknowledged), committedIndex(outgoing, acknowledged));
}

/** Election while two sets of voters must both agree. */
export function jointVoteResult(incoming: readonly NodeId[], outgoing: readonly NodeId[], ballot: Ballot): VoteResult {
  const first = voteResult(incoming, ballot);
  const second = voteResult(outgoing, ballot);
  if (first === second) return first;
  return first === 'lost' || second === 'lost' ? 'lost' : 'pending';
}
