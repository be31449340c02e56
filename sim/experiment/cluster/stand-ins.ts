import { hasTag } from '../../record/schema.ts';
import { type RawScenarioWithWarnings, type Warning, warning } from '../warning.ts';
import { mapFaultTargets, targetsIn } from './fault-targets.ts';

/** How many active and standby data nodes a scenario generates. */
export interface DataNodeCounts {
  readonly count: number;
  readonly standby: number;
}

/** Faults as a scenario's author writes them. */
type Faults = readonly Readonly<Record<string, unknown>>[];

/**
 * If the imported cluster is this many times as large as the scenario's own, a given node may get almost no traffic, so
 * a fault that slows one node is retargeted to the hottest.
 */
const MIN_GROWTH = 2;

/**
 * Retargets the faults of a scenario whose data nodes were replaced by an imported cluster of `count` nodes. Standby
 * nodes still come after all others. If a fault names a node that the cluster lacks, the last node that no fault names
 * takes its place, so that two faults do not hit the same node.
 *
 * @param troubled - The nodes that are down, leaving or joining. The cluster counts as lacking them.
 */
export function withSubstituteTargets(
  faults: Faults,
  before: DataNodeCounts,
  count: number,
  troubled: ReadonlySet<string> = new Set(),
): { faults: Faults } & Pick<RawScenarioWithWarnings, 'warnings'> {
  const named = new Set(targetsIn(faults));
  const free = Array.from({ length: count }, (_, i) => `data-${count - i}`).filter((id) => !troubled.has(id));
  const unnamed = free.filter((name) => !named.has(name));
  const standIns = new Map<string, string>();
  for (const name of named) {
    const number = nodeNumberOf(name);
    if (number > before.count && number <= before.count + before.standby)
      standIns.set(name, `data-${count + number - before.count}`);
    else if ((number > count || troubled.has(name)) && number <= before.count)
      standIns.set(name, unnamed.shift() ?? free[standIns.size % free.length] ?? name);
  }
  const slowed = count >= MIN_GROWTH * before.count ? soleSlowNode(faults) : undefined;
  if (slowed !== undefined && nodeNumberOf(slowed) <= before.count) standIns.set(slowed, 'hottest');
  const warnings: Warning[] = [];
  const renamed = mapFaultTargets(faults, (name, path) => {
    const standIn = standIns.get(name);
    if (standIn !== undefined && nodeNumberOf(name) <= before.count)
      warnings.push(warning(path, 'stand-in-target', { target: name, standIn, disks: count }));
    return standIn ?? name;
  });
  return { faults: renamed, warnings };
}

/** The node that the faults slow down, if there is exactly one and no other fault names it. */
function soleSlowNode(faults: Faults): string | undefined {
  const [slowed, ...others] = targetsIn(faults.filter(({ kind }) => hasTag(kind, 'slows')));
  return others.length === 0 && targetsIn(faults).filter((name) => name === slowed).length === 1 ? slowed : undefined;
}

/** The number in a data node's id, such as 8 for `data-8`; NaN for other selectors. */
function nodeNumberOf(name: string): number {
  return Number(/^data-(\d+)$/.exec(name)?.[1]);
}
