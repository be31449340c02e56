import seedrandom from 'seedrandom';
import { sumOf } from '../../../base/collections.ts';
import { racksOf, withData } from '../../../topology/replica-sets/holders.ts';
import { ownership, randomRing } from '../../../topology/replica-sets/token-ring.ts';
import { type ListedCluster, type ListedMember, partitionsOf, remainingTree } from './cluster.ts';
import { type Bounds, type DiskShares, EPSILON, waterFill } from './water-fill.ts';

/** Cassandra can choose a new node's tokens for even load: `allocate_tokens_for_local_replication_factor`. */

/** One ring of random tokens in twenty is more even than this many others. */
const RANDOM_RINGS = 19;

/** Whether nodes have several tokens, and own more evenly than random tokens would let them. */
export function hasAllocatedTokens(cluster: ListedCluster): boolean {
  const { members, code } = cluster;
  const owners = withData(members);
  if (owners.some(({ tokens = 1 }) => tokens < 2)) return false;
  // Racks of unequal size own unequally under any tokens, if each must have a copy.
  const racks = racksOf(owners);
  const groups = racks.length > code.width ? [owners] : racks;
  const spreadOf = (owned: ArrayLike<number>) =>
    sumOf(groups, (group) => {
      const perToken = group.map(({ node, tokens = 1 }) => (owned[node] ?? 0) / tokens);
      const mean = sumOf(perToken, (share) => share) / group.length;
      return sumOf(perToken, (share) => Math.abs(share / mean - 1));
    });
  const listed = spreadOf(members.map(({ held }) => held));
  const random = seedrandom('random tokens');
  const drawn = () => spreadOf(ownership(randomRing(members, code.width, random), members.length));
  return Array.from({ length: RANDOM_RINGS }).every(() => drawn() > listed + EPSILON);
}

/** Gives new nodes their even share. The others divide the rest in proportion to what they would hold without them. */
export function withEvenJoiners(cluster: ListedCluster, without: DiskShares<ListedMember>): DiskShares<ListedMember> {
  const { replicas, code } = cluster;
  const tree = remainingTree(cluster);
  const room = partitionsOf(cluster);
  const perRack = Math.max(1, code.width - tree.children.length + 1) * room;
  const sharesBy = (claimOf: Bounds<ListedMember>['claimOf']) =>
    waterFill(tree, replicas, { claimOf, ceilingOf: () => perRack });
  const even = sharesBy(({ weight }) => ({ weight, keeps: 0, room }));
  return sharesBy((member) => {
    const share = even.get(member) ?? 0;
    if (member.held === 0) return { weight: 1, keeps: share, room: share };
    return { weight: without.get(member) || member.held, keeps: 0, room };
  });
}
