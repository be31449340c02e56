import type { TrafficPlan } from '../../traffic/plan.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { hasCustomLayer } from '../custom/load-parts.ts';
import type { TrialScenario } from '../scenario.ts';
import { fillInBulk, type LoadedObject } from './bulk-fill.ts';
import { fillStore } from './stock.ts';

/** Fewer keys are put in about two seconds of processor time. */
const BULK_ABOVE_KEYS = 20_000;

/**
 * Stores the objects that must exist at time 0.
 *
 * @param runUntil - Lets virtual time pass until the condition holds.
 * @param onLoaded - Gets the objects that no client has put.
 */
export function fill(
  cluster: Cluster,
  scenario: TrialScenario,
  { keySpace, keyCount }: TrafficPlan,
  runUntil: (condition: () => boolean) => void,
  onLoaded: (object: LoadedObject) => void = () => {},
): void {
  // A layer may change what is stored, and a cache keeps what its client wrote.
  const needsPuts = hasCustomLayer(scenario) || cluster.clients.some(({ cache }) => cache !== undefined);
  const way = scenario.fill ?? (needsPuts || keyCount <= BULK_ABOVE_KEYS ? 'clients' : 'bulk');
  const puts = fillStore(
    cluster.clients,
    way === 'bulk' ? fillInBulk(cluster, keySpace, runUntil, onLoaded) : keySpace,
  );
  puts.start();
  runUntil(() => puts.done);
}
