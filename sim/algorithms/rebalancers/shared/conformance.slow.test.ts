import { expect, it } from 'vitest';
import { type RebalancerPromises, rebalancerConformance } from '../rebalance.conformance.ts';
import { rebalancers } from '../registry.ts';

const promises: Record<string, readonly RebalancerPromises[]> = {
  // The placement's target may be fuller than the current owner.
  'placement-target': [{ maximum: 'guarded' }],
  // A replica more or less is much for a light node and little for a heavy one, but counts alike.
  'greedy-exceptions': [
    { evens: 'replicas', weights: 'equal', options: { maxDeviation: 1 }, returns: 'guarded' },
    { evens: 'replicas', maximum: 'guarded', returns: 'guarded' },
  ],
  threshold: [{}, { options: { thresholdPercent: 2 } }],
  'container-balancer': [{}, { options: { thresholdPercent: 2, maxInvolvedPercent: 100 } }],
  watermarks: [{ evens: 'replicas', weights: 'equal' }],
  goals: [{ evens: 'replicas', weights: 'equal', returns: 'guarded' }],
  // By requests a new node may be given more bytes than its share.
  'weighted-move': [
    { options: { by: 'bytes' }, returns: 'guarded' },
    { maximum: 'guarded', returns: 'guarded' },
    { options: { mergeAbove: 1, mergeChurn: 0.2 }, maximum: 'guarded', returns: 'guarded' },
  ],
  // Beside the load they even out the number of replicas, whatever their size.
  leaseholders: [{ maximum: 'guarded', returns: 'guarded' }],
  'heat-split': [{ maximum: 'guarded', returns: 'guarded' }],
  'power-of-two': [{}],
  optimal: [{}, { options: { tolerance: 0 } }],
  none: [{ drains: false }],
  'hot-keys': [{ maximum: 'guarded' }, { options: { over: 'threshold', share: 0.05 }, maximum: 'guarded' }],
};

it('every shipped rebalancer is tested', () => {
  expect(Object.keys(promises)).toEqual([...rebalancers.keys()]);
});

for (const definition of rebalancers.values()) {
  for (const each of promises[definition.name] ?? []) rebalancerConformance(definition, each);
}
