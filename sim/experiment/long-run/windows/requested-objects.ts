import { Kernel } from '../../../simulator/kernel/kernel.ts';
import type { TrafficPlan } from '../../../traffic/plan.ts';
import type { StoredObject } from '../../../traffic/request.ts';
import { anyVariantHasReadCache } from '../../cluster/machines.ts';
import type { Trial } from '../../trial-input.ts';
import { hasClientCache } from '../../workload/fill.ts';

/**
 * The objects that a window must store: those that its traffic names in so many passes. Caches and lists depend on the
 * other objects too, and the requests of a closed loop are not known beforehand, so these get all objects.
 */
export function* requestedObjects(trial: Trial, plan: TrafficPlan, passes: number): Generator<StoredObject> {
  const keys = requestedKeys(trial, plan, passes);
  for (const object of plan.keySpace) if (keys === 'all' || keys.has(object.key)) yield object;
}

function requestedKeys({ seed, variant: { scenario } }: Trial, plan: TrafficPlan, passes: number) {
  if (plan.isClosed || anyVariantHasReadCache(scenario.cluster) || hasClientCache(scenario)) return 'all';
  // A kernel with the window's seed draws the window's requests.
  const kernel = new Kernel(String(seed));
  const keys = new Set<string>();
  for (let pass = 0; pass < passes; pass++)
    for (const { source } of plan.loads((purpose) => kernel.stream(purpose)))
      for (let request = source.next(); request !== undefined; request = source.next()) {
        if (request.op === 'list') return 'all';
        keys.add(request.key).add(request.detail?.from ?? request.key);
      }
  return keys;
}
