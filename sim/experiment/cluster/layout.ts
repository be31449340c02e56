import type { Device } from '../../topology/device.ts';
import type { Import } from '../cluster-import.ts';
import { machineOf } from './machines.ts';

const TIB = 1024 * 1024 * 1024 * 1024;

interface Machine extends Device {
  readonly disks: number;
}

/** Turns devices into data nodes, numbered in file order. If the file has no capacities, weights are read as TiB, as in Ceph. */
export function layOutDevices(devices: readonly Device[], each: Import['each']) {
  const machines = each === 'disk' ? devices.map((device) => ({ ...device, disks: 1 })) : hostsOf(devices);
  const overrides = machines.map(
    ({ name, weight, zone, rack, host, capacityBytes, usedBytes, disks }, i): [string, object] => [
      `data-${i + 1}`,
      {
        name,
        weight: rounded(weight),
        ...{ zone: zone || 'all', rack: rack || 'all', host },
        disk: {
          capacity: capacityBytes ?? Math.round(weight * TIB),
          ...(usedBytes === undefined ? {} : { used: usedBytes }),
          // The disks of a host work in parallel.
          ...(disks === 1
            ? {}
            : { queueDepth: disks, bandwidthPerS: disks * machineOf('data').disk.bandwidthBytesPerS }),
        },
      },
    ],
  );
  const mean = machines.reduce((sum, { weight }) => sum + weight, 0) / machines.length;
  return {
    zones: [...new Set(machines.map(({ zone }) => zone || 'all'))],
    // The mean weight applies to nodes that join later.
    data: { count: machines.length, weight: rounded(mean), overrides: Object.fromEntries(overrides) },
  };
}

function rounded(weight: number): number {
  return Number(weight.toPrecision(6));
}

function hostsOf(devices: readonly Device[]): Machine[] {
  const hosts = new Map<string, Machine>();
  for (const device of devices) {
    const place = `${device.zone}/${device.rack}/${device.host}`;
    const { disks, weight, capacityBytes, usedBytes } = hosts.get(place) ?? { disks: 0, weight: 0 };
    hosts.set(place, {
      ...device,
      name: device.host,
      disks: disks + 1,
      weight: weight + device.weight,
      capacityBytes: sum(disks === 0 ? 0 : capacityBytes, device.capacityBytes),
      usedBytes: sum(disks === 0 ? 0 : usedBytes, device.usedBytes),
    });
  }
  return [...hosts.values()];
}

function sum(a: number | undefined, b: number | undefined): number | undefined {
  return a === undefined || b === undefined ? undefined : a + b;
}
