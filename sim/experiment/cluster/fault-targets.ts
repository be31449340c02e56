import { FieldError } from '../../base/errors.ts';
import { didYouMean } from '../../base/names.ts';
import { isObject } from '../../input/fields.ts';
import { hasTag } from '../../record/schema.ts';
import { NodeNames } from '../../topology/node-names.ts';
import type { Scenario } from '../schema/scenario-schema.ts';
import { DynamicTargetResolver } from './live-roles.ts';
import { placesOfDataNodes } from './places.ts';

type Fault = Readonly<Record<string, unknown>>;

/** Fields of a fault that name nodes. */
const GROUPS = ['target', 'other'];

/** Applies `rename` to each node name in the faults' targets. `path` is the name's place in the scenario. */
export function mapFaultTargets<T extends Fault>(
  faults: readonly T[],
  rename: (name: string, path: string) => string,
): T[] {
  const renamed = (selector: unknown, path: string): unknown => {
    if (typeof selector === 'string') return rename(selector, path);
    if (Array.isArray(selector)) return selector.map((part) => renamed(part, path));
    return isObject(selector) && 'of' in selector ? { ...selector, of: renamed(selector['of'], path) } : selector;
  };
  return faults.map((fault, position) => {
    const groups = GROUPS.filter((group) => group in fault);
    const targets = groups.map((group) => [group, renamed(fault[group], `faults.${position}.${group}`)] as const);
    return { ...fault, ...Object.fromEntries(targets) };
  });
}

export function targetsIn(faults: readonly Fault[]): readonly string[] {
  const names: string[] = [];
  mapFaultTargets(faults, (name) => {
    names.push(name);
    return name;
  });
  return names;
}

/** The zones and racks in which faults would harm a service, as their targets name them. Gateways need no disk. */
export function domainsStruckIn(faults: Scenario['faults'], role: 'metadata' | 'gateway'): string[] {
  const harmful = faults.filter(
    ({ kind }) => hasTag(kind, 'process', 'cpu', 'network') || (role === 'metadata' && hasTag(kind, 'disk')),
  );
  return [...new Set(targetsIn(harmful))].filter((name) => /^(zone|rack):/.test(name));
}

/** Matches the fault targets that are valid in every cluster, such as `data-3`, `role:data` or `leader`. */
const GENERIC = new RegExp(
  `^(?:(?:data|gateway|metadata|client)-\\d+|all|zone|role|${new DynamicTargetResolver().names.join('|')})(?::|$)`,
);

/**
 * Translates the user's names of disks, hosts and racks in the faults: `osd.5` to `data-6`, `n2:9100` to `host:n2`.
 *
 * @throws UserError if the disks have names, and a fault's target is not in the cluster.
 */
export function withFaultTargetsResolved(scenario: Scenario, file: string): Scenario {
  const nodes = Object.entries(scenario.cluster.data.overrides).map(([id, node]) => ({ id, ...node }));
  const names = new NodeNames(nodes);
  const rackCalled = (name: string) => {
    const places = placesOfDataNodes(scenario.cluster).filter(({ rack }) => [name, `r${name}`].includes(rack));
    const [target, ...others] = new Set(places.map(({ zone, rack }) => `rack:${zone}/${rack}`));
    return others.length > 0 ? undefined : target;
  };
  // The numbers of a listed cluster may have gaps, so that the node called `data-9` has a lower id.
  const renumbered = new Map(nodes.flatMap(({ id, name = '' }) => (isBeyondCount(name, scenario) ? [[name, id]] : [])));
  const isAdding = (path: string) => scenario.faults[Number(path.split('.')[1])]?.kind === 'add-nodes';
  const resolved = (written: string, path: string): string => {
    const [, prefix = '', name = written] = /^(host|rack|rack-of):(.*)/.exec(written) ?? [];
    const id = isAdding(path) ? undefined : renumbered.get(name);
    if (id !== undefined && prefix !== 'host') return written.replace(name, id);
    if (GENERIC.test(name) || (prefix === 'host' && nodes.some(({ host }) => host === name))) return written;
    const isHostLike = ({ host = '' }) => name.length > 1 && host.startsWith(name.slice(0, -1));
    if (name.endsWith('*') && (name === 'host-*' || nodes.some(isHostLike))) return written;
    if (prefix === 'rack-of') return `rack-of:${resolved(name, path)}`;
    if (prefix === 'rack') return rackCalled(name) ?? written;
    if (nodes.some(({ group }) => group === written)) return `group:${written}`;
    const target = names.targetOf(name) ?? (/^\d+$/.test(written) ? undefined : rackCalled(written));
    const [example] = nodes.flatMap((node) => node.name ?? []);
    if (target !== undefined || example === undefined || written === 'servers') return target ?? written;
    const hint = didYouMean(
      name,
      nodes.flatMap((node) => [node.name ?? node.id, node.host ?? node.id]),
    );
    throw new FieldError([
      { file, path, found: `'${written}'${hint}`, accepted: `an imported disk, host or rack, such as ${example}` },
    ]);
  };
  return { ...scenario, faults: mapFaultTargets(scenario.faults, resolved) };
}

function isBeyondCount(name: string, { cluster }: Scenario): boolean {
  return Number(/^data-(\d+)$/.exec(name)?.[1]) > cluster.data.count;
}

/** Replaces node ids such as `data-6` in a message of the store with the names of the imported disks. */
export function replaceNodeIdsWithNames(text: string, { data }: Scenario['cluster']): string {
  return text.replace(/\bdata-\d+\b/g, (id) => data.overrides[id]?.name ?? id);
}
