import { InputError } from '../../input/input-error.ts';
import { type Device, deviceOn, type ListingFormat } from '../device.ts';
import { eachLine } from './lines.ts';

/** Region, zone, address, name and weight. Older versions lack the region or the address for replication. */
const DEVICE = /^\d+\s+(?:(\d+)\s+)?(\d+)\s+(\S+?)(?::|\s+)\d+\s+(?:\S+(?::|\s+)\d+\s+)??(\S+)\s+(\d+\.\d+)\s+\d/;

/** OpenStack Swift. It keeps replicas apart by region first, so several regions are the zones, and its zones racks. */
export const swift: ListingFormat = {
  name: 'swift-ring-builder',
  signature: /^\s*Devices:\s+id\s/m,
  read(text) {
    const devices: Device[] = [];
    let rings = 0;
    eachLine(text, (line) => {
      if (line.startsWith('Devices:') && ++rings > 1) throw new InputError('found a second ring; accepted: one');
      if (!/^\d+\s+\d/.test(line)) return;
      const [, region = '1', zone, host, disk, weight] = DEVICE.exec(line) ?? [];
      if (host === undefined)
        throw new InputError(`found '${line}'; accepted: id, region, zone, address, name, weight and partitions`);
      const place = { zone: `r${region}`, rack: `z${zone}` };
      devices.push(deviceOn(host, { ...place, name: `${host}/${disk}`, weight: Number(weight) }));
    });
    const hasRegions = devices.some(({ zone }) => zone !== devices[0]?.zone);
    return { devices: hasRegions ? devices : devices.map((device) => ({ ...device, zone: device.rack, rack: '' })) };
  },
};
