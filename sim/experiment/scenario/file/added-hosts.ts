import { sumOf } from '../../../base/collections.ts';
import { FieldError, type FieldIssue } from '../../../base/errors.ts';
import { show } from '../../../input/fields.ts';
import { addedCountSchema, addsByCount } from '../../cluster/added-nodes.ts';
import { targetsIn } from '../../cluster/fault-targets.ts';

/** Decides which hosts the `add-nodes` of an unvalidated scenario start. */

type Fields = Readonly<Record<string, unknown>>;

export interface Host {
  readonly name: string;
  readonly group: string | undefined;
  readonly disks: number;
  readonly isStandby: boolean;
  /** What its group says about each disk. */
  readonly settings: Fields;
}

const isAdding = ({ kind }: Fields) => kind === 'add-nodes';

/** The hosts after the first `running` that these faults add, by number or by name. */
export function standbyHostsNeededBy(faults: readonly Fields[], running: number, disksPerHost: number): number {
  const counted = sumOf(faults.filter(addsByCount), (fault) => numberAddedBy(fault) ?? 0);
  const numbers = [...hostsNamedIn(faults)].map((name) => {
    const [, kind, number] = /^(host|data)-(\d+)$/.exec(name) ?? [];
    return Math.ceil(Number(number) / (kind === 'data' ? disksPerHost : 1)) - running;
  });
  const named = [...new Set(numbers)].filter((number) => number > 0);
  return named.reduce((most, number) => Math.max(most, number), counted + named.length);
}

/**
 * Gives each `add-nodes` with `hosts` its targets: the next hosts on standby that no other one names.
 *
 * @throws FieldError if a fault adds disks by number, a running group, or more hosts than stand by
 */
export function withAddedHostsNamed(faults: readonly Fields[], hosts: readonly Host[]): Fields[] {
  const named = hostsNamedIn(faults);
  const hostOfDisks = hosts.flatMap(({ name, disks }) => new Array<string>(disks).fill(name));
  const taken = new Set([...named].map((name) => hostOfDisks[Number(/^data-(\d+)$/.exec(name)?.[1]) - 1] ?? name));
  return faults.map((fault, position) => {
    if (!isAdding(fault)) return fault;
    const path = `faults.${fault['repeatOf'] ?? position}`;
    const groups = groupsNamedBy(fault, hosts);
    const running = hosts.find(({ group = '', isStandby }) => !isStandby && groups.includes(group));
    if (running !== undefined) {
      const problem = `missing, but ${path} adds this group`;
      throw new FieldError([{ path: `cluster.data.groups.${running.group}.standby`, problem, accepted: 'true' }]);
    }
    if (!addsByCount(fault)) return fault;
    const { hosts: _hosts, count: _count, ...rest } = fault;
    const spare = hosts.filter(({ group = '', isStandby }) => isStandby && (!groups.length || groups.includes(group)));
    const wanted = numberAddedBy(fault) ?? 0;
    const added = spare.filter(({ name }) => !taken.has(name)).slice(0, wanted);
    const issue = numberIssueOf(fault, hosts) ?? supplyIssueOf(fault, groups, spare, wanted - added.length);
    const field = fault['count'] === undefined ? 'hosts' : 'count';
    if (issue !== undefined) throw new FieldError([{ path: `${path}.${field}`, ...issue }]);
    for (const { name } of added) taken.add(name);
    return { ...rest, target: added.map(({ name }) => `host:${name}`) };
  });
}

/**
 * Reads the `hosts` of an `add-nodes` as its `count`, in a cluster that is not written as hosts.
 *
 * @throws FieldError if its nodes name their hosts, since the disks of a new host are then unknown
 */
export function withHostsAddedAsNodes(faults: readonly Fields[], nodes: readonly Fields[]): Fields[] {
  return faults.map((fault, position) => {
    const { hosts, ...rest } = fault;
    if (!isAdding(fault) || hosts === undefined) return fault;
    const issue = nodes.some(({ host }) => host !== undefined)
      ? { found: 'a cluster without `cluster.data.hosts`', accepted: '`count`, the number of new data nodes' }
      : numberIssueOf(fault, []);
    if (issue !== undefined) throw new FieldError([{ path: `faults.${position}.hosts`, ...issue }]);
    return { ...rest, count: hosts };
  });
}

function numberAddedBy({ hosts, count }: Fields): number | undefined {
  return addedCountSchema.safeParse(hosts ?? count).data;
}

function hostsNamedIn(faults: readonly Fields[]): Set<string> {
  return new Set(targetsIn(faults.filter(isAdding)).map((name) => name.replace(/^host:/, '')));
}

function groupsNamedBy(fault: Fields, hosts: readonly Host[]): string[] {
  const names = targetsIn([fault]).map((name) => name.replace(/^group:|-\*$/, ''));
  return names.filter((name) => hosts.some(({ group }) => group === name));
}

type Issue = Omit<FieldIssue, 'path'>;

function numberIssueOf(fault: Fields, hosts: readonly Host[]): Issue | undefined {
  const { hosts: ofHosts, count } = fault;
  if (count !== undefined && ofHosts !== undefined) return { found: '`hosts` too', accepted: 'one of the two' };
  if (count !== undefined && hosts.some(({ disks }) => disks > 1))
    return {
      found: `${show(count)}, which could be disks or hosts`,
      advice: 'write the number of new hosts as `hosts`',
    };
  if (numberAddedBy(fault) === undefined) return { found: show(ofHosts ?? count), accepted: 'a whole number from 1' };
  return undefined;
}

function supplyIssueOf(
  fault: Fields,
  named: readonly string[],
  spare: readonly Host[],
  lacking: number,
): Issue | undefined {
  const groups = [...new Set(spare.flatMap(({ group }) => group ?? []))];
  const targets = groups.map((group) => `\`target: group:${group}\``).join(' or ');
  if (targetsIn([fault]).length > named.length)
    return { found: 'a target too', accepted: targets === '' ? 'one of the two' : `beside ${targets}` };
  if (groups.length > 1 && named.length === 0) return { found: 'several groups on standby', advice: `add ${targets}` };
  if (lacking === 0) return undefined;
  if (spare.length === 0)
    return { found: 'no group on standby', advice: 'describe the new hosts as a group with `standby: true`' };
  return {
    found: `more new hosts than the ${spare.length} on standby`,
    advice: `raise cluster.data.groups.${groups[0]}.hosts`,
  };
}
