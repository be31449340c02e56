import { sum } from 'simple-statistics';
import { formatBytes } from '../base/units.ts';
import type { Device } from './device.ts';
import type { Topology } from './read.ts';
import { codeName } from './redundancy.ts';

const MAX_ZONE_NAMES = 5;

/**
 * Summarises a cluster in one line, such as `read as a table: 6 disks, 3 hosts, no racks, 2 zones (a, b); capacity 16
 * TB, used 4.6 TB`.
 */
export function describeTopology({ format, devices, settings }: Topology): string {
  const distinct = (name: (device: Device) => string) => [...new Set(devices.map(name))].filter((each) => each !== '');
  const zones = distinct(({ zone }) => zone);
  const parts = [
    counted(devices, 'disk'),
    counted(
      distinct(({ host }) => host),
      'host',
    ),
    counted(
      distinct(({ zone, rack }) => rack && `${zone}/${rack}`),
      'rack',
    ),
    counted(zones, 'zone') + (zones.length > 0 && zones.length <= MAX_ZONE_NAMES ? ` (${zones.join(', ')})` : ''),
  ];
  const total = (field: 'usedBytes' | 'capacityBytes') => {
    const known = devices.flatMap((device) => device[field] ?? []);
    return known.length === 0 ? 'not given' : formatBytes(sum(known));
  };
  const code = settings.code ?? settings.replication;
  const sizes = `capacity ${total('capacityBytes')}, used ${total('usedBytes')}`;
  return `read as ${format}: ${parts.join(', ')}; ${sizes}${code ? `; ${codeName(String(code))}` : ''}`;
}

function counted({ length }: readonly unknown[], noun: string): string {
  return `${length || 'no'} ${noun}${length === 1 ? '' : 's'}`;
}
