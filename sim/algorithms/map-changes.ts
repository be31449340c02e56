import type { NodeId } from '../host.ts';
import type { PartitionEntry } from './cluster-map.ts';

type Entries = readonly PartitionEntry[];

/**
 * Caches the partitions that differ between two maps, by the later entries, then by the earlier ones. Both keys are
 * weak, so no map keeps its predecessors alive.
 */
const knownChanges = new WeakMap<Entries, WeakMap<Entries, readonly number[]>>();

/** The entries of the next map, which shares all others with the last one. */
export function withEntries(before: Entries, changes: ReadonlyMap<number, PartitionEntry>): Entries {
  const after = before.slice();
  for (const [number, entry] of changes) after[number] = entry;
  const numbers = [...changes.keys()].sort((a, b) => a - b);
  knownChanges.set(after, new WeakMap([[before, numbers]]));
  return after;
}

/**
 * The numbers of the partitions that may differ between two maps, in order. A drain makes about as many maps as it
 * moves partitions, so scanning every map in full would take quadratic time.
 */
export function changedPartitions(before: Entries, after: Entries): readonly number[] {
  if (before === after) return [];
  const known = knownChanges.get(after)?.get(before);
  if (known !== undefined) return known;
  const numbers: number[] = [];
  const length = Math.max(before.length, after.length);
  for (let number = 0; number < length; number++) if (before[number] !== after[number]) numbers.push(number);
  return numbers;
}

const knownOwners = new WeakMap<Entries, ReadonlyMap<NodeId, readonly number[]>>();

/** The numbers of a node's partitions, in order. Nodes that fail together share one walk over the map. */
export function partitionsOwnedBy(entries: Entries, node: NodeId): readonly number[] {
  const known = knownOwners.get(entries);
  if (known !== undefined) return known.get(node) ?? [];
  const byOwner = new Map<NodeId, number[]>();
  entries.forEach(({ replicas }, number) => {
    for (const id of replicas) {
      const owned = byOwner.get(id);
      if (owned === undefined) byOwner.set(id, [number]);
      else owned.push(number);
    }
  });
  knownOwners.set(entries, byOwner);
  return byOwner.get(node) ?? [];
}
