import { type FieldIssue, issuesOf } from '../../../base/errors.ts';
import { TargetResolver } from '../../../simulator/faults/targets.ts';
import { Kernel } from '../../../simulator/kernel/kernel.ts';
import { World } from '../../../simulator/world.ts';
import { type ClusterNode, layOutClusterNodes, roleAndConfigOf } from '../../cluster/components.ts';
import { targetsIn } from '../../cluster/fault-targets.ts';
import { DynamicTargetResolver } from '../../cluster/live-roles.ts';
import { mergeMachineSpec } from '../../cluster/machines.ts';
import { placesOfDataNodes } from '../../cluster/places.ts';
import { toFaultSpecs, validationOnlyFaultRegistry } from '../../faults/faults.ts';
import { writtenFaults } from '../../faults/repeats.ts';
import type { TrialScenario } from '../../schema/scenario-schema.ts';

/**
 * Finds the errors that show only once the nodes are laid out: in the store's settings, and in the targets of faults.
 * No component starts, so no custom code runs.
 */
export function settingAndFaultTargetIssues(scenario: TrialScenario): readonly FieldIssue[] {
  return orRefusal(() => {
    const nodes = layOutClusterNodes(scenario.cluster);
    const oneOfEachRole = new Map(nodes.map((node) => [node.role, node])).values();
    const ofSettings = [...oneOfEachRole].flatMap((node) =>
      orRefusal(() => {
        roleAndConfigOf(node, nodes, scenario.cluster);
        return [];
      }),
    );
    return [...ofSettings, ...targetIssues(scenario, nodes)];
  });
}

function orRefusal(findIssues: () => FieldIssue[]): readonly FieldIssue[] {
  try {
    return findIssues();
  } catch (error) {
    return issuesOf(error);
  }
}

function* targetIssues({ cluster, faults }: TrialScenario, nodes: readonly ClusterNode[]): Generator<FieldIssue> {
  if (faults.length === 0) return;
  const { latency, bandwidthPerS } = cluster.network;
  const world = new World(new Kernel('targets'), { latency, bandwidthBytesPerS: bandwidthPerS, lossRate: 0 }, () => {});
  for (const { id, role, zone, rack } of nodes) {
    const { host = id, group } = cluster.data.overrides[id] ?? {};
    world.addNode({ id, role, zone, rack, host, ...(group && { group }), ...mergeMachineSpec(role) }, () => {});
  }
  const targets = new TargetResolver(world, new DynamicTargetResolver());
  for (const [position, spec] of toFaultSpecs(writtenFaults(faults)).entries()) {
    const { selectors, acceptedTargets } = validationOnlyFaultRegistry().get(spec.kind).bind(spec);
    const groups = [['target', spec.target ?? []] as const, ...selectors];
    for (const [field, selector] of groups.flatMap(([name, group]) =>
      [group].flat().map((part) => [name, part] as const),
    )) {
      const issue = targets.issueOf(selector, [], acceptedTargets);
      if (issue !== undefined) yield { ...issue, path: `faults.${position}.${field}` };
    }
  }
}

/** Refuses a fault on a zone or rack that is the whole cluster only because no others are written. */
export function wholeClusterStruckIssues({ cluster, faults }: TrialScenario, hasOneDefaultZone: boolean): FieldIssue[] {
  const places = placesOfDataNodes(cluster);
  const isOne = (level: 'zone' | 'rack') => new Set(places.map((place) => place[level])).size === 1;
  if (!hasOneDefaultZone || !isOne('zone')) return [];
  const edits = { zone: '`cluster.zones: 3`', ...(isOne('rack') && { rack: '`cluster.racksPerZone: 4`' }) };
  return writtenFaults(faults).flatMap((fault, position) =>
    Object.entries(edits).flatMap(([level, edit]) => {
      const target = targetsIn([fault]).find((name) => name.startsWith(`${level}:`));
      const found = `'${target}', but all hosts are in one ${level}`;
      return target ? { path: `faults.${position}.target`, found, advice: `write your ${level}s, as in ${edit}` } : [];
    }),
  );
}
