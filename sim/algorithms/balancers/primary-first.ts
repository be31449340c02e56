import { z } from 'zod';
import type { Backend, Balancer, BalancerDefinition } from './balancer.ts';
import { firstOf } from './shared/eligible.ts';

const options = z.strictObject({});

export type PrimaryFirstOptions = z.infer<typeof options>;

/** Leaves the choice to metadata: the map names the replica first that reads should go to. */
const primary: Balancer = {
  update() {},
  pick: (eligible: readonly Backend[]): Backend => firstOf(eligible),
  onDone() {},
};

/**
 * Every read goes to the partition's first replica, as to Ceph's primary or CockroachDB's leaseholder, and to the next one while
 * that is not eligible. So each key is in one cache only, and the rebalancer (`leaseholders`) decides which node serves it.
 */
export const primaryFirst: BalancerDefinition<PrimaryFirstOptions> = {
  name: 'primary-first',
  summary: 'Picks the first replica by the cluster map: the primary, or holder of the lease.',
  source: 'Ceph: reads go to the primary of the acting set; CockroachDB: to the leaseholder of a range.',
  complexity: 'Pick O(1); no memory.',
  weakness: 'A hot partition heats one node alone: it needs a rebalancer that moves primaries by load.',
  options,
  create: () => primary,
};
