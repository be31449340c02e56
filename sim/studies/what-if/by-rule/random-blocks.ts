import { lowestEnough } from '../../../base/bisection.ts';
import { sumOf } from '../../../base/collections.ts';
import { racksOf } from '../../../topology/replica-sets/holders.ts';
import { blockTargets } from './block-targets.ts';
import {
  boundlessFill,
  type ListedCluster,
  type ListedMember,
  type PlacementOutcome,
  partitionsOf,
  remainingTree,
  replicasAt,
} from './cluster.ts';
import { type Bounds, type DiskShares, EPSILON, roomIn, waterFill } from './water-fill.ts';

/** A node that is nobody's first choice still takes what the others have no room for. */
const LAST_CHOICE = 1e-6;

/**
 * HDFS's rule: blocks stay where they are, and those of leaving nodes go to random nodes, whatever their size, until
 * these are full. Blocks that find no room are shown above 100 %.
 */
export function placeRandomBlocks(cluster: ListedCluster, arrivingBytes: number): PlacementOutcome {
  const tree = remainingTree(cluster);
  const blocks = Math.ceil(partitionsOf(cluster));
  // When a cluster gets its second rack, the namenode moves a copy of each block there.
  const wasOneRack = racksOf(cluster.members.filter(({ held }) => held > 0)).length === 1;
  const allowed = (tree.children[0]?.evenCopies ?? 0) * blocks;
  const keptShare = wasOneRack ? Math.min(1, allowed / sumOf(tree.disks, ({ held }) => held)) : 1;
  const keptBy = ({ held }: ListedMember) => held * keptShare;
  const moving = cluster.replicas - sumOf(tree.disks, keptBy);
  if (moving < EPSILON) return {};
  const targets = blockTargets(cluster);
  const boundsAt = (fill: number): Bounds<ListedMember> => ({
    claimOf: (member) => ({
      weight: (targets.get(member) ?? 0) / moving + LAST_CHOICE,
      keeps: 0,
      room: Math.max(0, Math.min(blocks, replicasAt(member, fill, arrivingBytes)) - keptBy(member)),
    }),
    ceilingOf: ({ evenCopies, disks }) => Math.max(0, evenCopies * blocks - sumOf(disks, keptBy)),
  });
  const holdsAll = (fill: number) => roomIn(tree, boundsAt(fill)) >= moving - EPSILON;
  const gains = waterFill(tree, moving, boundsAt(lowestEnough(1, boundlessFill(cluster, arrivingBytes), holdsAll)));
  return { shares: new Map(Array.from(gains, ([member, gain]) => [member, keptBy(member) + gain])) };
}

/**
 * Each node's share of new data, whatever it holds. A block's first copy goes to any node, and the next two to the rack
 * of a random node elsewhere, so the nodes of a small rack get more.
 */
export function newBlockShares(cluster: ListedCluster): DiskShares<ListedMember> {
  const { width, striped } = cluster.code;
  const tree = remainingTree(cluster);
  const racks = racksOf(tree.disks);
  const remoteCopies = striped || racks.length === 1 ? 0 : Math.min(2, width - 1);
  const weights = new Map<ListedMember, number>();
  for (const rack of racks) {
    const fromOthers = sumOf(racks, (other) =>
      other === rack ? 0 : other.length / (tree.disks.length - other.length),
    );
    for (const member of rack) weights.set(member, width - remoteCopies + remoteCopies * fromOthers);
  }
  return waterFill(tree, 1, {
    claimOf: (member) => ({ weight: weights.get(member) ?? 1, keeps: 0, room: 1 / width }),
    ceilingOf: ({ evenCopies }) => evenCopies / width,
  });
}
