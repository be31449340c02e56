import { stat } from 'node:fs/promises';
import { groupBy } from '../collections.ts';
import { hasJson } from '../input/embedded-json.ts';
import { InputError } from '../input/input-error.ts';
import { readText } from '../input/text.ts';
import { devicesIn } from './ceph/bucket-tree.ts';
import { parseCrushMap } from './ceph/crush-text.ts';
import { dumpListing } from './ceph/folder.ts';
import { readDumps } from './ceph/osd-map/dumps.ts';
import { RULES_UNUSED } from './ceph/pools.ts';
import { listingFromCephJson } from './ceph/tree-json.ts';
import { cephText } from './ceph/tree-text.ts';
import type { Device, Listing } from './device.ts';
import { parseDeviceTable } from './device-table.ts';
import { cassandra } from './listings/cassandra.ts';
import { elasticsearch } from './listings/elasticsearch.ts';
import { evenkeel } from './listings/evenkeel.ts';
import { garage } from './listings/garage.ts';
import { hdfs } from './listings/hdfs.ts';
import { swift } from './listings/swift.ts';
import { chooseRedundancy } from './redundancy.ts';
import { type DeviceFilter, selectDevices } from './select.ts';
import { withDisksShared } from './shared-disks.ts';
import { SYSTEMS, type System } from './systems.ts';

/** A user's cluster, as every `--cluster` and `cluster.import` sees it. */
export interface Topology extends Required<Pick<Listing, 'devices' | 'settings' | 'notices' | 'pools'>> {
  /** The name of the format that was detected. */
  readonly format: string;
  readonly system: System;
}

interface Choice extends DeviceFilter {
  /** Whether the user has stated the number of copies or an erasure code. */
  readonly hasCode?: boolean;
  /**
   * Whether the caller treats each pool by its own redundancy and rule, which makes notices on their differences
   * unnecessary.
   */
  readonly byPool?: boolean;
}

type Recognised = Listing & Pick<Topology, 'format' | 'system'>;

/** Reads a listing in any supported format, or a folder of Ceph's dumps. @throws InputError */
export async function readCluster(path: string, choice: Choice = {}): Promise<Topology> {
  if (!(await isFolder(path))) return readTopology(await readText(path), choice);
  return topologyOf({ format: "Ceph's dumps", system: SYSTEMS.ceph, ...dumpListing(await readDumps(path)) }, choice);
}

export async function isFolder(path: string): Promise<boolean> {
  return (await stat(path).catch(() => undefined))?.isDirectory() ?? false;
}

/** Parses a listing in any supported format. @throws InputError if no disk matches the filter */
export function readTopology(text: string, choice: Choice = {}): Topology {
  // Removes the quote marks of mails and the no-break spaces of web pages from a pasted listing.
  return topologyOf(recogniseListing(text.replace(/^(?:> ?)+/gm, '').replaceAll('\u00a0', ' ')), choice);
}

function topologyOf(listing: Recognised, choice: Choice): Topology {
  const { format, system, limitFill = system.limit.fill, pools = [] } = listing;
  const shared = withDisksShared(listing.devices);
  const selected = selectDevices(shared.devices, choice);
  const pooled = chooseRedundancy(selected.devices, pools);
  const parts: Partial<Listing>[] = [listing, shared, selected, choice.byPool ? {} : pooled];
  return {
    format,
    system: { ...system, limit: { ...system.limit, fill: limitFill } },
    devices: withDistinctNames(selected.devices),
    settings: pooled.settings ?? listing.settings ?? {},
    pools,
    notices: parts.flatMap(({ notices = [], codeNotices = [] }) => [
      ...notices,
      ...(choice.hasCode ? [] : codeNotices),
    ]),
  };
}

const FORMATS = [cephText, evenkeel, cassandra, elasticsearch, swift, hdfs, garage];

function recogniseListing(text: string): Recognised {
  const known = FORMATS.find(({ signature }) => signature.test(text));
  if (known !== undefined) return { format: known.name, system: known.system, ...known.read(text) };
  if (/^device \d+ /m.test(text))
    return { format: 'a CRUSH map', system: SYSTEMS.ceph, devices: devicesIn(parseCrushMap(text)), ...RULES_UNUSED };
  if (hasJson(text)) return { format: "Ceph's JSON", system: SYSTEMS.ceph, ...listingFromCephJson(text) };
  const table = parseDeviceTable(text);
  if (table !== undefined) return { format: 'a table', system: SYSTEMS.any, ...table };
  const commands = FORMATS.map(({ name }) => name).join(', ');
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
