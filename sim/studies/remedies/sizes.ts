import { formatList } from '../../../reports/answer/format.ts';
import { propertiesOf, sumOf } from '../../base/collections.ts';
import { mergeMachineSpec } from '../../experiment/cluster/machines.ts';
import { placeInTurn, placesOfDataNodes } from '../../experiment/cluster/places.ts';
import { isWrittenAsHosts } from '../../experiment/scenario/file/hosts.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { mostCopiesOf } from '../../experiment/schema/ordered-copies.ts';
import type { ClusterSpec } from '../../experiment/schema/scenario-schema.ts';
import type { LongRunRecord } from '../../record/schema.ts';
import type { Settings } from '../changed-variant.ts';
import { hostCountOf } from '../host-count.ts';
import { type Resizable, resizedTo, resizedToHosts } from '../resize.ts';

/** A larger cluster, in words that follow "with", and the settings that make it. */
export interface ClusterSize {
  readonly words: string;
  readonly settings: Settings;
}

type Course = Pick<LongRunRecord, 'disks' | 'events'>;
/** For each added host, the group that gets it; undefined in a cluster without groups. */
type AddedHosts = readonly (string | undefined)[];

interface Place {
  readonly zone: string;
  readonly rack: string;
}

interface Host extends Place {
  readonly group: string | undefined;
  readonly disks: number;
  readonly bytes: number;
}

/** The least that each size adds, as a share of the disks. A long run begins with the fewest hosts that can help. */
const GROWTH = { ordinary: [0.5, 1], long: [0, 0.25, 0.5, 1] };

/** The sizes to try, the smallest first. Only a long run has real bytes, so only there do failure domains fill up. */
export function largerSizesOf(variant: Resizable, course?: Course): ClusterSize[] {
  const { count } = variant.scenario.cluster.data;
  const counted = isWrittenAsHosts(variant.raw) ? hostCountOf(variant.scenario) : undefined;
  const { hosts = count, disksPerHost = 1, others, group } = counted ?? {};
  const disks = hosts * disksPerHost + (others?.disks ?? 0);
  const plans = course
    ? GROWTH.long.map((share) => hostsThatEven(variant, course, share * disks))
    : GROWTH.ordinary.map((share) => Array.from({ length: Math.ceil((share * disks) / disksPerHost) }, () => group));
  return plans.filter(({ length }) => length > 0).map((added) => sizeWith(added, variant));
}

/**
 * The fewest hosts that have at least this many disks, and whose last gives the smallest failure domain more room. That
 * domain fills first, so a further host in any other would be wasted.
 */
function hostsThatEven({ scenario, raw }: Resizable, course: Course, leastDisks: number): AddedHosts {
  const { cluster } = scenario;
  const hosts = hostsAtEnd(cluster, course, isWrittenAsHosts(raw));
  const domainOf = bindingDomainOf(hosts, mostCopiesOf(scenario));
  const domains = Array.from(Map.groupBy(hosts, domainOf).values(), (own) => ({
    hosts: own,
    bytes: sumOf(own, ({ bytes }) => bytes),
  }));
  const leastBytes = () => Math.min(...domains.map(({ bytes }) => bytes));
  const writtenPlaceOf = ({ group }: Host) => propertiesOf(valueAt(raw, `cluster.data.groups.${group}`));
  const placed = new Set(
    course.disks.filter(({ before, after }) => (before ?? after) !== null).map(({ host }) => host),
  );
  // Hosts are placed in turn, so a domain that gets none within one round never will.
  const round = Math.max(domains.length, cluster.zones.length * cluster.racksPerZone);
  const added: Host[] = [];
  for (let surplus = 0; surplus < round;) {
    const before = leastBytes();
    const [small] = domains.find(({ bytes }) => bytes === before)?.hosts ?? [];
    // A group that is written into another zone or rack cannot help the smallest.
    const canHelp = (host: Host) => small && domainOf({ ...small, ...writtenPlaceOf(host) }) === domainOf(small);
    const model = hosts.findLast(canHelp);
    if (model === undefined) break;
    const inTurn = placeInTurn(placed.size + added.length, cluster.zones, cluster.racksPerZone);
    const place = { ...inTurn, ...writtenPlaceOf(model) };
    const domain = domains.find(({ hosts: [first] }) => first && domainOf(first) === domainOf(place));
    if (domain !== undefined) domain.bytes += model.bytes;
    added.push(model);
    if (sumOf(added, ({ disks }) => disks) < leastDisks) continue;
    if (leastBytes() > before) break;
    surplus++;
  }
  return added.map(({ group }) => group);
}

/**
 * Names a place's zone or rack, at the narrowest level that has no more domains than a partition has replicas. Each of
 * those domains takes a part of every partition, whatever its size. With more domains, the data can go by size.
 */
function bindingDomainOf(hosts: readonly Place[], replicas: number): (place: Place) => string {
  const levels = [({ zone, rack }: Place) => `${zone}/${rack}`, ({ zone }: Place) => zone];
  return levels.find((nameOf) => new Set(hosts.map(nameOf)).size <= replicas) ?? (() => '');
}

/** The hosts that are to hold the data at the end. A disk whose drain is stuck is not among them. */
function hostsAtEnd(cluster: ClusterSpec, { disks, events }: Course, isOfHosts: boolean): Host[] {
  const drained = events.flatMap(({ fault }) =>
    fault && ['drain', 'leave'].includes(fault.kind) && fault.endMs === undefined ? fault.targets : [],
  );
  const staying = new Set(disks.filter(({ id, after }) => after !== null && !drained.includes(id)).map(({ id }) => id));
  const { overrides } = cluster.data;
  const places = placesOfDataNodes(cluster).filter(({ id }) => staying.has(id));
  const capacityOf = (id: string) => mergeMachineSpec('data', cluster.data, overrides[id] ?? {}).disk.capacityBytes;
  // A cluster that is written as `count` grows disk by disk.
  return [...Map.groupBy(places, ({ id }) => (isOfHosts ? overrides[id]?.host : id)).values()].flatMap((own) =>
    own.slice(0, 1).map(({ id, zone, rack }) => ({
      zone,
      rack,
      group: overrides[id]?.group,
      disks: own.length,
      bytes: sumOf(own, (disk) => capacityOf(disk.id)),
    })),
  );
}

function sizeWith(added: AddedHosts, variant: Resizable): ClusterSize {
  if (!isWrittenAsHosts(variant.raw)) {
    const count = variant.scenario.cluster.data.count + added.length;
    return { words: `${count} data nodes`, settings: resizedTo(variant, count) };
  }
  const groups = Array.from(
    Map.groupBy(added, (group) => group),
    ([group, { length }]) => {
      const counted = hostCountOf(variant.scenario, group);
      return { counted, hosts: counted.hosts + length };
    },
  );
  const words = groups.map(({ counted: { group }, hosts }) => `${hosts} hosts${group ? ` in group ${group}` : ''}`);
  return { words: formatList(words), settings: resizedToHosts(variant, ...groups) };
}
