import type { Listing } from '../device.ts';
import { devicesIn } from './bucket-tree.ts';
import type { Dumps } from './osd-map/dumps.ts';
import { osdName, realBuckets } from './osd-map/osd-map.ts';
import { storageOf } from './pools.ts';
import { bucketsFromDump } from './tree-json.ts';

/** Converts a folder of Ceph's dumps to a list of disks, for the commands that use evenkeel's own placement. */
export function dumpListing(dumps: Dumps): Listing {
  const { crushDump, osdDump, osdDf } = dumps;
  const devices = crushDump.devices.map((device) => ({ ...device, name: osdName(device.id) }));
  const tree = bucketsFromDump({ devices, buckets: [...realBuckets(crushDump)] }, osdDump);
  for (const { id, name } of devices) {
    const disk = tree.get(name);
    const { capacityBytes = 0, usedBytes = 0 } = osdDf.get(id) ?? {};
    if (disk === undefined) continue;
    const isUnsized = capacityBytes === 0 && disk.weight !== 0;
    tree.set(name, { ...disk, capacityBytes, usedBytes, state: disk.state ?? (isUnsized ? 'no size' : undefined) });
  }
  // Placement depends on the order of the disks, so they are sorted as when the output of `osd df tree` is read alone.
  const places = new Map(Array.from(osdDf.keys(), (id, place) => [osdName(id), place]));
  const ordered = devicesIn(tree).sort((a, b) => (places.get(b.name) ?? 0) - (places.get(a.name) ?? 0));
  return { devices: ordered, ...storageOf(dumps) };
}
