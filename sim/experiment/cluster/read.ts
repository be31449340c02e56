import { InputError } from '../../input/input-error.ts';
import type { Import } from '../cluster-import.ts';
import { type Bucket, devicesIn } from './bucket-tree.ts';
import { cephJson } from './ceph-json.ts';
import type { Device } from './device.ts';
import { deviceTable } from './device-table.ts';

/**
 * Reads the disks of a cluster description in any supported format.
 *
 * @param root - The CRUSH root to read; by default the one with the most disks.
 * @throws InputError if no disk matches
 */
export function readDevices(
  text: string,
  { root, class: deviceClass }: Pick<Import, 'root' | 'class'> = {},
): readonly Device[] {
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

const DEVICE = /^device \d+ (\S+)(?: class (\S+))?/;
const BUCKET = /^(\w[\w-]*) (\S+) \{$/;
const ITEM = /^item (\S+)(?: weight ([\d.]+))?/;

/** Parses the output of `crushtool -d`. Ignores rules, tunables and choose_args. */
function crushMap(text: string): Map<string, Bucket> {
  const buckets = new Map<string, Bucket>();
  let open: { readonly name: string; readonly type: string; readonly children: string[] } | undefined;
  for (const line of text.split('\n').map((each) => each.replace(/#.*/, '').trim())) {
    const [, device, deviceClass] = DEVICE.exec(line) ?? [];
    if (device !== undefined) buckets.set(device, { name: device, type: 'osd', children: [], deviceClass });
    const [, type, name] = BUCKET.exec(line) ?? [];
    if (type !== undefined && name !== undefined && type !== 'rule' && type !== 'choose_args') {
      open = { name, type, children: [] };
      buckets.set(name, open);
    }
    const [, item, weight = '0'] = ITEM.exec(line) ?? [];
    if (item !== undefined && open !== undefined) {
      open.children.push(item);
      const held = buckets.get(item);
      if (held !== undefined) buckets.set(item, { ...held, weight: Number(weight) });
    }
    if (line === '}') open = undefined;
  }
  return buckets;
}
