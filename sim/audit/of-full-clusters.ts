import { answerComparison } from '../../reports/compare/answer.ts';
import { sumOf } from '../base/collections.ts';
import { mergeMachineSpec } from '../experiment/cluster/machines.ts';
import { placesOfDataNodes } from '../experiment/cluster/places.ts';
import { isRoomAssumed, type LongRunRecord } from '../record/schema.ts';
import { comparisonOf } from './in-process.ts';
import { type AuditedRun, checkAtLeast, type Property, type PropertyResult } from './properties/property.ts';

/** The store's default of `capacity.nearFull`, above which an answer must give the fill. */
const NEAR_FULL = 0.85;
/** An answer may round a fill to whole percent. */
const FILL_SLACK = 0.006;
/** Partitions grow unequally where full disks refuse writes. */
const BYTES_TOLERANCE = 0.005;
const DOMAIN_LEVELS = ['zone', 'rack', 'host'] as const;

type Disk = LongRunRecord['disks'][number] & { zone: string; rack: string; capacityBytes: number };

/** A long run on disks of a true size, with what its answer shows without `--verbose`. */
export interface Plan extends Pick<AuditedRun, 'scenario' | 'record'> {
  readonly longRun: LongRunRecord;
  readonly disks: readonly Disk[];
  readonly headline: string;
  readonly text: string;
}

/** Laws of full and growing clusters. They need only a record and its answer, and do their own arithmetic. */
export const LAWS_OF_PLANS = {
  'bytes-kept'({ longRun, disks, record, scenario }) {
    const { assumed, addedBytes = 0, obstacle, firstFull, course } = longRun;
    const bytesAt = (time: 'before' | 'after') => sumOf(disks, (disk) => (disk[time] ?? 0) * disk.capacityBytes);
    const dueBytes = bytesAt('before') + addedBytes;
    // An imported disk holds up to one replica more or less than its whole replicas, and that remainder never moves.
    const largestBytes = assumed.largestReplicaBytes ?? assumed.replicaBytes;
    const remainders = scenario.cluster.stored === 'imported' ? scenario.cluster.data.count * largestBytes : 0;
    const slack = BYTES_TOLERANCE * assumed.storedBytes + remainders;
    const mayLack = obstacle || firstFull || course.at(-1)?.underReplicated || record.figures['lostPartitions']?.value;
    return [
      checkAtLeast('the bytes at the start against the stored ones', bytesAt('before'), assumed.storedBytes, slack),
      checkAtLeast('the stored and inserted bytes against those on the disks', dueBytes, bytesAt('after'), slack),
      !mayLack && checkAtLeast('the bytes on the disks at the end', bytesAt('after'), dueBytes, slack),
    ];
  },

  'hard-limit'({ longRun: { peak, assumed }, disks }) {
    const ends = disks.map(({ name, after }) => ({ disk: name, fill: after ?? 0 }));
    return [...ends, ...(peak ? [peak] : [])].map(({ disk, fill }) => {
      const most = Math.max(assumed.capacity.repair, disks.find(({ name }) => name === disk)?.before ?? 0);
      return checkAtLeast(`capacity.repair against the fill of ${disk}`, most, fill, FILL_SLACK);
    });
  },

  'endless-returns'({ longRun: { obstacle, moves } }) {
    if (obstacle?.kind !== 'endless' || moves === undefined || moves.omitted > 0) return undefined;
    const done = moves.entries.filter(({ isDone, cause }) => isDone && cause !== 'repair');
    const hasReturned = [...Map.groupBy(done, ({ partition }) => partition).values()].some((own) =>
      own.some(({ from, to }, i) => from !== to && own.slice(0, i).some((old) => old.from === to && old.to !== to)),
    );
    return [!hasReturned && 'the rebalancer is called endless, but no partition returns to a disk that it has left'];
  },

  'lack-of-room'(plan) {
    const { longRun, scenario, headline } = plan;
    const { obstacle, assumed, addedBytes = 0 } = longRun;
    // An imported disk also holds bytes that belong to no replica.
    if (obstacle?.kind !== 'space' || scenario.cluster.stored === 'imported') return undefined;
    const { limit } = obstacle;
    const { partitions } = plan.record.scenario;
    const width = scenario.cluster.replication;
    const meanBytes = (assumed.storedBytes + addedBytes) / (partitions * width);
    // Unequal replicas are sure to fit only if each disk can leave the room of the largest unused.
    const unusedBytes = assumed.largestReplicaBytes ?? 0;
    const replicaBytes = meanBytes + Math.max(0, unusedBytes - assumed.replicaBytes);
    const staying = disksThatStay(plan);
    const replicasOn = ({ capacityBytes }: Disk) =>
      Math.max(0, Math.floor(((limit - FILL_SLACK) * capacityBytes - unusedBytes) / meanBytes));
    if (roomApart(staying, DOMAIN_LEVELS, width, partitions, replicasOn) < partitions * width) return [];
    const isAtLimit = ({ after, capacityBytes }: Disk) =>
      (after ?? 0) + replicaBytes / capacityBytes > limit - FILL_SLACK;
    return [
      !staying.some(isAtLimit) && `the moves lack space, but every disk has room for a replica below ${limit}`,
      /not fit/.test(headline) && `"${headline}", but the mean and every failure domain have room below ${limit}`,
    ];
  },

  'fill-said'(plan) {
    const { longRun, disks, text } = plan;
    const last = Math.max(...disks.map(({ after }) => after ?? 0));
    const peak = Math.max(last, longRun.peak?.fill ?? 0);
    if (peak <= NEAR_FULL + FILL_SLACK) return undefined;
    const isWorseSaid =
      (longRun.firstFull && /is full|takes no writes/.test(text)) ||
      (longRun.obstacle?.kind === 'space' && /not fit/.test(text));
    return [!isWorseSaid && !givesFill(plan, peak) && `a disk is ${peak} full, and the answer does not say so`];
  },

  'mean-said'(plan) {
    const { meanFill } = plan.longRun.firstFull ?? {};
    if (plan.longRun.firstFull === undefined || (meanFill ?? 0) >= NEAR_FULL) return undefined;
    if (meanFill === undefined) return ['a disk is full, and the record lacks the mean fill'];
    return [!givesFill(plan, meanFill) && `a disk is full, and the answer does not give the mean of ${meanFill}`];
  },

  'levelling-said'(plan) {
    const { levelled } = plan.record.scenario.setup?.defaults ?? {};
    if (levelled === undefined) return undefined;
    const fullest = Math.max(...plan.disks.map(({ before }) => before ?? 0));
    return [
      !givesFill(plan, levelled.fill) &&
        `the answer does not say that levelling took a disk down from ${levelled.fill}`,
      Math.abs(levelled.to - fullest) > FILL_SLACK && `levelled to ${levelled.to}, but a disk starts at ${fullest}`,
    ];
  },
} satisfies Record<string, (plan: Plan) => PropertyResult>;

export const PROPERTIES_OF_FULL_CLUSTERS: readonly Property[] = Object.entries(LAWS_OF_PLANS).map(([name, law]) => ({
  name,
  judge(run) {
    const plan = planOf(run);
    return plan && law(plan);
  },
}));

/** Undefined for an ordinary run, and for a long one whose fills are not its own. */
export function planOf({ scenario, record }: Pick<AuditedRun, 'scenario' | 'record'>): Plan | undefined {
  const { longRun } = record;
  if (longRun === undefined || isRoomAssumed(longRun.assumed) || longRun.endState) return undefined;
  const { data } = scenario.cluster;
  const places = new Map(placesOfDataNodes(scenario.cluster).map((place) => [place.id, place]));
  const disks = longRun.disks.map((disk) => {
    const { zone = '', rack = '' } = places.get(disk.id) ?? {};
    const { capacityBytes } = mergeMachineSpec('data', data, data.overrides[disk.id] ?? {}).disk;
    return { ...disk, zone, rack, capacityBytes };
  });
  const records = [record];
  const { headline, why, notes } = answerComparison({
    comparison: comparisonOf(records, record.variant.name),
    records,
  });
  const text = [headline, ...why, ...notes.map((note) => note.text)].join('\n');
  return { scenario, record, longRun, disks, headline, text };
}

function givesFill({ text }: Plan, fill: number): boolean {
  return text
    .matchAll(/(\d+(?:\.\d+)?)\s?%/g)
    .some(([, percent]) => Math.abs(Number(percent) / 100 - fill) <= FILL_SLACK);
}

/** The disks in service at the end, without those whose drain is stuck. */
function disksThatStay({ disks, longRun: { events } }: Plan): Disk[] {
  const leaving = events.flatMap(({ fault }) =>
    fault && /^(drain|leave)$/.test(fault.kind) && fault.endMs === undefined ? fault.targets : [],
  );
  return disks.filter(({ id, after }) => after !== null && !leaving.includes(id));
}

/**
 * How many replicas these disks hold, if each partition has up to `width` on them, spread evenly over the domains of
 * each level. No placement keeps replicas further apart, so what fits this way fits any placement's rule.
 */
function roomApart(
  disks: readonly Disk[],
  [level, ...narrower]: readonly (typeof DOMAIN_LEVELS)[number][],
  width: number,
  partitions: number,
  replicasOn: (disk: Disk) => number,
): number {
  if (level === undefined) return sumOf(disks, (disk) => Math.min(partitions, replicasOn(disk)));
  const domains = [...Map.groupBy(disks, (disk) => disk[level]).values()];
  const most = Math.ceil(width / domains.length);
  const rooms = domains.map((own) =>
    Math.min(most * partitions, roomApart(own, narrower, most, partitions, replicasOn)),
  );
  const least = Math.floor(width / domains.length) * partitions;
  return rooms.some((room) => room < least) ? 0 : sumOf(rooms, (room) => room);
}
