import { groupBy } from '../../../collections.ts';
import { type Flow, fairRates, type Load, type Resource } from '../../../simulator/flows/fair-rates.ts';
import type { Rates } from '../question.ts';
import type { Bottleneck } from '../result.ts';
import type { Cluster, Disk, Pg } from './cluster.ts';
import { type Move, upDisks } from './moves.ts';

/** Rates are shared out again when this share of the running backfills has ended. */
const STEP_SHARE = 0.04;

/** One direction of a disk, or of a host's link. */
interface Channel extends Resource, Omit<Bottleneck, 'work'> {
  readonly direction: 'in' | 'out';
  /** All that it has to carry. */
  bytes: number;
  /** The backfills that hold a reservation on it. */
  reserved: number;
}

/** All moves of one PG. Its bytes are those of one shard. */
interface Backfill extends Flow<Channel> {
  readonly moves: readonly Move[];
  readonly reservations: readonly Channel[];
  readonly isDegraded: boolean;
  bytesLeft: number;
  bytesPerS: number;
}

/**
 * Plays the moves as flows, as if no disk filled up. A PG starts once it has a reservation on its primary and on each
 * target, degraded PGs first.
 *
 * @returns also the backfills that start at once; undefined if no data moves
 */
export function playBackfill(moves: readonly Move[], disks: Cluster['disks'], rates: Rates) {
  const channels = new Channels(rates);
  const byPg = groupBy(
    moves.filter(({ bytes }) => bytes > 0),
    ({ pg }) => pg,
  );
  let waiting = Array.from(byPg, ([pg, own]) => backfillOf(pg, own, disks, channels));
  // Ceph follows no plan's order. Sorting by seed mixes disks and pools.
  const turn = ({ moves: [move] }: Backfill) => (move ? move.pg.seed / move.pg.pool.pgs : 0);
  waiting.sort((a, b) => Number(b.isDegraded) - Number(a.isDegraded) || turn(a) - turn(b));
  let running: Backfill[] = [];
  let first: readonly Backfill[] | undefined;
  let seconds = 0;
  while (waiting.length + running.length > 0) {
    waiting = waiting.filter((backfill) => {
      if (backfill.reservations.some(({ reserved }) => reserved >= rates.backfillsPerDisk)) return true;
      for (const channel of backfill.reservations) channel.reserved++;
      running.push(backfill);
      return false;
    });
    seconds += advance(running);
    first ??= running.map((backfill) => ({ ...backfill }));
    running = running.filter(({ bytesLeft, reservations }) => {
      if (bytesLeft >= 1) return true;
      for (const channel of reservations) channel.reserved--;
      return false;
    });
  }
  const bottleneck = channels.busiest();
  return bottleneck && first && { duration: { ...rates, ms: 1000 * seconds, bottleneck }, first };
}

/** Returns the seconds that pass. */
function advance(running: readonly Backfill[]): number {
  const rates = fairRates(running);
  for (const [i, backfill] of running.entries()) backfill.bytesPerS = rates[i]?.bytesPerS ?? 0;
  const ends = Float64Array.from(running, ({ bytesLeft, bytesPerS }) => bytesLeft / bytesPerS).sort();
  const seconds = ends[Math.floor(STEP_SHARE * running.length)] ?? 0;
  for (const backfill of running) backfill.bytesLeft -= seconds * backfill.bytesPerS;
  return seconds;
}

/** The primary sends all shards. It has a copy itself; a coded shard it fetches, or rebuilds from k others. */
function backfillOf(pg: Pg, moves: readonly Move[], disks: Cluster['disks'], channels: Channels): Backfill {
  const holders = upDisks(pg.before, disks);
  const [primary] = holders;
  if (primary === undefined) throw new RangeError(`PG ${pg.id} is lost and cannot move`);
  const leaving = moves.flatMap(({ from }) => (from?.isUp ? from : []));
  const isDegraded = leaving.length < moves.length;
  const sources = pg.pool.isErasureCoded && !isDegraded ? leaving : holders.slice(0, pg.pool.dataShards);
  const targets = moves.map(({ to }) => to);
  const loads = [
    ...sources.flatMap((source) => [channels.disk(source, 'out'), ...channels.between(source, primary)]),
    ...targets.flatMap((target) => [...channels.between(primary, target), channels.disk(target, 'in')]),
  ].map((resource): Load<Channel> => ({ resource, factor: 1 }));
  for (const { resource } of loads) resource.bytes += pg.shardBytes;
  const reservations = [channels.disk(primary, 'out'), ...targets.map((target) => channels.disk(target, 'in'))];
  return { moves, loads, maxBytesPerS: Infinity, reservations, isDegraded, bytesLeft: pg.shardBytes, bytesPerS: 0 };
}

class Channels {
  readonly #rates: Rates;
  readonly #all = new Map<string, Channel>();

  constructor(rates: Rates) {
    this.#rates = rates;
  }

  disk({ name }: Disk, direction: Channel['direction']): Channel {
    return this.#get('disk', name, direction);
  }

  between(from: Disk, to: Disk): readonly Channel[] {
    return from.host === to.host ? [] : [this.#get('link', from.host, 'out'), this.#get('link', to.host, 'in')];
  }

  busiest(): Bottleneck | undefined {
    return Array.from(this.#all.values(), ({ name, kind, direction, bytes, capacity }) => ({
      name,
      kind,
      work: { direction, bytes, ms: (1000 * bytes) / capacity },
    })).sort((a, b) => b.work.ms - a.work.ms)[0];
  }

  #get(kind: Channel['kind'], name: string, direction: Channel['direction']): Channel {
    const key = `${kind} ${direction} ${name}`;
    const capacity = kind === 'disk' ? this.#rates.diskBytesPerS : this.#rates.hostBytesPerS;
    const channel = this.#all.get(key) ?? { name, kind, direction, capacity, bytes: 0, reserved: 0 };
    this.#all.set(key, channel);
    return channel;
  }
}
