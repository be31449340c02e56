import { groupBy, mapValues, meanOf, sumOf } from '../../../../sim/base/collections.ts';
import {
  HIGH_UTILISATION,
  isSlowdown,
  type LongRunRecord,
  type ModelledLoad,
  nonZeroSpans,
} from '../../../../sim/record/schema.ts';
import { formatRunClock, formatRunPeriod } from '../../../answer/format.ts';

/** Clients or copying count as the sole cause from this share of a device's load on. */
const MIN_SOLE_SHARE = 0.75;
/** A hot key is the cause if it draws this share of all requests, and the device is this much busier than its kind. */
const MIN_KEY_SHARE = 0.1;
const MIN_KEY_RATIO = 1.25;
/** The traffic is at a peak from this multiple of its mean rate on. */
const MIN_PEAK = 1.2;
/** A hotspot lasts while a device stays this busy, and includes the others that are this busy for the same cause. */
const MIN_STILL_HOT = 0.9 * HIGH_UTILISATION;
const MAX_PERIODS = 4;

/** A disk, or a link in its busier direction, with percentages for each bucket of the run. */
export interface ModelledDevice {
  readonly resource: 'disk' | 'link' | 'uplink';
  readonly id: string;
  readonly name: string;
  readonly clients: readonly number[];
  readonly copying: readonly number[];
  readonly all: readonly number[];
}

export interface HotPeriod {
  readonly startMs: number;
  readonly endMs: number;
}

/** The devices of one kind that were hot for one reason, over a whole long run. */
export interface HotHours {
  readonly resource: ModelledDevice['resource'];
  readonly cause: 'slow-disk' | 'hot-key' | 'peak' | 'clients' | 'copying' | 'both';
  /** The longest hot first. */
  readonly devices: readonly { readonly id: string; readonly name: string; readonly periods: readonly HotPeriod[] }[];
  readonly periods: readonly HotPeriod[];
  readonly lastsToEnd: boolean;
  /** The mean shares of the hot devices' time, and the highest request rate meanwhile. */
  readonly clients: number;
  readonly copying: number;
  readonly requestsPerS: number;
}

export function modelledDevices({ disks, links }: ModelledLoad): ModelledDevice[] {
  const withTotal = <Parts extends Pick<ModelledDevice, 'clients' | 'copying'>>(parts: Parts) => ({
    ...parts,
    all: parts.clients.map((percent, i) => Math.min(100, percent + (parts.copying[i] ?? 0))),
  });
  const byOwner = groupBy(links.map(withTotal), ({ resource, name }) => `${resource} of ${name}`);
  const merged = [...byOwner].flatMap(([id, [first, second]]) => {
    if (first === undefined) return [];
    const busier = first.all.map((percent, i) => (second && (second.all[i] ?? 0) > percent ? second : first));
    const partOf = (part: 'clients' | 'copying') => busier.map((each, i) => each[part][i] ?? 0);
    return withTotal({
      resource: first.resource,
      id,
      name: first.name,
      clients: partOf('clients'),
      copying: partOf('copying'),
    });
  });
  return [...disks.map((disk) => withTotal({ ...disk, resource: 'disk' as const })), ...merged];
}

/**
 * Finds what was hot over a long run, the most device time first. A device must get highly utilised, or be slowed by a
 * fault, for a hotspot to be reported. That threshold does not decide its hours or its other devices.
 */
export function findHotHours({ load, events }: LongRunRecord): HotHours[] {
  if (load === undefined) return [];
  const { widthMs, requestsPerS, hotKeyPerS } = load;
  const meanPerS = meanOf(requestsPerS) ?? 0;
  const slowdowns = events.flatMap(({ atMs, fault }) => (fault && isSlowdown(fault.kind) ? { atMs, ...fault } : []));
  const devices = modelledDevices(load);
  const meanOfKind = mapValues(Object.fromEntries(groupBy(devices, ({ resource }) => resource)), (kind) =>
    requestsPerS.map((_, i) => meanOf(kind.map(({ clients }) => clients[i] ?? 0)) ?? 0),
  );
  // A disk that is down does no work, and a bucket that a fault hardly touches would dilute its load.
  const slowdownAt = ({ id, all }: ModelledDevice, i: number) =>
    slowdowns.findLastIndex(
      ({ atMs, endMs = Infinity, targets }) =>
        all[i] && targets.includes(id) && atMs <= (i + 0.5) * widthMs && endMs > (i + 0.5) * widthMs,
    );
  const causeAt = ({ resource, clients, all }: ModelledDevice, i: number): HotHours['cause'] | undefined => {
    if ((all[i] ?? 0) < 100 * MIN_STILL_HOT) return undefined;
    const clientShare = (clients[i] ?? 0) / (all[i] ?? 1);
    if (clientShare < MIN_SOLE_SHARE) return 1 - clientShare < MIN_SOLE_SHARE ? 'both' : 'copying';
    const standsOut = (clients[i] ?? 0) >= MIN_KEY_RATIO * (meanOfKind[resource]?.[i] ?? 0);
    if (standsOut && (hotKeyPerS[i] ?? 0) >= MIN_KEY_SHARE * (requestsPerS[i] ?? 0)) return 'hot-key';
    return (requestsPerS[i] ?? 0) >= MIN_PEAK * meanPerS ? 'peak' : 'clients';
  };
  const cells = devices.flatMap((device) =>
    device.all.flatMap((_, bucket) => {
      const slowdown = slowdownAt(device, bucket);
      const cause = slowdown >= 0 ? 'slow-disk' : causeAt(device, bucket);
      return cause ? { device, bucket, cause, slowdown } : [];
    }),
  );
  const periodsOf = (some: typeof cells) => {
    const marks = requestsPerS.map(() => 0);
    for (const { bucket } of some) marks[bucket] = 1;
    return nonZeroSpans(marks).map(({ from, to }) => ({
      startMs: from * widthMs,
      endMs: Math.min(load.endMs, to * widthMs),
    }));
  };
  const reasonOf = ({ device, cause, slowdown }: (typeof cells)[number]) => `${device.resource} ${cause} ${slowdown}`;
  const hotCells = [...groupBy(cells, reasonOf).values()].flatMap((alike) => {
    const isOver = ({ device, bucket, slowdown }: (typeof cells)[number]) =>
      slowdown >= 0 || (device.all[bucket] ?? 0) >= 100 * HIGH_UTILISATION;
    const over = new Set(alike.filter(isOver).map(({ bucket }) => bucket));
    return [...groupBy(alike, ({ device }) => device).values()]
      .flatMap(unbrokenRuns)
      .filter((run) => run.some(({ bucket }) => over.has(bucket)))
      .flat();
  });
  const groups = largestGroups(hotCells, reasonOf);
  return groups.map(({ first, members }) => {
    const shareOf = (part: 'clients' | 'copying') =>
      sumOf(members, ({ device, bucket }) => device[part][bucket] ?? 0) / members.length / 100;
    return {
      resource: first.device.resource,
      cause: first.cause,
      devices: largestGroups(members, ({ device }) => device).map((own) => {
        return { id: own.first.device.id, name: own.first.device.name, periods: periodsOf(own.members) };
      }),
      periods: periodsOf(members),
      lastsToEnd: members.some(({ bucket }) => bucket === requestsPerS.length - 1),
      clients: shareOf('clients'),
      copying: shareOf('copying'),
      requestsPerS: members.reduce((most, { bucket }) => Math.max(most, requestsPerS[bucket] ?? 0), 0),
    };
  });
}

export const HOT_CAUSE_LABELS: Record<HotHours['cause'], string> = {
  'slow-disk': 'slow disk',
  'hot-key': 'hot key',
  peak: 'peak traffic',
  clients: 'requests',
  copying: 'copying',
  both: 'copying and requests',
};

export function describeHotCause({ cause }: Pick<HotHours, 'cause'>): string {
  return {
    'slow-disk': 'a slow disk',
    'hot-key': 'a hot key',
    peak: 'a peak of the traffic',
    clients: 'the clients’ requests',
    copying: 'copying',
    both: 'copying on top of requests',
  }[cause];
}

export function formatHotPeriods({ periods, lastsToEnd, cause }: HotHours): string {
  const texts = periods.map(({ startMs, endMs }, i) =>
    cause === 'slow-disk' && lastsToEnd && i === periods.length - 1
      ? `${formatRunClock(startMs)} to the end`
      : formatRunPeriod(startMs, endMs),
  );
  const named = texts.slice(0, texts.length > MAX_PERIODS ? MAX_PERIODS - 1 : MAX_PERIODS);
  const more = texts.length - named.length;
  // Each period has a comma of its own.
  return `${named.join('; ')}${more > 0 ? `; and in ${more} more periods` : ''}`;
}

/** Splits cells, which are in order of time, wherever a bucket is missing. */
function unbrokenRuns<Cell extends { readonly bucket: number }>(cells: readonly Cell[]): Cell[][] {
  const runs: Cell[][] = [];
  for (const cell of cells) {
    const last = runs.at(-1);
    if (last?.at(-1)?.bucket === cell.bucket - 1) last.push(cell);
    else runs.push([cell]);
  }
  return runs;
}

function largestGroups<T>(items: readonly T[], keyOf: (item: T) => unknown) {
  const groups = [...groupBy(items, keyOf).values()].sort((a, b) => b.length - a.length);
  return groups.flatMap((members) => members.slice(0, 1).map((first) => ({ first, members })));
}
