import { InputError } from '../../input/input-error.ts';
import type { Device } from '../device.ts';

/** A node of a CRUSH hierarchy: a device, or a bucket that holds others. */
export interface Bucket {
  readonly name: string;
  /** `osd`, `host`, `rack`, `root`, or a type that the operator defined. */
  readonly type: string;
  readonly children: readonly string[];
  readonly weight?: number | undefined;
  /** A device's weight in the CRUSH map, before its reweight. */
  readonly crushWeight?: number | undefined;
  readonly pgs?: number | undefined;
  readonly deviceClass?: string | undefined;
  readonly capacityBytes?: number | undefined;
  readonly usedBytes?: number | undefined;
  readonly otherBytes?: number | undefined;
  readonly state?: string | undefined;
}

/** Bucket types of Ceph's default map that count as a rack, not as a zone. */
const RACKS: ReadonlySet<string> = new Set(['chassis', 'rack']);

/** A device with the buckets above it, from the top. */
interface Leaf {
  readonly device: Bucket;
  readonly above: readonly Bucket[];
}

/**
 * Lists the devices below all roots. A device without weight or capacity is out of the cluster, and gets the weight 0.
 */
export function devicesIn(buckets: ReadonlyMap<string, Bucket>): Device[] {
  const held = new Set([...buckets.values()].flatMap(({ children }) => children));
  const leaves: Leaf[] = [];
  const visit = (name: string, above: readonly Bucket[]): void => {
    const bucket = buckets.get(name);
    if (bucket === undefined)
      throw new InputError(`names '${name}' in a bucket and nowhere else; accepted: a whole map`);
    if (above.includes(bucket)) throw new InputError(`has '${name}' within itself; accepted: a tree`);
    for (const child of bucket.children) visit(child, [...above, bucket]);
    if (bucket.type === 'osd' && above.length > 0) leaves.push({ device: bucket, above });
  };
  // Ceph keeps a shadow of each root for each class of devices: `default~ssd`.
  for (const name of buckets.keys()) if (!held.has(name) && !name.includes('~')) visit(name, []);
  return [...Map.groupBy(leaves, rootOf).values()].flatMap((tree) => {
    const skipped = countUndividedLevels(tree.filter(({ device }) => weightOf(device) > 0).map(levelsOf));
    return tree.map((leaf) => deviceOf(leaf, levelsOf(leaf).slice(skipped)));
  });
}

function weightOf({ weight = 0, capacityBytes }: Bucket): number {
  return capacityBytes === 0 ? 0 : weight;
}

/** The root bucket above a device. Ceph's output for a single host or room has no root. */
function rootOf({ above }: Leaf): Bucket | undefined {
  return above.find(({ type }) => type === 'root');
}

function levelsOf(leaf: Leaf): readonly Bucket[] {
  return leaf.above.filter((bucket) => bucket !== rootOf(leaf) && bucket.type !== 'host');
}

/**
 * Counts the top levels of the hierarchy that have only one bucket, above the first level with several zones. Returns 0
 * if no level has several zones.
 */
function countUndividedLevels(paths: readonly (readonly Bucket[])[]): number {
  for (let depth = 0; ; depth++) {
    const level = new Set(paths.map((path) => path[depth]));
    if ([...level].every((bucket) => bucket === undefined || RACKS.has(bucket.type))) return 0;
    if (level.size > 1) return depth;
  }
}

function deviceOf(leaf: Leaf, [zone, ...inner]: readonly Bucket[]): Device {
  const { device, above } = leaf;
  const host = above.findLast(({ type }) => type === 'host');
  const isRack = zone === undefined || RACKS.has(zone.type);
  const rack = isRack ? zone : (inner.find(({ type }) => type === 'rack') ?? inner.at(-1));
  return {
    name: device.name,
    weight: weightOf(device),
    ...(weightOf(device) === 0 && device.crushWeight && { formerWeight: device.crushWeight }),
    ...(device.crushWeight === 0 && { hasZeroCrushWeight: true }),
    root: rootOf(leaf)?.name ?? '',
    zone: isRack ? '' : zone.name,
    rack: rack?.name ?? '',
    host: host?.name ?? device.name,
    deviceClass: device.deviceClass ?? '',
    capacityBytes: device.capacityBytes,
    usedBytes: device.usedBytes,
    ...(device.otherBytes && { otherBytes: device.otherBytes }),
    ...(device.pgs !== undefined && { assigned: device.pgs }),
    state: device.state,
  };
}
