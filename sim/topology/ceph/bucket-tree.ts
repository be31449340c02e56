import { InputError } from '../../input/input-error.ts';
import type { Device } from '../device.ts';

/** A node of a CRUSH hierarchy: a device, or a bucket that holds others. */
export interface Bucket {
  readonly name: string;
  /** `osd`, `host`, `rack`, `root`, or a type that the operator defined. */
  readonly type: string;
  readonly children: readonly string[];
  readonly weight?: number | undefined;
  readonly deviceClass?: string | undefined;
  readonly capacityBytes?: number | undefined;
  readonly usedBytes?: number | undefined;
}

/** Bucket types of Ceph's default map that count as a rack, not as a zone. */
const RACKS: ReadonlySet<string> = new Set(['chassis', 'rack']);

/** The devices below all roots: the highest level over the racks is the zone. Devices without weight or capacity are out of the cluster. */
export function devicesIn(buckets: ReadonlyMap<string, Bucket>): Device[] {
  const held = new Set([...buckets.values()].flatMap(({ children }) => children));
  const devices: Device[] = [];
  const visit = (name: string, above: readonly Bucket[]): void => {
    const bucket = buckets.get(name);
    if (bucket === undefined)
      throw new InputError(`names '${name}' in a bucket and nowhere else; accepted: a whole map`);
    if (above.includes(bucket)) throw new InputError(`has '${name}' within itself; accepted: a tree`);
    for (const child of bucket.children) visit(child, [...above, bucket]);
    const isIn = (bucket.weight ?? 0) > 0 && bucket.capacityBytes !== 0;
    if (bucket.type === 'osd' && above.length > 0 && isIn) devices.push(deviceOf(bucket, above));
  };
  // Ceph keeps a shadow of each root for each class of devices: `default~ssd`.
  for (const name of buckets.keys()) if (!held.has(name) && !name.includes('~')) visit(name, []);
  return devices;
}

function deviceOf(device: Bucket, above: readonly Bucket[]): Device {
  // The output for a single host or room has no root.
  const root = above.find(({ type }) => type === 'root');
  const host = above.findLast(({ type }) => type === 'host');
  const [zone, ...inner] = above.filter((bucket) => bucket !== root && bucket.type !== 'host');
  const isRack = zone === undefined || RACKS.has(zone.type);
  const rack = isRack ? zone : inner.at(-1);
  return {
    name: device.name,
    weight: device.weight ?? 0,
    root: root?.name ?? '',
    zone: isRack ? '' : zone.name,
    rack: rack?.name ?? '',
    host: host?.name ?? device.name,
    deviceClass: device.deviceClass ?? '',
    capacityBytes: device.capacityBytes,
    usedBytes: device.usedBytes,
  };
}
