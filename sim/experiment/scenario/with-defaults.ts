import { itemAt } from '../../base/collections.ts';
import { isUserError } from '../../base/errors.ts';
import { recordingsIn } from '../../traffic/open.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import { isLongRun } from '../real-size.ts';
import { frontEndsNeededBy } from './defaults/front-ends.ts';
import { defaultsTakenBy } from './defaults/of-variant.ts';
import { asOverrides, chooseRunningCluster } from './defaults/running-cluster.ts';
import { SHARED, type SharedDefaults, withDefaults, withoutSharedDefaults } from './defaults/settings.ts';
import type { Override } from './file/override.ts';
import { loadScenario, resolveVariant } from './load.ts';
import type { LoadedScenario, ResolvedVariant } from './loaded-scenario.ts';
import { openVariantTraffic } from './traffic.ts';

/**
 * Chooses the defaults of a running cluster for a scenario that was loaded without them. The variants that are not to
 * run count too, so that `--variants` and `--shard` change no trial.
 */
export async function chooseClusterDefaults(root: string, loaded: LoadedScenario): Promise<Override[]> {
  const variants = Object.keys(loaded.scenario.variants).map((name) => resolveVariant(loaded, name));
  const running = chooseRunningCluster(variants);
  const long = variants.flatMap((variant) => {
    const { scenario, unwritten } = variant;
    if (!isLongRun(scenario)) return [];
    const taken = defaultsTakenBy(scenario, unwritten?.defaultable ?? [], running);
    return { ...variant, scenario: withDefaults(scenario, taken) };
  });
  return asOverrides({ ...running, ...(await chooseFrontEnds(root, long)) }, variants);
}

/** Loads a scenario with the defaults that a command with these settings would choose. */
export async function loadWithClusterDefaults(
  root: string,
  reference: string,
  overrides: readonly Override[],
): Promise<LoadedScenario> {
  const asked = await loadScenario(root, reference, withoutSharedDefaults(overrides));
  const defaults = await chooseClusterDefaults(root, asked);
  return defaults.length === 0 ? asked : loadScenario(root, reference, [...asked.overrides, ...defaults]);
}

async function chooseFrontEnds(root: string, variants: readonly ResolvedVariant[]): Promise<SharedDefaults> {
  const counts: Record<string, number> = {};
  // Variants that differ only in their algorithms have the same demand.
  const byDemand = Map.groupBy(variants, ({ scenario: { traffic, duration, faults, cluster } }) => {
    const { balancer, placement, rebalancer, start, ...hardware } = cluster;
    return JSON.stringify([traffic, duration, faults, hardware]);
  });
  for (const variant of Array.from(byDemand.values(), (same) => itemAt(same, 0))) {
    const { defaultable = [] } = variant.unwritten ?? {};
    const groups = (['gateways', 'clients'] as const).filter((group) => defaultable.includes(SHARED[group]));
    const plan = groups.length === 0 ? undefined : await openTrafficIfValid(root, variant);
    if (plan === undefined) continue;
    const needed = frontEndsNeededBy(variant.scenario, plan);
    for (const group of groups) counts[SHARED[group]] = Math.max(counts[SHARED[group]] ?? 0, needed[group]);
  }
  return counts;
}

/** The traffic on the first seed; undefined if it is wrong, which counts only if that variant is to run. */
export async function openTrafficIfValid(root: string, variant: ResolvedVariant): Promise<TrafficPlan | undefined> {
  try {
    return await openVariantTraffic(recordingsIn(root), variant, 1);
  } catch (error) {
    if (isUserError(error)) return undefined;
    throw error;
  }
}
