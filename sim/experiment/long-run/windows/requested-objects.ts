import { Kernel } from '../../../simulator/kernel/kernel.ts';
import type { TrafficPlan } from '../../../traffic/plan.ts';
import type { StoredObject } from '../../../traffic/request.ts';
import { whyWindowsStoreAll } from '../../demand/stored-keys.ts';
import type { Trial } from '../../trial-input.ts';

/** Lists need this many objects of a load: a full page for each of the 256 folders of generated keys. */
const LISTED_OBJECTS = 256_000;

/** The objects that a window must store: usually those that its traffic names in so many passes. */
export function requestedObjects({ seed, variant }: Trial, plan: TrafficPlan, passes: number): Iterable<StoredObject> {
  if (whyWindowsStoreAll(variant.scenario) !== undefined) return plan.keySpace;
  // A kernel with the window's seed draws the window's requests.
  const kernel = new Kernel(String(seed));
  const keys = new Set<string>();
  let hasLists = false;
  for (let pass = 0; pass < passes; pass++)
    for (const { source } of plan.loads((purpose) => kernel.stream(purpose)))
      for (let request = source.next(); request !== undefined; request = source.next()) {
        hasLists ||= request.op === 'list';
        keys.add(request.key).add(request.detail?.from ?? request.key);
      }
  // An object that is only listed needs no blocks.
  return Array.from(plan.selectObjects(keys, hasLists ? LISTED_OBJECTS : 0), (object) =>
    keys.has(object.key) ? object : { ...object, sizeBytes: 0 },
  );
}
