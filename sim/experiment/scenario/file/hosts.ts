import { z } from 'zod';
import { propertiesOf, sumOf } from '../../../base/collections.ts';
import { FieldError, type FieldIssue } from '../../../base/errors.ts';
import { didYouMean } from '../../../base/names.ts';
import { isObject } from '../../../input/fields.ts';
import { fieldIssueOf } from '../../../input/readable-issues.ts';
import { MAX_DISKS } from '../../../topology/too-large.ts';
import { placeInTurn } from '../../cluster/places.ts';
import { splitDiskSizeAndSpeeds } from '../../schema/disks.ts';
import { hostsSchema } from '../../schema/hosts.ts';
import { scenarioSchema } from '../../schema/scenario-schema.ts';
import { type Host, standbyHostsNeededBy, withAddedHostsNamed, withHostsAddedAsNodes } from './added-hosts.ts';
import { parseQuantities } from './quantities.ts';
import { valueAt } from './set-path.ts';

type Fields = Readonly<Record<string, unknown>>;

interface Disk {
  readonly id: string;
  readonly host: Host;
  readonly override: Fields;
}

const { shape } = scenarioSchema.shape.cluster;
const writtenSchema = z.object({
  cluster: z.object({
    zones: shape.zones.unwrap().optional(),
    racksPerZone: shape.racksPerZone,
    data: hostsSchema.extend({
      count: shape.data.shape.count.optional(),
      standby: shape.data.shape.standby,
      overrides: shape.data.shape.overrides,
    }),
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
  const misplaced = valueAt(cluster, 'hosts');
  if (typeof misplaced === 'number') {
    const advice = `write the number of hosts as \`data: { hosts: ${misplaced} }\``;
    throw new FieldError([{ file, path: 'cluster.hosts', found: misplaced, advice }]);
  }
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
  const issue = formIssueOf(data, written.data) ?? capacityIssueOf(data) ?? weightIssueOf(written.data);
  if (issue !== undefined) throw new FieldError([issue]);
  const hosts = hostsOf(written.data, propertiesOf(data['groups']), faults);
  const disks = disksOf(hosts, written, propertiesOf(data['overrides']));
  const issues = [...overrideIssuesOf(disks, written), zoneIssueOf(disks, written) ?? []].flat();
  if (issues.length > 0) throw new FieldError(issues);
  const running = disks.filter(({ host }) => !host.isStandby);
  const zones = written.zones ?? [...new Set(running.map(({ override }) => override['zone']))];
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

function formIssueOf(
  data: Fields,
  { count, disksPerHost = 1, groups, standby }: Written['data'],
): FieldIssue | undefined {
  const [first, second] = ['count', 'hosts', 'groups'].filter((field) => data[field] !== undefined);
  if (['name', 'host'].every((field) => valueAt(data, `overrides.data-1.${field}`) !== undefined))
    return {
      path: `cluster.data.${['hosts', 'groups'].find((field) => field in data) ?? 'disksPerHost'}`,
      found: 'beside an imported cluster, which has its own hosts',
      accepted: 'one of cluster.import, count, hosts and groups',
    };
  if (second !== undefined)
    return {
      path: `cluster.data.${first}`,
      found: `\`${second}\` too`,
      accepted: 'one of count, hosts and groups',
      ...(groups && {
        advice: `each group has its own hosts, as in cluster.data.groups.${Object.keys(groups)[0]}.hosts`,
      }),
    };
  if (first === undefined) return { path: 'cluster.data.hosts', problem: 'missing', accepted: 'a whole number from 1' };
  if (count !== undefined && count % disksPerHost !== 0)
    return {
      path: 'cluster.data.count',
      found: count,
      accepted: `whole hosts of ${disksPerHost} disks`,
      advice: `set cluster.data.hosts in its place, such as ${Math.ceil(count / disksPerHost)}`,
    };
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

/** A written weight may count in terabytes, or in any other unit, so no weight by capacity can be set beside it. */
function weightIssueOf({ groups = {} }: Written['data']): FieldIssue | undefined {
  const all = Object.entries(groups);
  const [weighed, written] = all.find(([, { weight }]) => weight !== undefined) ?? [];
  const [other] =
    all.find(([, { weight, disk }]) => weight === undefined && disk?.capacity !== written?.disk?.capacity) ?? [];
  if (weighed === undefined || other === undefined) return undefined;
  return {
    path: `cluster.data.groups.${other}.weight`,
    problem: `missing, but the group ${weighed} has one, and disks of another size`,
    accepted: 'a weight for every group, or for none',
  };
}

/** A host on standby may open a new zone. */
function zoneIssueOf(disks: readonly Disk[], { zones, data: { overrides } }: Written): FieldIssue | undefined {
  const isUnknown = ({ host, override }: Disk) =>
    !host.isStandby && zones?.includes(String(override['zone'])) === false;
  const { host, override } = disks.find(isUnknown) ?? {};
  if (host === undefined) return undefined;
  const zone = override?.['zone'];
  const own = Object.keys(overrides).find((name) => overrides[name]?.zone === zone);
  const place = host.settings['zone'] === zone ? `groups.${host.group}` : `overrides.${own}`;
  return { path: `cluster.data.${place}.zone`, found: `'${zone}'`, accepted: zones?.join(', ') };
}

function overrideIssuesOf(disks: readonly Disk[], { data: { overrides } }: Written): FieldIssue[] {
  const path = 'cluster.data.overrides';
  const hostOf = new Map(
    disks.flatMap(({ id, host: { name } }) => [
      [name, name],
      [id, name],
    ]),
  );
  if (Object.entries(overrides).some(([name, { host }]) => host !== undefined && host !== hostOf.get(name)))
    return [{ path, found: 'other hosts than those of `hosts` or `groups`', accepted: 'overrides without a `host`' }];
  const known = [...hostOf.keys()];
  const unknown = Object.keys(overrides).filter((name) => !hostOf.has(name));
  return unknown.map((key) => {
    const accepted = `a host such as ${known[0]}, or data-1 to data-${disks.length}${didYouMean(key, known)}`;
    return { path, key, found: `'${key}'`, accepted };
  });
}

/** The hosts in the order of their disks' numbers. */
function hostsOf(data: Written['data'], rawGroups: Fields, faults: readonly Fields[]): Host[] {
  const { count = 0, disksPerHost = 1, hosts = count / disksPerHost, standby, groups } = data;
  const spare = Math.max(
    count ? Math.ceil(standby / disksPerHost) : standby,
    standbyHostsNeededBy(faults, hosts, disksPerHost),
  );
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
function disksOf(hosts: readonly Host[], { zones = ONE_ZONE, racksPerZone }: Written, overrides: Fields): Disk[] {
  const turns = new Map<unknown, number>();
  const nextTurn = (among: unknown) => turns.set(among, (turns.get(among) ?? -1) + 1).get(among) ?? 0;
  let numbered = 0;
  return hosts.flatMap((host) => {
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
