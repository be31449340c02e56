import { lowestEnough } from '../../../base/bisection.ts';
import { sumOf } from '../../../base/collections.ts';
import {
  type ListedCluster,
  type ListedMember,
  type PlacementOutcome,
  partitionsOf,
  remainingTree,
} from './cluster.ts';
import { type Bounds, roomIn, waterFill } from './water-fill.ts';

/**
 * Garage's rule: partitions are as large as the nodes allow, and among such layouts the nearest to the old one is
 * taken. Source: `calculate_partition_assignment` in Garage's src/rpc/layout/version.rs.
 */
export function placeLargestPartitions(cluster: ListedCluster, zoneRedundancy: number | undefined): PlacementOutcome {
  const { code, replicas } = cluster;
  const partitions = partitionsOf(cluster);
  const tree = remainingTree(cluster);
  const zones = tree.children.length;
  const spread = Math.min(code.width, zoneRedundancy ?? zones);
  if (zones < spread) return { refusal: { tooFew: 'zones', found: zones, needed: spread } };
  const boundsAt = (partitionsPerWeight: number): Bounds<ListedMember> => ({
    claimOf: ({ weight, held }) => ({
      weight,
      keeps: held,
      room: Math.min(partitions, Math.floor(weight * partitionsPerWeight)),
    }),
    ceilingOf: (domain) => (domain === tree ? replicas : (code.width - spread + 1) * partitions),
  });
  const holdsAll = (partitionsPerWeight: number) => {
    const bounds = boundsAt(partitionsPerWeight);
    const inDistinctZones = sumOf(tree.children, (zone) => Math.min(partitions, roomIn(zone, bounds)));
    return roomIn(tree, bounds) >= replicas && inDistinctZones >= spread * partitions;
  };
  const leastWeight = tree.disks.reduce((least, { weight }) => Math.min(least, weight), Infinity);
  const partitionsPerWeight = lowestEnough(0, (partitions + 1) / leastWeight, holdsAll);
  return {
    shares: waterFill(tree, replicas, boundsAt(partitionsPerWeight)),
    usableWeight: replicas / partitionsPerWeight,
  };
}
