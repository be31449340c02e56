import { type Domain, domainTree } from '../../../topology/domains.ts';
import type { ShardMove } from '../result.ts';
import type { ListedCluster, ListedMember } from './cluster.ts';
import type { EndState } from './end-state.ts';

/** Beyond this many replicas, and for blocks and ranges, all that goes from one member to another is one move. */
const MAX_SINGLE_MOVES = 100_000;

interface Balance {
  readonly member: ListedMember;
  count: number;
}

/**
 * Pairs what members give up with what others gain, within the narrowest failure domain first. A listing does not show
 * which partitions a member has, so the moves are merely numbered.
 */
export function movesOf(
  { members, levels, code, balancing }: ListedCluster,
  { ends, shardsToMove, shardBytes }: EndState,
): ShardMove[] {
  const moves: ShardMove[] = [];
  const isSummed = shardsToMove > MAX_SINGLE_MOVES || ['random-blocks', 'token-ring'].includes(balancing.kind);
  let moved = 0;
  const record = (from: ListedMember, to: ListedMember, count: number) => {
    const step = isSummed ? count : 1;
    for (const last = moved + count; moved < last; moved += step) {
      const partition = step === 1 ? `${moved + 1}` : `${moved + 1}-${moved + step}`;
      moves.push({ partition, from: from.isUnlisted ? null : from.name, to: to.name, bytes: step * shardBytes });
    }
  };
  const unpairedIn = ({ disk, children }: Domain<ListedMember>): Balance[] => {
    if (disk !== undefined) return [{ member: disk, count: (ends.get(disk)?.held ?? 0) - disk.held }];
    const open = children.flatMap(unpairedIn);
    const takers = open.filter(({ count }) => count > 0);
    for (const giver of open.filter(({ count }) => count < 0))
      for (let taker = takers.at(-1); taker !== undefined && giver.count < 0; taker = takers.at(-1)) {
        const count = Math.min(-giver.count, taker.count);
        record(giver.member, taker.member, count);
        giver.count += count;
        taker.count -= count;
        if (taker.count === 0) takers.pop();
      }
    return open.filter(({ count }) => count !== 0);
  };
  if (shardsToMove > 0) unpairedIn(domainTree(members, levels, code.width));
  return moves;
}
