import { NODE_STATES, type OwnershipSeries, type PartialRecord } from '../../../sim/record/schema.ts';
import { roundSeries } from '../../charts/data/bins.ts';
import { naturalOrder, zoneName } from '../../charts/data/names.ts';
import { diskFillLimit, estimateDataPerNode, estimateFinalDataPerDisk } from '../../charts/data/ownership.ts';
import { hasExactFills, hasMeaningfulFills } from '../../compare/statistics/long-runs.ts';
import type { AnimationClip } from './clip.ts';
import { buildLongRunClip } from './long-clip.ts';

/** The data that each node holds in each frame, in bytes or as a share of its capacity. */
export type DataAnimation = NonNullable<ReturnType<typeof dataAnimationOf>>;
export type DataNodeSeries = DataAnimation['nodes'][number];

/**
 * How a run's data movement ended. `cut-short` means that moves were still running when the traffic, and with it the
 * measurement, ended. `unfinished` means that the moves can never finish.
 */
export type MovesOutcome =
  { readonly kind: 'done' | 'cut-short'; readonly atMs: number } | { readonly kind: 'none' | 'unfinished' };

/**
 * Builds the animation of the data on each node. Null if the nodes store nothing, or the run is still in progress.
 *
 * @param window - The time axis of the record's series. A long run's data has an axis of its own.
 */
export function dataAnimationOf(
  record: PartialRecord,
  window: AnimationClip,
  limits: { frames: number; moves: number },
) {
  const { longRun, ledger } = record;
  if (ledger === undefined) return null;
  const long = longRun && buildLongRunClip(record, longRun, limits.frames, limits.moves, window.clients.op);
  const clip = long?.clip ?? window;
  // If the end state under the user's real placement is known, it is drawn instead of the simulated ownership, whose
  // disk fills would contradict the answer.
  const recorded = longRun?.endState ? undefined : (longRun ?? record).holdings;
  const ownership = recorded ?? (longRun ? estimateFinalDataPerDisk(longRun) : estimateDataPerNode(record));
  if (ownership.nodes.every(({ keptBytes, gainedBytes }) => ![...keptBytes, ...gainedBytes].some(Boolean))) return null;
  const samples = Array.from({ length: clip.frames }, (_, frame) =>
    Math.max(
      0,
      ownership.atMs.findLastIndex((atMs) => Math.floor(atMs) <= (frame + 1) * clip.frameMs),
    ),
  );
  const byFrame = (values: readonly number[], unit = 1) => roundSeries(samples.map((i) => (values[i] ?? 0) / unit));
  const hasCapacities = longRun !== undefined && hasMeaningfulFills(longRun);
  // An older long run without disk capacities has no meaningful fill levels, so none of its nodes are drawn.
  const drawn = longRun && !hasCapacities && !recorded ? [] : placeNodes(ownership, record);
  return {
    /** The clip of a whole long run. Null in an ordinary run, whose data and load share one time axis. */
    long: long?.clip ?? null,
    /** Where the values come from: the cluster map, the disks, or the disks at the end only. */
    source: longRun ? (recorded ? 'disks' : 'end') : recorded ? 'map' : 'disks',
    /** The disks' fill limit, if the values are shares of each disk's capacity. Null if the values are bytes. */
    fillLimit: longRun && hasCapacities ? diskFillLimit(longRun) : null,
    hasEndState: longRun?.endState !== undefined,
    /** Whether the fills are only an example, because the user's real placement would pick other disks. */
    isExample: longRun !== undefined && !hasExactFills(longRun),
    isStandIn: record.standIn !== undefined,
    nodes: drawn.map(({ owned, name, group }) => {
      const unit = hasCapacities ? owned.capacityBytes : 1;
      return {
        id: owned.id,
        name,
        group,
        kept: untilLastChange(byFrame(owned.keptBytes, unit)),
        gained: untilLastChange(byFrame(owned.gainedBytes, unit)),
        given: untilLastChange(byFrame(owned.givenBytes, unit)),
        fair: untilLastChange(byFrame(owned.fairBytes, unit)),
        state: untilLastChange(samples.map((i) => NODE_STATES[owned.state[i] ?? 0] ?? 'up')),
      };
    }),
    imbalance: roundSeries(
      samples.map((i) => ownership.peakToMean[i] ?? null),
      4,
    ),
    leftBytes: long ? roundSeries(long.leftBytes) : byFrame(ownership.leftBytes ?? []),
    ending: endingOf(ownership, record, clip),
  } as const;
}

/** Drops the repeated values at the end of a series. Most series soon stop changing, so this keeps the page small. */
function untilLastChange<T>(values: readonly T[]): T[] {
  return values.slice(0, values.findLastIndex((value) => value !== values.at(-1)) + 2);
}

function endingOf(
  { lastByteMs }: OwnershipSeries,
  { workLeft, longRun }: PartialRecord,
  { durationMs }: AnimationClip,
): MovesOutcome {
  if (lastByteMs === null) return { kind: 'none' };
  if (lastByteMs <= durationMs && !workLeft && !longRun?.obstacle) return { kind: 'done', atMs: lastByteMs };
  const isFinal = longRun !== undefined || workLeft?.kind === 'stuck' || workLeft?.kind === 'impossible';
  return isFinal ? { kind: 'unfinished' } : { kind: 'cut-short', atMs: durationMs };
}

/** Names and sorts the nodes, and groups them by the largest kind of failure domain of which there are several. */
function placeNodes({ nodes }: OwnershipSeries, record: PartialRecord) {
  // The nodes of a long run's record are those of its window, which lacks the ones that join later.
  const known = new Map([...(record.longRun?.load?.disks ?? []), ...record.nodes].map((node) => [node.id, node]));
  const disks = new Map(record.longRun?.disks.map((disk) => [disk.id, disk]));
  const placed = nodes.map((owned) => {
    const { zone, rack = '', ...node } = known.get(owned.id) ?? { name: undefined, host: undefined };
    const { name = owned.id, host = name } = disks.get(owned.id) ?? node;
    return { owned, name, path: [zone ? zoneName(zone) : 'zone not recorded', rack, host] };
  });
  const countAt = (level: number) => new Set(placed.map(({ path }) => path[level])).size;
  const level = [0, 1, 2].find((each) => countAt(each) > 1 && (each === 0 || countAt(each) < placed.length));
  return placed
    .map((node) => ({ ...node, group: level === undefined ? '' : (node.path[level] ?? '') }))
    .sort((a, b) => naturalOrder([...a.path, a.name].join('\0'), [...b.path, b.name].join('\0')));
}
