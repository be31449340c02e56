import { murmur3Word, partitionOf } from '../hashes/hash.ts';
import type { KeyLayout } from '../key-layout.ts';

/**
 * Whether a partition is kept empty, so that a node that joins can get it without data. One of each pair is, by a hash:
 * some placements deal partitions out in runs or in turns.
 */
export function isReserved(partition: number): boolean {
  return partition < 2 ? partition === 1 : ((murmur3Word(partition >> 1, 0) ^ partition) & 1) === 1;
}

/** The hashed layout over the partitions that are not reserved. */
export const unreservedLayout: KeyLayout = (name, partitions) => {
  const partition = partitionOf(name, partitions);
  return isReserved(partition) ? partition ^ 1 : partition;
};
