import { z } from 'zod';
import type { BalancerDefinition } from './balancer.ts';
import { firstOf } from './shared/eligible.ts';

/**
 * Every read goes to the partition's first replica, as to Ceph's primary or CockroachDB's leaseholder, and to the next
 * one while that is not eligible. So each key is in one cache only, and the rebalancer (`leaseholders`) decides which
 * node serves it.
 */
export const primaryFirst: BalancerDefinition<unknown> = {
  name: 'primary-first',
  summary: 'Picks the first replica by the cluster map: the primary, or holder of the lease.',
  source: 'Ceph: reads go to the primary of the acting set; CockroachDB: to the leaseholder of a range.',
  complexity: 'Pick O(1); no memory.',
  weakness: 'A hot partition heats one node alone: it needs a rebalancer that moves primaries by load.',
  options: z.strictObject({}),
  create: () => ({ update() {}, pick: firstOf, onDone() {} }),
};
