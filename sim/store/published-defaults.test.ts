import { expect, it } from 'vitest';
import { balancers } from '../algorithms/balancers/registry.ts';
import { capsOf } from '../algorithms/rebalancers/container-balancer.ts';
import { rebalancers } from '../algorithms/rebalancers/registry.ts';
import { DEFAULT_BYTES_PER_NODE } from '../algorithms/rebalancers/threshold.ts';

const GIB = 1_073_741_824;

/**
 * What the originals ship with or their papers name. Options of our own, and those that a simulated cluster needs
 * otherwise, are not here.
 */
const published = [
  {
    of: 'NSDI ’24, baseline configuration: pool size, r_probe, r_remove, age, Q_RIF = 2^−1/4, δ',
    name: 'prequal',
    defaults: {
      poolSize: 16,
      probesPerRequest: 3,
      removalsPerRequest: 1,
      maxAgeMs: 1_000,
      hotQuantile: 0.84,
      reuseSlack: 1,
    },
  },
  {
    of: 'Slicer, OSDI ’16, section 4.4.1: 9 % and 1 % of the keys, 50 to 150 slices a task, twice the mean slice',
    name: 'weighted-move',
    defaults: { churn: 0.09, mergeChurn: 0.01, mergeAbove: 50, splitBelow: 150, splitFactor: 2 },
  },
  {
    of: 'Cruise Control, AnalyzerConfig: max.replicas.per.broker, disk.capacity.threshold, balance thresholds of replicas, disk, CPU, topics and leaders',
    name: 'goals',
    defaults: {
      maxReplicasPerNode: 10_000,
      diskCapacity: 0.8,
      replicaBalance: 1.1,
      diskBalance: 1.1,
      servedBalance: 1.1,
      topicBalance: 3,
      leaderBalance: 1.1,
    },
  },
  {
    of: 'CockroachDB 24.3: kv.allocator.qps_rebalance_threshold and range_rebalance_threshold',
    name: 'leaseholders',
    defaults: { threshold: 0.1, countThreshold: 0.05 },
  },
  {
    of: 'Elasticsearch 8.17: cluster.routing.allocation.disk.watermark and balance',
    name: 'watermarks',
    defaults: {
      low: 0.85,
      high: 0.9,
      lowHeadroomBytes: 200 * GIB,
      highHeadroomBytes: 150 * GIB,
      shardFactor: 0.45,
      indexFactor: 0.55,
      diskFactor: 2e-11,
      threshold: 1,
    },
  },
  {
    of: 'Ozone 2.2, hdds.container.balancer: utilization.threshold, datanodes.involved.max.percentage, size.moved.max, size.entering.target.max, size.leaving.source.max',
    name: 'container-balancer',
    defaults: { thresholdPercent: 10, maxInvolvedPercent: 20 },
  },
  {
    of: 'HDFS: balancer -threshold',
    name: 'threshold',
    defaults: { thresholdPercent: 10 },
  },
];

it.each(published)('$name has the defaults of $of', ({ name, defaults }) => {
  const { options } = balancers.get(name) ?? rebalancers.get(name) ?? {};
  expect(options?.parse({})).toMatchObject(defaults);
});

it('caps bytes as Ozone and dfs.balancer.max-size-to-move do, while a replica fits', () => {
  expect(capsOf({}, 5 * GIB)).toEqual({ maxBytes: 500 * GIB, maxBytesEntering: 26 * GIB, maxBytesLeaving: 26 * GIB });
  expect(DEFAULT_BYTES_PER_NODE).toBe(10 * GIB);
});
