import { type LoadSpec, loadsByPath } from '../../../traffic/schema.ts';
import type { TrialScenario } from '../../schema/scenario-schema.ts';

/** Whether something happens now and then that a few seconds may miss: a stall, a burst, or a move of popular keys. */
export function hasRareEvents({ cluster, traffic }: TrialScenario): boolean {
  const { clients, gateways, metadata, data } = cluster;
  const machines = [clients, gateways, metadata, data, ...Object.values(data.overrides)];
  return machines.some(({ cpu }) => cpu?.stalls) || loadsByPath(traffic).some(([, load]) => isIrregular(load));
}

/** Whether a few requests may cost far more than the others, so that a small sample can miss them. */
export function hasMixedRequests({ traffic }: TrialScenario): boolean {
  return loadsByPath(traffic).some(([, load], i) => i > 0 || !('sizes' in load) || load.sizes.kind !== 'fixed');
}

function isIrregular(load: LoadSpec): boolean {
  // A log or a profile may hold anything.
  if (!('phases' in load)) return true;
  const hasMovingKeys =
    load.keys.drift !== undefined ||
    load.phases.some((phase) => 'moveEvery' in (('hotKey' in phase && phase.hotKey) || phase));
  return hasMovingKeys || ['mmpp', 'on-off'].includes(load.arrivals.kind);
}
