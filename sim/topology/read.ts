import { InputError } from '../input/input-error.ts';
import { devicesIn } from './ceph/bucket-tree.ts';
import { cephJson } from './ceph/tree-json.ts';
import { crushMap } from './ceph/tree-text.ts';
import type { Device } from './device.ts';
import { deviceTable } from './device-table.ts';

interface DeviceFilter {
  /** The CRUSH root to read; by default the one with the most disks. */
  readonly root?: string | undefined;
  readonly class?: string | undefined;
}

/**
 * Reads the disks of a cluster description in any supported format.
 *
 * @throws InputError if no disk matches
 */
export function readDevices(text: string, { root, class: deviceClass }: DeviceFilter = {}): readonly Device[] {
  const found = devicesOf(text);
  const all = found.filter((device) => deviceClass === undefined || device.deviceClass === deviceClass);
  if (found.length > 0 && all.length === 0) {
    const classes = new Set(found.map((device) => device.deviceClass || 'none'));
    throw new InputError(`has no disks of the class '${deviceClass}'; accepted: ${[...classes].join(', ')}`);
  }
  const roots = new Map<string, Device[]>();
  for (const device of all) roots.set(device.root, [...(roots.get(device.root) ?? []), device]);
  if (root !== undefined && !roots.has(root))
    throw new InputError(`has no disks below the root '${root}'; accepted: ${[...roots.keys()].join(', ')}`);
  const [most = []] = [...roots.values()].sort((a, b) => b.length - a.length);
  const devices = root === undefined ? most : (roots.get(root) ?? []);
  if (devices.length === 0) throw new InputError('has no disks with a weight above 0');
  return devices;
}

/** The header of `ceph osd tree` and `osd df`. */
const PLAIN_TEXT_HEADER = /^ *ID +(?:CLASS +)?WEIGHT +/m;

function devicesOf(text: string): readonly Device[] {
  if (PLAIN_TEXT_HEADER.test(text))
    throw new InputError('is the text output of ceph; print it again with -f json: ceph osd df tree -f json');
  if (/^device \d+ /m.test(text)) return devicesIn(crushMap(text));
  if (/^\s*[[{]/m.test(text)) return devicesIn(cephJson(text));
  return deviceTable(text);
}
