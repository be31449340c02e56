import type { Comparison } from './schema.ts';

/** One of several parts of a comparison, each of which runs on its own machine. Shards are numbered from 1. */
export type ComparisonShard = Pick<NonNullable<Comparison['shard']>, 'number' | 'of'>;

/** The trials of a shard. They are assigned round-robin, so that all shards take equally long. */
export function trialsOfShard<T>(trials: readonly T[], { number, of }: ComparisonShard): readonly T[] {
  return trials.filter((_trial, position) => position % of === number - 1);
}
