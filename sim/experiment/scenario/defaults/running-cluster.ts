import { hasTag, isOperatorQuery } from '../../../record/schema.ts';
import { isLongRun, MIN_REPLICAS_PER_DISK, recommendedPartitionCount } from '../../real-size.ts';
import { redundancySchemeOf } from '../../schema/cluster-code.ts';
import type { TrialScenario } from '../../schema/scenario-schema.ts';
import { type Override, overrides } from '../file/override.ts';
import { valueAt } from '../file/set-path.ts';
import { chooseKeys } from './keys.ts';
import { chooseRepairRules } from './repair-rules.ts';
import { chooseServices } from './services.ts';
import { SHARED, type SharedDefaults } from './settings.ts';

type Variants = readonly {
  readonly scenario: TrialScenario;
  readonly unwritten?: { readonly defaultable: readonly string[] };
}[];

/**
 * The defaults that make a scenario's cluster one that has been running: at rest, sized for its disks, and built to
 * outlive a failure domain. Each is the largest that any variant needs, so that all variants play the same cluster.
 */
export function chooseRunningCluster(variants: Variants): SharedDefaults {
  const scenarios = variants.map(({ scenario }) => scenario);
  const long = scenarios.filter(isLongRun);
  return {
    // Without any event, the rebalancer's first moves are what the scenario asks about.
    ...(scenarios.some(hasEvent) && { [SHARED.start]: 'settled' }),
    ...choosePartitions(scenariosThatTake(SHARED.partitions, variants)),
    ...chooseServices(scenarios),
    ...chooseKeys(long),
    ...(long.some(hasOutage) && chooseRepairRules(long)),
  };
}

/** The defaults that change some variant. Without any, the scenario need not be loaded again. */
export function asOverrides(defaults: SharedDefaults, variants: Variants): Override[] {
  return overrides('default', defaults).filter(({ path, value }) =>
    scenariosThatTake(path, variants).some(
      (scenario) => JSON.stringify(valueAt(scenario, path)) !== JSON.stringify(value),
    ),
  );
}

/** The number of partitions that gives each running disk enough replicas. */
function partitionsNeededBy(scenario: TrialScenario): number {
  const { width } = redundancySchemeOf(scenario.cluster);
  return recommendedPartitionCount(
    scenario.cluster.data.count,
    width,
    isLongRun(scenario) ? undefined : MIN_REPLICAS_PER_DISK,
  );
}

function choosePartitions(scenarios: readonly TrialScenario[]): SharedDefaults {
  const counts = scenarios.flatMap((scenario) => [scenario.cluster.partitions, partitionsNeededBy(scenario)]);
  return { [SHARED.partitions]: Math.max(1, ...counts) };
}

function scenariosThatTake(path: string, variants: Variants): TrialScenario[] {
  return variants.flatMap(({ scenario, unwritten }) => (unwritten?.defaultable.includes(path) ? scenario : []));
}

function hasEvent({ faults }: TrialScenario): boolean {
  return faults.some((fault) => !isOperatorQuery(fault) && !fault['isListed']);
}

function hasOutage({ faults }: TrialScenario): boolean {
  return faults.some(({ kind }) => hasTag(kind, 'restarts'));
}
