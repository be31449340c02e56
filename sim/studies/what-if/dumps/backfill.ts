import { rjenkins3 } from '../../../algorithms/placements/crush/rjenkins.ts';
import { type Flow, type FlowResource, fairRates, type ResourceDemand } from '../../../simulator/flows/fair-rates.ts';
import type { CephCluster, OsdDisk, Pg } from '../pgs/cluster.ts';
import { type PgMove, upDisks } from '../pgs/moves.ts';
import type { Rates } from '../question.ts';
import type { MoveBottleneck } from '../result.ts';

/** Bandwidth is divided anew each time this share of the running backfills has ended. */
const STEP_SHARE = 0.04;
/**
 * The order in which PGs queue is random, so several orders are simulated. That matters most with few PGs, where it is
 * cheap.
 */
const MAX_ORDERS = 21;
const MAX_BACKFILLS_PLAYED = 4000;

/** One direction of a disk, or of a host's network link. */
interface Channel extends FlowResource, Omit<MoveBottleneck, 'work'> {
  readonly direction: 'in' | 'out';
  /** The total bytes that this disk or link has to carry. */
  bytes: number;
  /** The number of backfills that hold a reservation on this disk. */
  reserved: number;
  /** The backfills that are waiting for a reservation, degraded PGs first. */
  readonly queue: Backfill[];
}

/** The backfill of one PG, with all its moves. Its byte counts are those of a single shard. */
interface Backfill extends Flow<Channel> {
  readonly moves: readonly PgMove[];
  /** The disks on which the backfill needs a reservation, in the order in which it takes them. */
  readonly reservations: readonly Channel[];
  readonly isDegraded: boolean;
  held: number;
  bytesLeft: number;
  bytesPerS: number;
}

/**
 * Simulates the moves as flows, assuming that no disk fills up.
 *
 * @returns the duration of the median run, and the backfills that start at once; undefined if no data moves
 */
export function playBackfill(moves: readonly PgMove[], disks: CephCluster['disks'], rates: Rates) {
  const channels = new Channels(rates);
  const byPg = Map.groupBy(
    moves.filter(({ bytes }) => bytes > 0),
    ({ pg }) => pg,
  );
  const backfills = Array.from(byPg, ([pg, own]) => ({ pg, backfill: backfillOf(pg, own, disks, channels) }));
  const orders = Math.min(MAX_ORDERS, Math.ceil(MAX_BACKFILLS_PLAYED / byPg.size));
  const runs = Array.from({ length: orders }, (_, order) => {
    const drawn = backfills.map(({ pg, backfill }) => ({ ...backfill, turn: rjenkins3(pg.pool.id, pg.seed, order) }));
    return simulateBackfills(
      drawn.sort((a, b) => Number(b.isDegraded) - Number(a.isDegraded) || a.turn - b.turn),
      rates,
    );
  });
  const run = runs.sort((a, b) => a.seconds - b.seconds)[orders >> 1];
  const bottleneck = channels.busiest();
  return bottleneck && run && { duration: { ...rates, ms: 1000 * run.seconds, bottleneck }, first: run.first };
}

/**
 * Runs the backfills to their end. As in Ceph, a PG keeps the reservations that it has while it queues for the next
 * one.
 */
function simulateBackfills(backfills: readonly Backfill[], { backfillsPerDisk }: Rates) {
  let running: Backfill[] = [];
  const proceed = (backfill: Backfill) => {
    for (const channel of backfill.reservations.slice(backfill.held)) {
      if (channel.reserved >= backfillsPerDisk) return enqueue(channel, backfill);
      channel.reserved++;
      backfill.held++;
    }
    running.push(backfill);
  };
  for (const backfill of backfills) proceed(backfill);
  let first: readonly Backfill[] | undefined;
  let seconds = 0;
  while (running.length > 0) {
    seconds += advanceBackfills(running);
    first ??= running.map((backfill) => ({ ...backfill }));
    const ended = running.filter(({ bytesLeft }) => bytesLeft < 1);
    running = running.filter(({ bytesLeft }) => bytesLeft >= 1);
    for (const channel of ended.flatMap(({ reservations }) => reservations.toReversed())) {
      channel.reserved--;
      const next = channel.queue.shift();
      if (next) proceed(next);
    }
  }
  return { seconds, first };
}

function enqueue({ queue }: Channel, backfill: Backfill): void {
  queue.splice(queue.findLastIndex(({ isDegraded }) => isDegraded || !backfill.isDegraded) + 1, 0, backfill);
}

/** The OSD that sends a PG's backfill: the acting primary, as Ceph 16 was observed to choose it. */
function actingPrimaryOf({ pool, osds }: Pg, holders: readonly OsdDisk[]): OsdDisk | undefined {
  const [old] = holders;
  if (pool.isErasureCoded) return old;
  const staying = holders.filter(({ id }) => osds.includes(id)).sort((a, b) => a.id - b.id);
  return staying.find(({ id }) => id === osds[0]) ?? (old && staying.includes(old) ? staying[0] : old);
}

/** Advances the running backfills until the next few have ended, and returns the elapsed seconds. */
function advanceBackfills(running: readonly Backfill[]): number {
  const rates = fairRates(running);
  for (const [i, backfill] of running.entries()) backfill.bytesPerS = rates[i]?.bytesPerS ?? 0;
  const ends = Float64Array.from(running, ({ bytesLeft, bytesPerS }) => bytesLeft / bytesPerS).sort();
  const seconds = ends[Math.floor(STEP_SHARE * running.length)] ?? 0;
  for (const backfill of running) backfill.bytesLeft -= seconds * backfill.bytesPerS;
  return seconds;
}

/**
 * Works out which disks and links a PG's backfill uses. The primary sends every shard: its own copy, or an
 * erasure-coded shard that it fetches or rebuilds from k others.
 */
function backfillOf(pg: Pg, moves: readonly PgMove[], disks: CephCluster['disks'], channels: Channels): Backfill {
  const holders = upDisks(pg.before, disks);
  const primary = actingPrimaryOf(pg, holders);
  if (primary === undefined) throw new RangeError(`PG ${pg.id} is lost and cannot move`);
  const leaving = moves.flatMap(({ from }) => (from?.isUp ? from : []));
  const isDegraded = leaving.length < moves.length;
  const coded = isDegraded ? holders.slice(0, pg.pool.dataShards) : leaving;
  const sources = pg.pool.isErasureCoded ? coded : [primary];
  const targets = moves.map(({ to }) => to).sort((a, b) => a.id - b.id);
  const loads = [
    ...sources.flatMap((source) => [channels.disk(source, 'out'), ...channels.between(source, primary)]),
    ...targets.flatMap((target) => [...channels.between(primary, target), channels.disk(target, 'in')]),
  ].map((resource): ResourceDemand<Channel> => ({ resource, factor: 1 }));
  for (const { resource } of loads) resource.bytes += pg.shardBytes;
  const reservations = [
    channels.disk(primary, 'out'),
    ...new Set(targets.map((target) => channels.disk(target, 'in'))),
  ];
  return {
    moves,
    loads,
    maxBytesPerS: Infinity,
    reservations,
    isDegraded,
    held: 0,
    bytesLeft: pg.shardBytes,
    bytesPerS: 0,
  };
}

class Channels {
  readonly #rates: Rates;
  readonly #all = new Map<string, Channel>();

  constructor(rates: Rates) {
    this.#rates = rates;
  }

  disk({ name }: OsdDisk, direction: Channel['direction']): Channel {
    return this.#get('disk', name, direction);
  }

  between(from: OsdDisk, to: OsdDisk): readonly Channel[] {
    return from.host === to.host ? [] : [this.#get('link', from.host, 'out'), this.#get('link', to.host, 'in')];
  }

  busiest(): MoveBottleneck | undefined {
    return Array.from(this.#all.values(), ({ name, kind, direction, bytes, capacity }) => ({
      name,
      kind,
      work: { direction, bytes, ms: (1000 * bytes) / capacity },
    })).sort((a, b) => b.work.ms - a.work.ms)[0];
  }

  #get(kind: Channel['kind'], name: string, direction: Channel['direction']): Channel {
    const key = `${kind} ${direction} ${name}`;
    const capacity = kind === 'disk' ? this.#rates.diskBytesPerS : this.#rates.hostBytesPerS;
    return this.#all.getOrInsertComputed(key, () => ({
      name,
      kind,
      direction,
      capacity,
      bytes: 0,
      reserved: 0,
      queue: [],
    }));
  }
}
