import { z } from 'zod';
import { propertiesOf, sumOf } from '../../../base/collections.ts';
import { FieldError, type FieldIssue } from '../../../base/errors.ts';
import { didYouMean } from '../../../base/names.ts';
import { isObject, show } from '../../../input/fields.ts';
import { fieldIssueOf } from '../../../input/readable-issues.ts';
import { MAX_DISKS } from '../../../topology/too-large.ts';
import { targetsIn } from '../../cluster/fault-targets.ts';
import { placeInTurn } from '../../cluster/places.ts';
import { splitDiskSizeAndSpeeds } from '../../schema/disks.ts';
import { hostsSchema } from '../../schema/hosts.ts';
import { scenarioSchema } from '../../schema/scenario-schema.ts';
import { type Host, standbyHostsNeededBy, withAddedHostsNamed, withHostsAddedAsNodes } from './added-hosts.ts';
import { parseQuantities } from './quantities.ts';
import { valueAt } from './set-path.ts';

type Fields = Readonly<Record<string, unknown>>;

const { shape } = scenarioSchema.shape.cluster;
const writtenSchema = z.object({
  cluster: z.object({
    zones: shape.zones.unwrap().optional(),
    racksPerZone: shape.racksPerZone,
    data: hostsSchema.extend({ standby: shape.data.shape.standby }),
  }),
});
type Written = z.output<typeof writtenSchema>['cluster'];

/** Hosts are the failure domain unless zones are written. Three zones would each need a third of the data. */
const ONE_ZONE = ['a'];

/**
 * Expands an unvalidated scenario's `hosts`, `disksPerHost` and `groups` into `count`, `standby` and `overrides`.
 * Variants, sweeps and `--set` must have been applied.
 *
 * @throws FieldError if the hardware is described twice or in part, or if a fault does not fit it
 */
export function withHostsExpanded(raw: unknown, file: string): unknown {
  const cluster = valueAt(raw, 'cluster');
  const data = valueAt(cluster, 'data');
  if (!isObject(raw) || !isObject(cluster) || !isObject(data)) return raw;
  const faults = Array.isArray(raw['faults']) && raw['faults'].every(isObject) ? raw['faults'] : undefined;
  try {
    const expanded = isWrittenAsHosts(raw) ? expandHosts(cluster, data, faults) : completeNodes(cluster, data, faults);
    return { ...raw, cluster: expanded.cluster, ...(faults && { faults: expanded.faults }) };
  } catch (error) {
    throw error instanceof FieldError ? new FieldError(error.issues, { file }) : error;
  }
}

export function isWrittenAsHosts(raw: unknown): boolean {
  return hostsSchema.keyof().options.some((field) => valueAt(raw, `cluster.data.${field}`) !== undefined);
}

function expandHosts(cluster: Fields, data: Fields, faults: readonly Fields[] = []) {
  const { hosts: _hosts, disksPerHost: _disksPerHost, groups: _groups, ...shared } = data;
  const written = parseWritten(cluster);
  const issue = formIssueOf(data, written.data) ?? capacityIssueOf(data) ?? zoneIssueOf(written);
  if (issue !== undefined) throw new FieldError([issue]);
  const hosts = hostsOf(written.data, propertiesOf(data['groups']), faults);
  const disks = disksOf(hosts, written, propertiesOf(data['overrides']));
  const running = disks.filter(({ host }) => !host.isStandby);
  const zones = written.zones ?? [...new Set(running.map(({ override }) => override['zone']))];
  const places = disks.map(({ override }) => override);
  checkStruckDomains(faults, cluster, places);
  const overrides = Object.fromEntries(disks.map(({ id, override }) => [id, override]));
  const size = { count: running.length, standby: disks.length - running.length };
  return {
    cluster: { ...cluster, zones, data: { ...shared, ...size, overrides } },
    faults: withAddedHostsNamed(faults, hosts),
  };
}

/** Data nodes that are counted may name their hosts in overrides, which then stand in one zone too. */
function completeNodes(cluster: Fields, data: Fields, faults: readonly Fields[] = []) {
  const nodes = Object.values(propertiesOf(data['overrides'])).map(propertiesOf);
  const running = Array.from(
    { length: Math.min(Number(data['count']) || 0, nodes.length + 1) },
    (_, i) => propertiesOf(propertiesOf(data['overrides'])[`data-${i + 1}`])['host'],
  );
  const isOfHostsAlone =
    cluster['zones'] === undefined &&
    !running.includes(undefined) &&
    new Set(running).size < running.length &&
    nodes.every(({ zone }) => zone === undefined);
  if (isOfHostsAlone) checkStruckDomains(faults, cluster, nodes);
  return {
    cluster: isOfHostsAlone ? { ...cluster, zones: ONE_ZONE } : cluster,
    faults: withHostsAddedAsNodes(faults, nodes),
  };
}

function parseWritten(cluster: Fields): Written {
  const parsed = writtenSchema.safeParse({ cluster: parseQuantities(cluster, 'cluster') }, { reportInput: true });
  if (parsed.success) return parsed.data.cluster;
  throw new FieldError(parsed.error.issues.map((issue) => fieldIssueOf(issue, 'scenario')));
}

function formIssueOf(data: Fields, { groups, standby }: Written['data']): FieldIssue | undefined {
  const [first, second] = ['count', 'hosts', 'groups'].filter((field) => data[field] !== undefined);
  if (valueAt(data, 'overrides.data-1.name') !== undefined && first === 'count')
    return {
      path: `cluster.data.${second ?? 'disksPerHost'}`,
      found: 'beside an imported cluster, which has its own hosts',
      accepted: 'one of cluster.import, count, hosts and groups',
    };
  if (second !== undefined)
    return {
      path: `cluster.data.${second}`,
      found: `\`${first}\` too`,
      accepted: 'one of count, hosts and groups',
      ...(second === 'groups' && { advice: 'write all hardware as groups, as in `old: { hosts: 8 }`' }),
    };
  if (first === 'count' || first === undefined)
    return { path: 'cluster.data.disksPerHost', found: 'no `hosts`', accepted: 'beside `hosts`, in place of `count`' };
  if (groups === undefined) return undefined;
  if (standby > 0)
    return { path: 'cluster.data.standby', found: '`groups` too', accepted: '`standby: true` in the group that joins' };
  if (Object.values(groups).every((group) => group.standby))
    return { path: 'cluster.data.groups', found: 'no running host', accepted: 'at least one group without `standby`' };
  return undefined;
}

/** Beside disks of real size, those of the small default size would get next to no data. */
function capacityIssueOf(data: Fields): FieldIssue | undefined {
  const groups = propertiesOf(data['groups']);
  const hasSize = (name: string) => valueAt(groups[name], 'disk.capacity') !== undefined;
  const sized = Object.keys(groups).find(hasSize);
  const unsized = Object.keys(groups).find((name) => !hasSize(name));
  if (sized === undefined || unsized === undefined || valueAt(data, 'disk.capacity') !== undefined) return undefined;
  return {
    path: `cluster.data.groups.${unsized}.disk.capacity`,
    problem: `missing, but the group ${sized} has one`,
    accepted: 'a size here, or one for all groups as cluster.data.disk.capacity',
  };
}

/** A group on standby may open a new zone. */
function zoneIssueOf({ zones, data: { groups = {} } }: Written): FieldIssue | undefined {
  const [name, { zone = '' } = {}] =
    Object.entries(groups).find(([, { zone, standby }]) => zone && !standby && zones?.includes(zone) === false) ?? [];
  if (name === undefined) return undefined;
  return { path: `cluster.data.groups.${name}.zone`, found: `'${zone}'`, accepted: zones?.join(', ') };
}

/** The hosts in the order of their disks' numbers. */
function hostsOf(data: Written['data'], rawGroups: Fields, faults: readonly Fields[]): Host[] {
  const { hosts = 0, disksPerHost = 1, standby, groups } = data;
  const spare = Math.max(standby, standbyHostsNeededBy(faults, hosts));
  const batches = groups
    ? Object.entries(groups).map(([group, each]) => ({ group, first: 1, ...each }))
    : [
        { group: undefined, first: 1, hosts, disksPerHost, standby: false },
        { group: undefined, first: hosts + 1, hosts: spare, disksPerHost, standby: true },
      ];
  const total = sumOf([...batches], (batch) => batch.hosts * (batch.disksPerHost ?? disksPerHost));
  if (total > MAX_DISKS)
    throw new FieldError([{ path: 'cluster.data', found: `${total} disks`, accepted: `at most ${MAX_DISKS}` }]);
  return batches
    .flatMap(({ group, first, ...batch }) => {
      const { hosts: _hosts, disksPerHost: _disks, standby: _standby, ...own } = propertiesOf(rawGroups[group ?? '']);
      return Array.from({ length: batch.hosts }, (_, i) => ({
        name: `${group ?? 'host'}-${first + i}`,
        group,
        disks: batch.disksPerHost ?? disksPerHost,
        isStandby: batch.standby ?? false,
        settings: own,
      }));
    })
    .sort((a, b) => Number(a.isStandby) - Number(b.isStandby));
}

/** Gives each disk the settings of its group, then the overrides of its host, then its own. */
function disksOf(hosts: readonly Host[], { zones = ONE_ZONE, racksPerZone }: Written, overrides: Fields) {
  const turns = new Map<unknown, number>();
  const nextTurn = (among: unknown) => turns.set(among, (turns.get(among) ?? -1) + 1).get(among) ?? 0;
  let numbered = 0;
  const disks = hosts.flatMap((host) => {
    const ids = Array.from({ length: host.disks }, () => `data-${++numbered}`);
    const settings = merged(host.settings, overrides[host.name]);
    // A host stands in one place, so the place of one disk is that of the others too.
    const written = (field: string) =>
      ids.map((id) => valueAt(overrides[id], field)).find((value) => value !== undefined) ?? settings[field];
    const zone = written('zone') ?? placeInTurn(nextTurn(zones), zones, 1).zone;
    const rack = written('rack') ?? placeInTurn(nextTurn(zone), ONE_ZONE, racksPerZone).rack;
    const ofHost = { ...settings, zone, rack, host: host.name, ...(host.group && { group: host.group }) };
    return ids.map((id) => ({ id, host, override: merged(ofHost, overrides[id]) }));
  });
  const known = [...hosts.map(({ name }) => name), ...disks.map(({ id }) => id)];
  const isKnown = new Set(known);
  const issues = Object.entries(overrides).flatMap(([key, value]): FieldIssue | [] => {
    const path = 'cluster.data.overrides';
    if (!isObject(value)) return { path: `${path}.${key}`, found: show(value), accepted: 'settings, by name' };
    const accepted = `a host such as ${known[0]}, or data-1 to data-${numbered}${didYouMean(key, known)}`;
    return isKnown.has(key) ? [] : { path, key, found: `'${key}'`, accepted };
  });
  if (issues.length > 0) throw new FieldError(issues);
  return disks;
}

/** As among data nodes, a kind of disk brings its own speeds, and takes only the size from the more general setting. */
function merged(general: Fields, special: unknown): Fields {
  const own = propertiesOf(special);
  const disk = valueAt(own, 'disk.kind') ? splitDiskSizeAndSpeeds(general['disk']).size : general['disk'];
  const parts = Object.entries({ disk, cpu: general['cpu'] }).flatMap(([field, usual]) => {
    const change = own[field];
    return isObject(usual) && isObject(change) ? [[field, { ...usual, ...change }]] : [];
  });
  return { ...general, ...own, ...Object.fromEntries(parts) };
}

/** Refuses a fault on a zone or rack that is the whole cluster only because no others are written. */
function checkStruckDomains(faults: readonly Fields[], cluster: Fields, places: readonly Fields[]): void {
  const isOne = (level: string) => new Set(places.map((place) => place[level])).size === 1;
  if (cluster['zones'] !== undefined || !isOne('zone')) return;
  const edits = {
    zone: '`cluster.zones: 3`',
    ...(cluster['racksPerZone'] === undefined && isOne('rack') && { rack: '`cluster.racksPerZone: 4`' }),
  };
  for (const [position, fault] of faults.entries()) {
    for (const [level, edit] of Object.entries(edits)) {
      const target = targetsIn([fault]).find((name) => name.startsWith(`${level}:`));
      if (target === undefined) continue;
      const found = `'${target}', but all hosts are in one ${level}`;
      throw new FieldError([
        { path: `faults.${position}.target`, found, advice: `write your ${level}s, as in ${edit}` },
      ]);
    }
  }
}
