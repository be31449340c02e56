import { sum } from 'simple-statistics';
import { otherBytesOn } from '../real-size.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import { dataMachines } from './machines.ts';

/** The raw bytes with which a long run starts. */
export function storedBytesOf(cluster: ClusterSpec): number {
  const { stored = 'imported', data } = cluster;
  if (typeof stored === 'number') return stored;
  const disks = dataMachines(cluster).map(({ disk }, i) => ({
    ...disk,
    otherBytes: otherBytesOn(data, `data-${i + 1}`),
  }));
  if (stored.endsWith('%')) return (Number.parseFloat(stored) / 100) * sum(disks.map((disk) => disk.capacityBytes));
  return stored === 'imported' ? sum(disks.map(({ foreignBytes = 0, otherBytes }) => foreignBytes - otherBytes)) : 0;
}
