import { max } from 'simple-statistics';
import { sumOf } from '../../base/collections.ts';
import type { BucketSpan } from '../schema.ts';
import type { Device, DeviceLoads } from './devices.ts';
import { peerComparer } from './peers.ts';

/** A device is hot wherever its utilisation averages this much for {@link MIN_HOT_MS}, or for one longer bucket. */
export const HOT_UTILISATION = 0.8;
/** Chance can keep even a moderately loaded device busy for a shorter time. */
export const MIN_HOT_MS = 2_000;
/** Peers that average this utilisation have no room for a hot device's load. */
export const OVERLOAD_UTILISATION = 0.7;
/** A device whose queue is this many times as long as its peers' is a hotspot, however busy they are. */
const LONG_QUEUE_RATIO = 10;
/** Sums of rounded shares may miss a threshold that they meet. */
const ROUNDING = 1e-9;

/** A time in which a device was hot. */
export interface HotSpell<Each extends Device = Device> extends BucketSpan {
  readonly device: Each;
  readonly startMs: number;
  readonly endMs: number;
  /** The device's mean utilisation, and that of its running peers; null if there were none. */
  readonly busyShare: number;
  readonly peersShare: number | null;
  /** Whether no peer had room either. Such a spell is no hotspot, since no balancing would end it. */
  readonly isOverload: boolean;
}

/** Finds when each device was hot. Every view, the answer and `hotspotSeconds` read these spells. */
export function findHotSpells<Each extends Device>(loads: DeviceLoads<Each>): HotSpell<Each>[] {
  const { widthMs, endMs, devices } = loads;
  const length = hotBucketCount(loads);
  return [...Map.groupBy(devices, ({ kind, role }) => `${kind} ${role}`).values()].flatMap((pool) => {
    const found = pool.flatMap((device) => hotSpans(device.busy, length).map((span) => ({ device, ...span })));
    if (found[0] === undefined) return [];
    const idle = { busy: found[0].device.busy.map(() => 0), runs: () => true };
    const all: Peer[] = [...pool, ...Array.from({ length: found[0].device.poolSize - pool.length }, () => idle)];
    const runs = (peer: Peer, bucket: number) => peer.runs(bucket);
    const compareBusy = peerComparer(all, ({ busy }) => busy, runs);
    const compareQueue = peerComparer(all, ({ queue = [] }) => queue, runs);
    return found.map((spell) => {
      const busy = compareBusy(spell.device, spell);
      const queue = compareQueue(spell.device, spell);
      const waitsAlone = queue.own > LONG_QUEUE_RATIO * (queue.peers ?? Infinity);
      return {
        ...spell,
        startMs: spell.from * widthMs,
        endMs: Math.min(endMs, spell.to * widthMs),
        busyShare: busy.own,
        peersShare: busy.peers,
        isOverload: (busy.peers ?? 1) >= OVERLOAD_UTILISATION - ROUNDING && !waitsAlone,
      };
    });
  });
}

type Peer = Pick<Device, 'busy' | 'queue' | 'runs'>;

/** The number of buckets over which utilisation is averaged. In a very short run, they are half of it. */
export function hotBucketCount({ widthMs, endMs }: Pick<DeviceLoads, 'widthMs' | 'endMs'>): number {
  return Math.max(1, Math.ceil(Math.min(MIN_HOT_MS, endMs / 2) / widthMs));
}

/** Joins all stretches of `length` buckets that are hot on average, and cuts off the cooler ends of the result. */
function hotSpans(busy: readonly number[], length: number): BucketSpan[] {
  const isHot = (share = 0) => share >= HOT_UTILISATION - ROUNDING;
  const spans: { from: number; to: number }[] = [];
  let total = 0;
  for (let to = 1; to <= busy.length; to++) {
    const from = to - length;
    total += (busy[to - 1] ?? 0) - (from > 0 ? (busy[from - 1] ?? 0) : 0);
    if (from < 0 || !isHot(total / length)) continue;
    const last = spans.at(-1);
    if (last !== undefined && last.to >= from) last.to = to;
    else spans.push({ from, to });
  }
  // The run's own start and end are no cooler ends: the load goes on beyond them.
  for (const span of spans) {
    if (span.from > 0) while (span.from < span.to && !isHot(busy[span.from])) span.from++;
    if (span.to < busy.length) while (span.to > span.from && !isHot(busy[span.to - 1])) span.to--;
  }
  return spans;
}

/**
 * The time from `fromMs` on for which data nodes were hotspots, summed over the nodes. The link of their host counts as
 * one node, for as long as none of them is hot itself.
 */
export function hotNodeMs(spells: readonly HotSpell[], fromMs = 0): number {
  const counted = spells.filter(({ device, isOverload }) => device.hasData && !isOverload);
  const ofNodes = Map.groupBy(counted, ({ device }) => device.id);
  return sumOf(counted, ({ device, startMs, endMs }) => {
    const inside = device.kind === 'node' ? [] : device.nodes.flatMap((id) => ofNodes.get(id) ?? []);
    let atMs = Math.max(fromMs, startMs);
    let ms = 0;
    for (const other of inside.sort((a, b) => a.startMs - b.startMs)) {
      ms += Math.max(0, Math.min(endMs, other.startMs) - atMs);
      atMs = Math.max(atMs, other.endMs);
    }
    return ms + Math.max(0, endMs - atMs);
  });
}

/** The time that two periods share. One without an end lasts to the end of the run. */
export function overlapMs(...periods: readonly { readonly startMs: number; readonly endMs: number | null }[]): number {
  const endMs = Math.min(...periods.map((each) => each.endMs ?? Infinity));
  return Math.max(0, endMs - Math.max(...periods.map((each) => each.startMs)));
}

/** The highest mean of `length` values in a row, or of all if they are fewer, and where it begins. */
export function findPeak(values: readonly number[], length: number): { mean: number; from: number } {
  const count = Math.min(length, values.length);
  let total = 0;
  const totals = values.map((value, i) => {
    total += value - (values[i - count] ?? 0);
    return total;
  });
  const whole = totals.slice(count - 1);
  return count === 0 ? { mean: 0, from: 0 } : { mean: max(whole) / count, from: whole.indexOf(max(whole)) };
}
