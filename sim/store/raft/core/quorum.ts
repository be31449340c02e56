import type { NodeId } from '../../../host.ts';

/** The outcome of an election, as far as the votes so far decide it. */
export type VoteResult = 'won' | 'lost' | 'pending';

/** The highest index that a voter is known to have, undefined if nothing is known. */
export type Acknowledged = (voter: NodeId) => number | undefined;

/** Undefined until the voter has answered. */
export type Ballot = (voter: NodeId) => boolean | undefined;

export function majority(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/**
 * The highest index that a majority has. Without voters it is infinite, which makes an empty half neutral in a joint
 * quorum.
 */
export function committedIndex(voters: readonly NodeId[], acknowledged: Acknowledged): number {
  if (voters.length === 0) return Number.POSITIVE_INFINITY;
  const ascending = voters.map((voter) => acknowledged(voter) ?? 0).sort((a, b) => a - b);
  return ascending[voters.length - majority(voters.length)] ?? 0;
}

/** Whether a majority has voted yes, or no longer can. Without voters the vote is won. */
export function voteResult(voters: readonly NodeId[], ballot: Ballot): VoteResult {
  if (voters.length === 0) return 'won';
  let yes = 0;
  let missing = 0;
  for (const voter of voters) {
    const vote = ballot(voter);
    if (vote === undefined) missing += 1;
    else if (vote) yes += 1;
  }
  const needed = majority(voters.length);
  if (yes >= needed) return 'won';
  return yes + missing >= needed ? 'pending' : 'lost';
}
