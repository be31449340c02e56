import type { NodeId } from '../../../host.ts';
import { AlgorithmError } from '../../algorithm.ts';
import { murmur3 } from '../../hashes/hash.ts';
import type { PlacementNode, PlacementTable } from '../placement.ts';
import { domainsOf } from '../shared/domains.ts';
import type { CrushBucket } from './crush-map.ts';

/** Types of the tree's levels, from the devices up. */
export const crushTypes = { device: 0, host: 1, rack: 2, zone: 3, root: 4 } as const;

export interface ClusterTree {
  readonly root: CrushBucket;
  /** Index of each device in the list of nodes, by the device's number; those that are out have none. */
  readonly places: ReadonlyMap<number, number>;
  /** Devices that are out: they are in the tree, but hold nothing. */
  readonly out: number;
  /** Most members that a bucket of each type has. */
  readonly widest: { readonly root: number; readonly zone: number; readonly rack: number; readonly host: number };
  /** All devices with their locations, for the next tree. */
  readonly table: PlacementTable;
}

/** A device, with the ids of its buckets. */
interface Device {
  readonly id: NodeId;
  readonly item: number;
  readonly zone: number;
  readonly rack: number;
  readonly host: number;
  readonly weight: number;
}

const fixedOne = 0x10000;

/**
 * The tree of a cluster: root, zones, racks, hosts, and nodes as devices. Numbers are hashes of names, while Ceph
 * counts up. So they depend neither on the order in which nodes joined nor on other nodes.
 *
 * A node that has left keeps its weight in the tree and is out, as Ceph marks one that failed, so all other draws stay
 * the same.
 * Ceph forgets it when an operator purges it; here it stays until it is back.
 *
 * @param nodes - In the order of ids.
 * @param unitWeight - Weight that is 1.0 in the map.
 * @param before - The `table` of the previous tree.
 * @throws AlgorithmError for a weight that 16.16 fixed point can't hold.
 */
export function clusterTree(nodes: readonly PlacementNode[], unitWeight: number, before?: PlacementTable): ClusterTree {
  const members = devicesOf(nodes, unitWeight);
  const present = new Set(nodes.map(({ id }) => id));
  const gone = before === undefined ? [] : fromTable(before).filter(({ id }) => !present.has(id));
  const widest = { root: 0, zone: 0, rack: 0, host: 0 };

  const bucket = (level: Level, id: number, inside: readonly Device[]): CrushBucket => {
    const next = below[level];
    const items =
      next === undefined
        ? inside.map(({ item, weight }) => ({ item, weight, child: undefined }))
        : [...Map.groupBy(inside, (device) => device[next])].map(([number, devices]) =>
            member(bucket(next, number, devices)),
          );
    items.sort((a, b) => a.item - b.item);
    widest[level] = Math.max(widest[level], items.length);
    return {
      id,
      type: crushTypes[level],
      items: Int32Array.from(items, ({ item }) => item),
      weights: Float64Array.from(items, ({ weight }) => weight),
      children: items.map(({ child }) => child),
    };
  };

  const all = [...members, ...gone];
  const root = bucket('root', -1 - numberFor(JSON.stringify(['root']), new Set(), -1), all);
  return {
    root,
    places: new Map(members.map(({ item }, place) => [item, place])),
    out: gone.length,
    widest,
    table: toTable(all),
  };
}

type Level = 'root' | 'zone' | 'rack' | 'host';

const below = { root: 'zone', zone: 'rack', rack: 'host', host: undefined } as const;

interface Member {
  readonly item: number;
  readonly weight: number;
  readonly child: CrushBucket | undefined;
}

function member(child: CrushBucket): Member {
  return { item: child.id, weight: child.weights.reduce((sum, weight) => sum + weight, 0), child };
}

function devicesOf(nodes: readonly PlacementNode[], unitWeight: number): Device[] {
  const taken = new Set<number>();
  const [zones, racks, hosts] = domainsOf(nodes).map((domains, depth) => {
    const numbers: number[] = [];
    return nodes.map(({ zone, rack, host }, place) => {
      const domain = domains[place] ?? 0;
      const path = [zone, rack, host].slice(0, depth + 1);
      numbers[domain] ??= -1 - numberFor(JSON.stringify([levels[depth], ...path]), taken, -1);
      return numbers[domain];
    });
  });
  return nodes.map((node, place) => ({
    id: node.id,
    item: numberFor(node.id, taken, 1),
    zone: zones?.[place] ?? 0,
    rack: racks?.[place] ?? 0,
    host: hosts?.[place] ?? 0,
    weight: fixedPoint(node, unitWeight),
  }));
}

const levels = ['zone', 'rack', 'host'] as const;

function toTable(devices: readonly Device[]): PlacementTable {
  return {
    nodes: devices.map(({ id }) => id),
    rows: devices.map(({ item, zone, rack, host, weight }) => [item, zone, rack, host, weight]),
  };
}

function fromTable({ nodes, rows }: PlacementTable): Device[] {
  return nodes.map((id, at) => {
    const [item = 0, zone = 0, rack = 0, host = 0, weight = 0] = rows[at] ?? [];
    return { id, item, zone, rack, host, weight };
  });
}

/** A number of 30 bits from a name's hash; devices and buckets (`side` −1) have each their own. */
function numberFor(name: string, taken: Set<number>, side: 1 | -1): number {
  for (let seed = 0; ; seed++) {
    const number = murmur3(name, seed) >>> 2;
    const signed = side === 1 ? number : -1 - number;
    if (taken.has(signed)) continue;
    taken.add(signed);
    return number;
  }
}

function fixedPoint({ id, weight }: PlacementNode, unitWeight: number): number {
  const fixed = Math.round((weight / unitWeight) * fixedOne);
  // Room for 1,024 of the heaviest before the root's sum is over 32 bits.
  if (fixed >= 1 && fixed < 0x400000) return fixed;
  throw new AlgorithmError({
    family: 'placement',
    algorithm: 'crush',
    path: `node ${id}: weight`,
    found: weight,
    accepted: `1/65,536 to 64 times options.unitWeight, ${unitWeight}`,
  });
}
