import { sumOf } from '../../base/collections.ts';
import { isObject } from '../../input/fields.ts';
import { MAX_PARTITIONS } from '../../store/metadata/config.ts';
import type { ShardSize } from '../../topology/device.ts';

/** The smallest shards, which together hold no more than the rest of this, are not worth twice the partitions. */
const KEPT_SHARE = 0.99;

/**
 * Gives each of a listing's shards a partition, the largest first. The number of partitions is a power of two, so the
 * last ones are empty. Undefined if the listing has no sizes, or more shards than a run has partitions.
 *
 * @param usualPartitions - The number without sizes. No shard is left out to get below it.
 */
export function partitionsOfShards(shards: readonly ShardSize[], usualPartitions: number) {
  const sorted = shards.toSorted((a, b) => b.bytes - a.bytes);
  const bytesIn = (count: number) => sumOf(sorted.slice(0, count), ({ bytes }) => bytes);
  let length = 1;
  while (length < Math.min(usualPartitions, shards.length) || bytesIn(length) < KEPT_SHARE * bytesIn(Infinity))
    length *= 2;
  const [largest] = sorted;
  if (!largest?.bytes || length > MAX_PARTITIONS) return undefined;
  return { sizes: Array.from({ length }, (_, at) => sorted[at]?.bytes ?? 0), largest: largest.name };
}

/** Whether the variants or the sweep of an unvalidated scenario set the number of partitions. */
export function variesPartitions({ variants, sweep }: Readonly<Record<string, unknown>>): boolean {
  const names = (value: unknown): string[] =>
    isObject(value) ? Object.entries(value).flatMap(([name, inner]) => [name, ...names(inner)]) : [];
  return names({ variants, sweep }).some((name) => /^(cluster\.)?partitions$/.test(name));
}
