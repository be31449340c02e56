import {
  type LongRunRecord,
  NODE_STATES,
  type OwnershipSeries,
  type PartialRecord,
} from '../../../sim/record/schema.ts';
import { roundSeries } from '../../charts/data/bins.ts';
import { naturalOrder, zoneName } from '../../charts/data/names.ts';
import { hasFills, hasOwnFills } from '../../compare/statistics/long-runs.ts';
import type { Clip } from './clip.ts';
import { longClipOf } from './long-clip.ts';
import { ownershipAtTheEnd, ownershipByDiskUsage } from './older-ownership.ts';

/** The data that each node holds in each frame, in bytes or as a share of its capacity. */
export type DataAnimation = NonNullable<ReturnType<typeof dataAnimationOf>>;
export type DataNode = DataAnimation['nodes'][number];

/**
 * How the moves of a run ended. `cut-short`: they were not done when the traffic ended, where the figures of time stop
 * too. `unfinished`: they cannot finish.
 */
export type Ending =
  { readonly kind: 'done' | 'cut-short'; readonly atMs: number } | { readonly kind: 'none' | 'unfinished' };

/**
 * Reduces a record to the film of its data; null if its nodes store nothing, or if the run is still playing.
 *
 * @param window - The time axis of the record's series. A long run's data has an axis of its own.
 */
export function dataAnimationOf(record: PartialRecord, window: Clip, limits: { frames: number; moves: number }) {
  const { longRun, ledger } = record;
  if (ledger === undefined) return null;
  const long = longRun && longClipOf(record, longRun, limits.frames, limits.moves, window.clients.op);
  const clip = long?.clip ?? window;
  // If the store's own end state is known, the course of the run leads to other fills than the answer gives.
  const recorded = longRun?.endState ? undefined : (longRun ?? record).holdings;
  const holdings = recorded ?? (longRun ? ownershipAtTheEnd(longRun) : ownershipByDiskUsage(record));
  if (holdings.nodes.every(({ keptBytes, gainedBytes }) => ![...keptBytes, ...gainedBytes].some(Boolean))) return null;
  const samples = Array.from({ length: clip.frames }, (_, frame) =>
    Math.max(
      0,
      holdings.atMs.findLastIndex((atMs) => Math.floor(atMs) <= (frame + 1) * clip.frameMs),
    ),
  );
  const byFrame = (values: readonly number[], unit = 1) => roundSeries(samples.map((i) => (values[i] ?? 0) / unit));
  const hasCapacities = longRun !== undefined && hasFills(longRun);
  // Without capacities, the fills of an older long run mean nothing.
  const drawn = longRun && !hasCapacities && !recorded ? [] : placeNodes(holdings, record);
  return {
    /** The time axis of a long run; null if the data shares that of the load. */
    long: long?.clip ?? null,
    /** Where the values come from: the cluster map, the disks, or the disks at the end only. */
    source: longRun ? (recorded ? 'disks' : 'end') : recorded ? 'map' : 'disks',
    /** If set, values are shares of each disk's capacity, which should stay below this. Otherwise they are bytes. */
    fillLimit: longRun && hasCapacities ? diskFillLimit(longRun) : null,
    hasEndState: longRun?.endState !== undefined,
    /** Whether the user's store would fill other disks than these. */
    isExample: longRun !== undefined && !hasOwnFills(longRun),
    isStandIn: record.standIn !== undefined,
    nodes: drawn.map(({ holding, name, group }) => {
      const unit = hasCapacities ? holding.capacityBytes : 1;
      return {
        id: holding.id,
        name,
        group,
        kept: untilLastChange(byFrame(holding.keptBytes, unit)),
        gained: untilLastChange(byFrame(holding.gainedBytes, unit)),
        given: untilLastChange(byFrame(holding.givenBytes, unit)),
        fair: untilLastChange(byFrame(holding.fairBytes, unit)),
        state: untilLastChange(samples.map((i) => NODE_STATES[holding.state[i] ?? 0] ?? 'up')),
      };
    }),
    imbalance: roundSeries(
      samples.map((i) => holdings.peakToMean[i] ?? null),
      4,
    ),
    leftBytes: long ? roundSeries(long.leftBytes) : byFrame(holdings.leftBytes ?? []),
    ending: endingOf(holdings, record, clip),
  } as const;
}

/** Most of a node's series never change, or soon come to rest, so a page need not hold their ends. */
function untilLastChange<T>(values: readonly T[]): T[] {
  return values.slice(0, values.findLastIndex((value) => value !== values.at(-1)) + 2);
}

function endingOf({ lastByteMs }: OwnershipSeries, { workLeft, longRun }: PartialRecord, { durationMs }: Clip): Ending {
  if (lastByteMs === null) return { kind: 'none' };
  if (lastByteMs <= durationMs && !workLeft && !longRun?.obstacle) return { kind: 'done', atMs: lastByteMs };
  const isFinal = longRun !== undefined || workLeft?.kind === 'stuck' || workLeft?.kind === 'impossible';
  return isFinal ? { kind: 'unfinished' } : { kind: 'cut-short', atMs: durationMs };
}

/** Names and sorts the nodes, and groups them by the largest kind of failure domain of which there are several. */
function placeNodes({ nodes }: OwnershipSeries, record: PartialRecord) {
  const known = new Map(record.nodes.map((node) => [node.id, node]));
  const disks = new Map(record.longRun?.disks.map((disk) => [disk.id, disk]));
  const placed = nodes.map((holding) => {
    const { zone = '', rack = '', ...node } = known.get(holding.id) ?? { name: undefined, host: undefined };
    const { name = holding.id, host = name } = disks.get(holding.id) ?? node;
    return { holding, name, path: [zoneName(zone), rack, host] };
  });
  const countAt = (level: number) => new Set(placed.map(({ path }) => path[level])).size;
  const level = [0, 1, 2].find((each) => countAt(each) > 1 && (each === 0 || countAt(each) < placed.length));
  return placed
    .map((node) => ({ ...node, group: level === undefined ? '' : (node.path[level] ?? '') }))
    .sort((a, b) => naturalOrder([...a.path, a.name].join('\0'), [...b.path, b.name].join('\0')));
}

/** The disk fill limit that the answer names. Only evenkeel's own repair may fill a disk beyond `noBackfill`. */
function diskFillLimit({ disks, obstacle, endState, assumed: { capacity, listing } }: LongRunRecord): number {
  if (endState) return endState.limit;
  if (listing?.limitName) return capacity.noBackfill;
  if (obstacle?.kind === 'space') return obstacle.limit;
  const isPassed = disks.some(({ before, after }) => (after ?? 0) > Math.max(before ?? 0, capacity.noBackfill));
  return isPassed ? capacity.repair : capacity.noBackfill;
}
