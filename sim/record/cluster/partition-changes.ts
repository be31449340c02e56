import type { PartitionEntry } from '../../algorithms/cluster-map.ts';

/** Adds a partition's bytes to some sums. They are negative for a state of the partition that is over. */
type CountBytes = (partition: number, entry: PartitionEntry, bytes: number) => void;

/**
 * Keeps sums over all partitions up to date, by counting again only those whose owners or size have changed. Sizes are
 * whole numbers, so the sums stay exact. A cluster never loses partitions.
 */
export class PartitionChanges {
  readonly #count: CountBytes;
  readonly #bytes: number[] = [];
  #entries: readonly PartitionEntry[] = [];

  constructor(count: CountBytes) {
    this.#count = count;
  }

  update(entries: readonly PartitionEntry[], bytesOf: (partition: number) => number): void {
    for (let partition = 0; partition < entries.length; partition++) {
      const before = this.#entries[partition];
      const bytesBefore = this.#bytes[partition] ?? 0;
      const now = entries[partition];
      const bytes = bytesOf(partition);
      if (now === before && bytes === bytesBefore) continue;
      if (before !== undefined && bytesBefore > 0) this.#count(partition, before, -bytesBefore);
      if (now !== undefined && bytes > 0) this.#count(partition, now, bytes);
      this.#bytes[partition] = bytes;
    }
    this.#entries = entries;
  }
}
