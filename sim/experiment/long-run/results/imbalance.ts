import { sumOf } from '../../../base/collections.ts';
import { notice } from '../../../notices/notice.ts';
import { leastImbalance, MIN_FORCED, withBestPossible } from '../../../record/cluster/least-imbalance.ts';
import { exactOrAbsent } from '../../../record/figure-value.ts';
import { roundValue } from '../../../record/round.ts';
import type { Scenario } from '../../schema/scenario-schema.ts';
import type { LongRun } from '../long-run.ts';
import type { ModelNode } from '../model/model-node.ts';
import { peakToMeanOf, takesShare } from '../observers/disk-usage.ts';

/** How unevenly the bytes lie on the disks at the end of a long run, and what forces that. */

export const NO_DISK = 'no disk is in service';

export function imbalanceFigures(run: LongRun) {
  const { cluster, metadata, start } = run;
  const { map, nodes, partitions } = metadata.state;
  const counted = new Set(
    nodes
      .all()
      .filter(takesShare)
      .map(({ description }) => description.id),
  );
  const peakToMean = (loadOf: (node: ModelNode) => number) =>
    exactOrAbsent(peakToMeanOf(cluster.nodes.values(), metadata.state, loadOf), NO_DISK);
  const owned = peakToMean((node) =>
    node.sizeOf(node.held.values().filter((partition) => partitions[partition]?.replicas.includes(node.disk.id))),
  );
  const stored = peakToMean(({ usedBytes }) => usedBytes);
  // A disk may also hold other programs' bytes, or the odd bytes of a listing, which no rule keeps apart.
  const holdsOnlyReplicas = [...cluster.nodes.values()].every(
    (node) => node.process !== 'serving' || Math.abs(node.usedBytes - node.sizeOf()) <= 1 + node.held.size,
  );
  const byDomains = leastImbalance(map, counted, start.sizes.areEqual ? 'equal' : 'any');
  const best = Math.max(byDomains ?? 0, findLargePartition(run)?.imbalance ?? 0) || undefined;
  return {
    storedPeakToMean: withBestPossible(stored, holdsOnlyReplicas ? best : undefined),
    ownedPeakToMean: withBestPossible(owned, best),
  };
}

/** Names the partition that forces an imbalance. That decides if it explains most of the measured one. */
export function largePartitionNotices(
  run: LongRun,
  scenario: Pick<Scenario, 'cluster' | 'listing'>,
  measured: number | null | undefined,
) {
  const large = findLargePartition(run);
  if (large === undefined || !measured) return [];
  const { partition, imbalance } = large;
  const isListed = partition === 0 && !scenario.cluster.partitionSizes;
  const severity = imbalance - 1 >= (measured - 1) / 2 ? 'decisive' : 'detail';
  return [
    notice('large-partition', severity, { ...large, shard: (isListed && scenario.listing?.shards?.largest) || null }),
  ];
}

/** The largest partition, if one of its replicas is more than a disk's share, even on the heaviest disks. */
function findLargePartition({ start: { sizes }, metadata: { state } }: LongRun) {
  const members = state.nodes.all().filter(takesShare);
  const weights = members.map(({ weight }) => weight).sort((a, b) => b - a);
  const counted = new Set(members.map(({ description }) => description.id));
  const largest = state.partitions.reduce((a, b) => (b.bytes > a.bytes ? b : a));
  const copiesOf = ({ replicas }: typeof largest) => replicas.filter((id) => counted.has(id)).length;
  const weight = weights[copiesOf(largest) - 1];
  if (sizes.areEqual || !weight) return undefined;
  const allBytes = sumOf(state.partitions, (partition) => partition.bytes * copiesOf(partition));
  const shareBytes = (allBytes * weight) / sumOf(weights, (each) => each);
  const imbalance = roundValue(largest.bytes / shareBytes);
  if (imbalance < MIN_FORCED) return undefined;
  return { partition: largest.number, bytes: largest.bytes, shareBytes: Math.round(shareBytes), imbalance };
}
