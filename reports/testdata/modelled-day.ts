import type { LongRunRecord } from '../../sim/record/schema.ts';
import { longRecord } from './long-record.ts';

export const HOUR = 3_600_000;

const { longRun } = await longRecord('heal-a-terabyte.yaml', 'a', 1);

/** A value for each hour of a day: `inside` from one hour to another, and `outside` otherwise. */
export function hours(outside: number, inside = outside, from = 0, to = 0): number[] {
  return Array.from({ length: 24 }, (_, hour) => (hour >= from && hour < to ? inside : outside));
}

export function modelledDisk(number: number, clients: number[], copying = hours(0)) {
  const id = `data-${number}`;
  return { id, name: id, zone: 'abc'.charAt((number - 1) % 3), rack: 'r1', host: id, clients, copying };
}

/** A made-up day with a peak at noon, a slow disk in the evening, and copying that fills a disk and an uplink. */
export const MODELLED_DAY = {
  ...longRun,
  holdings: undefined,
  endMs: 24 * HOUR,
  servedMs: 24 * HOUR,
  windowAtMs: 12 * HOUR,
  events: [
    { atMs: 18 * HOUR, what: 'data-3 slow', fault: { kind: 'slow-disk', targets: ['data-3'], endMs: 20 * HOUR } },
  ],
  load: {
    widthMs: HOUR,
    endMs: 24 * HOUR,
    requestsPerS: hours(100, 400, 10, 14),
    hotKeyPerS: hours(0),
    disks: [
      modelledDisk(1, hours(20, 90, 10, 14)),
      modelledDisk(2, hours(20, 86, 11, 13), hours(0, 70, 2, 5)),
      modelledDisk(3, hours(10, 40, 18, 20)),
    ],
    links: [
      { resource: 'uplink', direction: 'in', name: 'b/r1', clients: hours(5), copying: hours(0) },
      { resource: 'uplink', direction: 'out', name: 'b/r1', clients: hours(2, 40, 2, 3), copying: hours(0, 60, 2, 3) },
      { resource: 'link', direction: 'in', name: 'data-2', clients: hours(5), copying: hours(0, 20, 2, 5) },
    ],
  },
} satisfies LongRunRecord;

/** The same day with its measured windows. */
export const MEASURED_DAY = {
  ...MODELLED_DAY,
  incidents: [{ atMs: 18 * HOUR, endMs: 20 * HOUR, events: [0], movedBytes: 0, latencies: {}, worstAvailability: 1 }],
  windows: [
    { atMs: 3 * HOUR, requestsPerS: 100, isCopying: true, latencies: { getP99Ms: 60, putP99Ms: 80 }, worstIn: [] },
    { atMs: 12 * HOUR, requestsPerS: 400, isCopying: false, latencies: { getP99Ms: 240 }, worstIn: ['getP99Ms'] },
    { atMs: 19 * HOUR, requestsPerS: 100, isCopying: false, latencies: { getP99Ms: 90, putP99Ms: 70 }, worstIn: [] },
  ],
} satisfies LongRunRecord;
