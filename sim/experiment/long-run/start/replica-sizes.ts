import { itemAt, sumOf } from '../../../base/collections.ts';
import { mixPair } from '../../../traffic/hash.ts';
import { sizeKinds } from '../../../traffic/models/sizes.ts';
import type { ClusterSpec, Scenario } from '../../schema/scenario-schema.ts';

/** The size of each partition's replicas at time 0 of a long run. */
export class ReplicaSizes {
  readonly all: readonly number[];
  readonly meanBytes: number;
  readonly areEqual: boolean;
  /** The size of the replica that a byte lies in, on average. Unlike the mean, it ignores empty partitions. */
  readonly typicalBytes: number;
  readonly largest: { readonly partition: number; readonly bytes: number };

  /** @param relative - One for each partition. Even an empty partition gets a byte, so that it has a block to move. */
  constructor(meanBytes: number, relative: readonly number[]) {
    const scale = relative.length / sumOf(relative, (size) => size);
    this.meanBytes = meanBytes;
    this.areEqual = relative.every((size) => size === relative[0]);
    this.all = relative.map((size) => (this.areEqual ? meanBytes : Math.max(1, Math.round(size * scale * meanBytes))));
    this.typicalBytes = meanBytes * (sumOf([...this.all.keys()], (at) => this.shareOf(at) ** 2) / relative.length);
    const bytes = this.all.reduce((a, b) => Math.max(a, b));
    this.largest = { partition: this.all.indexOf(bytes), bytes };
  }

  /** A partition's size divided by the mean. */
  shareOf(partition: number): number {
    return this.areEqual ? 1 : itemAt(this.all, partition) / this.meanBytes;
  }
}

/** The sizes that the scenario gives, or else those that its listing gives. Without either, all are equal. */
export function relativeSizesOf(cluster: ClusterSpec, listing: Scenario['listing'], seed: number): number[] {
  const { partitions: length } = cluster;
  // A study may change the number of partitions, and the listed shards then no longer describe them.
  const listed = listing?.shards?.sizes.length === length ? listing.shards.sizes : undefined;
  const sizes = cluster.partitionSizes ?? listed ?? [1];
  if (Array.isArray(sizes)) return Array.from({ length }, (_, partition) => itemAt(sizes, partition % sizes.length));
  const model = sizeKinds.build(sizes, length);
  return Array.from({ length }, (_, partition) => Math.max(1, model.sizeBytes(mixPair(seed, partition), partition)));
}
