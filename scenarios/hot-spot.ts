import { defineScenario } from 'evenkeel';

export default defineScenario({
  name: 'hot-spot',
  question:
    'A few keys are asked for most, and neighbouring partitions live together. What relieves the nodes that have them: moving what is hot, copying it, or handing leases over?',
  hypothesis:
    'Left alone, the hottest node serves nearly twice the mean. Splitting hot ranges and moving the parts brings that to about 1.5; more copies of the partitions with hot keys come nearly as far for a tenth of the bytes. No node is saturated, so p99 does not fall, and it rises where much is copied. Where all reads go to one replica, the hottest node has nearly three times the mean, and handing leases over brings that to two.',
  predictions: [
    { figure: 'peakToMean', best: ['heat-split', 'weighted-move', 'hot-keys'] },
    { figure: 'peakToMean', worst: ['fixed-leases'] },
  ],
  duration: '50s',
  warmup: '20s',
  cluster: {
    data: { count: 12 },
    gateways: { count: 2 },
    clients: { count: 6 },
    partitions: 256,
    placement: 'ranges',
    rebalancer: 'none',
  },
  traffic: {
    rate: 500,
    keys: { count: 5_000, popularity: { kind: 'zipf', exponent: 1.1 } },
    sizes: { kind: 'lognormal', medianBytes: '16kb', sigma: 1, maxBytes: '1mb' },
    mix: { get: 0.97, put: 0.03 },
  },
  // Puts before time 0 would count as heat.
  fill: 'bulk',
  faults: [],
  variants: {
    none: {},
    'heat-split': { rebalancer: 'heat-split' },
    'weighted-move': { rebalancer: 'weighted-move' },
    'hot-keys': { rebalancer: { name: 'hot-keys', options: { over: 'none' } } },
    'fixed-leases': { balancer: 'primary-first' },
    leaseholders: { balancer: 'primary-first', rebalancer: 'leaseholders' },
  },
  answeredBy: ['peakToMean', 'getP99Ms', 'bytesMoved'],
  baseline: 'none',
  seeds: 3,
});
