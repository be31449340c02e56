import { InputError } from '../../input/input-error.ts';
import { naming, noticeIf } from '../../input/notices.ts';
import { cutShortError } from '../cut-short.ts';
import { copies, type Device, deviceOn, type ListingFormat } from '../device.ts';
import { SYSTEMS } from '../systems.ts';
import { eachLine } from './lines.ts';

/**
 * Matches a device's line: region, zone, address, name, weight and partitions. Older versions lack the region or the
 * second address.
 */
const DEVICE = /^\d+\s+(?:(\d+)\s+)?(\d+)\s+(\S+?)(?::|\s+)\d+\s+(?:\S+(?::|\s+)\d+\s+)??(\S+)\s+(\d+\.\d+)\s+(\d+)/;
/** A ring with more replicas than this probably uses an erasure code, whose parameters the listing does not show. */
const MAX_COPIES = 4;
/** Percent by which a device's partitions may differ from its weight in a ring that has settled. */
const MAX_BALANCE = 10;

/**
 * The listing of OpenStack Swift. Swift separates replicas by region first, so with several regions, regions become
 * zones and zones become racks.
 */
export const swift: ListingFormat = {
  name: 'swift-ring-builder',
  system: SYSTEMS.swift,
  signature: /^\s*Devices:\s+id\s/m,
  lacks: [{ what: 'copies', source: 'the head of the output' }],
  read(text) {
    const devices: Device[] = [];
    const emptying: string[] = [];
    let rings = 0;
    eachLine(text, (line) => {
      if (line.startsWith('Devices:') && ++rings > 1) throw new InputError('found a second ring; accepted: one');
      if (!/^\d+\s+\d/.test(line)) return;
      const [, region = '1', zone, host, disk, weight, partitions] = DEVICE.exec(line) ?? [];
      if (host === undefined)
        throw new InputError(`found '${line}'; accepted: id, region, zone, address, name, weight and partitions`);
      const state = Number(partitions) > 0 && /\sDEL\b/.test(line) ? 'removed' : undefined;
      if (Number(weight) === 0 && Number(partitions) > 0 && !state) emptying.push(`${host}/${disk}`);
      const place = { zone: `r${region}`, rack: `z${zone}` };
      devices.push(
        deviceOn(host, {
          ...place,
          name: `${host}/${disk}`,
          weight: Number(weight),
          assigned: Number(partitions),
          state,
        }),
      );
    });
    const hasRegions = devices.some(({ zone }) => zone !== devices[0]?.zone);
    const total = (what: string) => Number(new RegExp(`, ([\\d.]+) ${what}`).exec(text)?.[1]);
    const replicas = total('replicas');
    const balance = total('balance');
    const dispersion = total('dispersion');
    const found = devices.length;
    const announced = total('devices');
    if (found < announced) throw cutShortError(`it lists ${found} of its ${announced} devices`, 'swift-ring-builder');
    // With 3.25 replicas, a quarter of the partitions have a fourth, so the other partitions decide what is safe.
    const width = Math.floor(replicas);
    const partitions = Number(/(\d+) partitions, /.exec(text)?.[1]);
    const overload = Number(/overload factor is ([\d.]+)%/.exec(text)?.[1] ?? 0) / 100;
    return {
      balancing: { kind: 'weight-then-spread', overload, ...(partitions > 0 && { partitions }) },
      devices: hasRegions ? devices : devices.map((device) => ({ ...device, zone: device.rack, rack: '' })),
      ...(width > 0 && width <= MAX_COPIES && { settings: copies(width) }),
      stateNotices: naming('nodes-left-out', emptying, { why: 'no-weight' }),
      notices: [
        ...noticeIf(balance > MAX_BALANCE, 'ring-unbalanced', { balance }),
        ...noticeIf(dispersion > 0, 'ring-dispersed', { dispersion }),
      ],
      ...(width > MAX_COPIES && { unclearWidth: width }),
    };
  },
};
