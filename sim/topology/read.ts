import { groupBy } from '../collections.ts';
import { hasJson } from '../input/embedded-json.ts';
import { InputError } from '../input/input-error.ts';
import { devicesIn } from './ceph/bucket-tree.ts';
import { cephJson } from './ceph/tree-json.ts';
import { crushMap } from './ceph/tree-text.ts';
import type { Device, Listing } from './device.ts';
import { deviceTable } from './device-table.ts';
import { cassandra } from './listings/cassandra.ts';
import { elasticsearch } from './listings/elasticsearch.ts';
import { evenkeel } from './listings/evenkeel.ts';
import { garage } from './listings/garage.ts';
import { hdfs } from './listings/hdfs.ts';
import { swift } from './listings/swift.ts';

interface DeviceFilter {
  /** The CRUSH root to read; by default the one with the most disks. */
  readonly root?: string | undefined;
  readonly class?: string | undefined;
}

export interface Topology extends Required<Listing> {
  /** What the file was read as. */
  readonly format: string;
}

/**
 * Reads the disks of a cluster description in any supported format.
 *
 * @throws InputError if no disk matches
 */
export function readTopology(text: string, { root, class: deviceClass }: DeviceFilter = {}): Topology {
  const { format, devices: listed, settings = {}, warnings = [] } = listingOf(text);
  const found = listed.filter(({ weight }) => weight > 0);
  const all = found.filter((device) => deviceClass === undefined || device.deviceClass === deviceClass);
  if (found.length > 0 && all.length === 0) {
    const classes = new Set(found.map((device) => device.deviceClass || 'none'));
    throw new InputError(`has no disks of the class '${deviceClass}'; accepted: ${[...classes].join(', ')}`);
  }
  const roots = groupBy(all, (device) => device.root);
  if (root !== undefined && !roots.has(root))
    throw new InputError(`has no disks below the root '${root}'; accepted: ${[...roots.keys()].join(', ')}`);
  const [most = []] = [...roots.values()].sort((a, b) => b.length - a.length);
  const devices = root === undefined ? most : (roots.get(root) ?? []);
  if (devices.length === 0) throw new InputError('has no disks with a weight above 0');
  return { format, devices: withDistinctNames(devices), settings, warnings };
}

/** The header of `ceph osd tree` and `osd df`. */
const PLAIN_TEXT_HEADER = /^ *ID +(?:CLASS +)?WEIGHT +/m;

const FORMATS = [evenkeel, cassandra, elasticsearch, swift, hdfs, garage];

function listingOf(text: string): Listing & Pick<Topology, 'format'> {
  if (PLAIN_TEXT_HEADER.test(text))
    throw new InputError('is the text output of ceph; print it again with -f json: ceph osd df tree -f json');
  const known = FORMATS.find(({ signature }) => signature.test(text));
  if (known !== undefined) return { format: known.name, ...known.read(text) };
  if (/^device \d+ /m.test(text)) return { format: 'a CRUSH map', devices: devicesIn(crushMap(text)) };
  if (hasJson(text)) return { format: "Ceph's JSON", devices: devicesIn(cephJson(text)) };
  const table = deviceTable(text);
  if (table !== undefined) return { format: 'a table', ...table };
  const commands = ['ceph osd df tree -f json', ...FORMATS.map(({ name }) => name)].join(', ');
  throw new InputError(`has no column weight or capacity; accepted: a table with one, or the output of ${commands}`);
}

/** Tells disks of one name apart: `sdb` becomes `store1/sdb`, and a second `store1` becomes `store1/2`. */
function withDistinctNames(devices: readonly Device[]): readonly Device[] {
  const qualified = (all: readonly Device[], rename: (device: Device, position: number) => string) => {
    const byName = groupBy(all, ({ name }) => name);
    return all.map((device) => {
      const namesakes = byName.get(device.name) ?? [];
      return namesakes.length === 1 ? device : { ...device, name: rename(device, namesakes.indexOf(device) + 1) };
    });
  };
  const byHost = qualified(devices, ({ name, host }) => (name === host ? name : `${host}/${name}`));
  return qualified(byHost, ({ name }, position) => `${name}/${position}`);
}
