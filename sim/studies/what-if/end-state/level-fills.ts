import { sumOf } from '../../../collections.ts';
import { boundlessFill, type Cluster, type Member, partitionsOf, remainingTree, replicasAt } from './cluster.ts';
import { type Bounds, EPSILON, lowestEnough, roomIn, type Shares, waterFill } from './water-fill.ts';

/**
 * Takes replicas off the fullest members until these are at the goal, or as near as they get. No failure domain gets
 * more crowded than the store's rule has left it.
 */
export function levelFills(cluster: Cluster, counts: Shares<Member>, goal: number, arrivingBytes: number) {
  const tree = remainingTree(cluster);
  const partitions = partitionsOf(cluster);
  const countOn = (member: Member) => counts.get(member) ?? 0;
  const boundsAt = (fill: number): Bounds<Member> => ({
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
