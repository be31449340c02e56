import { sumOf } from '../../../base/collections.ts';
import { byName } from '../../../base/names.ts';
import type { MissingCopies } from '../../../topology/device.ts';
import { rackOf } from '../../../topology/replica-sets/holders.ts';
import { type ListedCluster, type ListedMember, replicaBytesOn } from './cluster.ts';

/**
 * Lost members that stand for the copies which no node has, so that each rule rebuilds these like any others. They are
 * as few as can be: a partition lacks a second copy only if all lack one.
 */
export function holdersOfMissing(cluster: ListedCluster, missing: MissingCopies | undefined): readonly ListedMember[] {
  const { members, code, replicas } = cluster;
  // More than this would leave nothing to rebuild from.
  const copies = Math.min(missing?.copies ?? 0, Math.floor((replicas * code.parityShards) / code.dataShards));
  if (copies === 0) return [];
  const partitions = Math.ceil((replicas + copies) / code.width);
  const place = missing?.place ?? likeliestPlace(cluster, copies, partitions);
  return Array.from({ length: Math.ceil(copies / partitions) }, (_, i) => {
    const held = Math.min(partitions, copies - i * partitions);
    const storedBytes = held * replicaBytesOn(members);
    const name = `missing copies ${i + 1}`;
    const sizes = { held, storedBytes, otherBytes: 0, capacityBytes: Math.max(1, storedBytes), limit: 1, weight: 1 };
    return { ...place, ...sizes, name, host: name, targetState: 'lost', isUnlisted: true };
  });
}

export function mostMissingOfOne({ code }: ListedCluster, missing: MissingCopies | undefined): number {
  const { mostOfOne = 0, hasSpares = false } = missing ?? {};
  return hasSpares ? Math.min(mostOfOne, Math.max(1, code.parityShards - 1)) : mostOfOne;
}

/** The zone or rack that holds least. If the copies would crowd it, they were in one that is no longer listed. */
function likeliestPlace({ members, code }: ListedCluster, copies: number, partitions: number) {
  const places = Array.from(Map.groupBy(members, rackOf), ([name, own]) => ({
    name,
    own,
    held: sumOf(own, ({ held }) => held),
  }));
  const { own, held } = places.reduce((a, b) => ((b.held - a.held || byName(b.name, a.name)) < 0 ? b : a));
  const { zone = '', rack = '' } = own[0] ?? {};
  const isCrowded = held + copies > Math.ceil(code.width / places.length) * partitions;
  return { zone: isCrowded ? 'not listed' : zone, rack };
}
