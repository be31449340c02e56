import { lowestEnough } from '../../../base/bisection.ts';
import { sumOf } from '../../../base/collections.ts';
import {
  boundlessFill,
  type ListedCluster,
  type ListedMember,
  partitionsOf,
  remainingTree,
  replicasAt,
} from './cluster.ts';
import { type Bounds, type DiskShares, EPSILON, roomIn, waterFill } from './water-fill.ts';

/**
 * Takes replicas off the fullest members until these are at the goal, or as near as they get. No failure domain gets
 * more crowded than the store's rule has left it.
 */
export function levelFills(
  cluster: ListedCluster,
  counts: DiskShares<ListedMember>,
  goal: number,
  arrivingBytes: number,
) {
  const tree = remainingTree(cluster);
  const partitions = partitionsOf(cluster);
  const countOn = (member: ListedMember) => counts.get(member) ?? 0;
  const boundsAt = (fill: number): Bounds<ListedMember> => ({
    claimOf: (member) => ({
      weight: member.capacityBytes,
      keeps: countOn(member),
      room: Math.min(Math.max(Math.ceil(partitions), countOn(member)), replicasAt(member, fill, arrivingBytes)),
    }),
    ceilingOf: ({ evenCopies, disks }) =>
      Math.max(Math.ceil(Math.ceil(evenCopies - EPSILON) * partitions), sumOf(disks, countOn)),
  });
  const holdsAll = (fill: number) => roomIn(tree, boundsAt(fill)) >= cluster.replicas;
  return waterFill(
    tree,
    cluster.replicas,
    boundsAt(lowestEnough(goal, boundlessFill(cluster, arrivingBytes), holdsAll)),
  );
}
