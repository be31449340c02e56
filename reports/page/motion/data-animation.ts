import { NODE_STATES, type OwnershipSeries, type PartialRecord } from '../../../sim/record/schema.ts';
import { roundSeries } from '../../charts/data/bins.ts';
import { naturalOrder, zoneName } from '../../charts/data/names.ts';
import { estimateDataPerNode } from '../../run/holdings.ts';
import type { AnimationClip } from './clip.ts';

/** The bytes that each node holds in each frame. Only the playground shows them. */
export type DataAnimation = NonNullable<ReturnType<typeof dataAnimationOf>>;
export type DataNodeSeries = DataAnimation['nodes'][number];

/**
 * How a run's data movement ended. `cut-short` means that moves were still running when the traffic, and with it the
 * measurement, ended. `unfinished` means that the moves can never finish.
 */
export type MovesOutcome =
  { readonly kind: 'done' | 'cut-short'; readonly atMs: number } | { readonly kind: 'none' | 'unfinished' };

/** Builds the animation of the data on each node. Null if the nodes store nothing, or the run is still in progress. */
export function dataAnimationOf(record: PartialRecord, clip: AnimationClip) {
  if (record.ledger === undefined) return null;
  const ownership = record.holdings ?? estimateDataPerNode(record);
  if (ownership.nodes.every(({ keptBytes, gainedBytes }) => ![...keptBytes, ...gainedBytes].some(Boolean))) return null;
  const samples = Array.from({ length: clip.frames }, (_, frame) =>
    Math.max(
      0,
      ownership.atMs.findLastIndex((atMs) => Math.floor(atMs) <= (frame + 1) * clip.frameMs),
    ),
  );
  const byFrame = (values: readonly number[]) => roundSeries(samples.map((i) => values[i] ?? 0));
  return {
    /** Whether the values come from the disks, and not from the cluster map. */
    isOfDisks: record.holdings === undefined,
    isStandIn: record.standIn !== undefined,
    nodes: placeNodes(ownership, record).map(({ owned, name, group }) => ({
      id: owned.id,
      name,
      group,
      kept: byFrame(owned.keptBytes),
      gained: byFrame(owned.gainedBytes),
      given: byFrame(owned.givenBytes),
      fair: byFrame(owned.fairBytes),
      state: samples.map((i) => NODE_STATES[owned.state[i] ?? 0] ?? 'up'),
    })),
    imbalance: roundSeries(
      samples.map((i) => ownership.peakToMean[i] ?? null),
      4,
    ),
    leftBytes: byFrame(ownership.leftBytes ?? []),
    ending: endingOf(ownership, record, clip),
  } as const;
}

function endingOf(
  { lastByteMs }: OwnershipSeries,
  { workLeft }: PartialRecord,
  { durationMs }: AnimationClip,
): MovesOutcome {
  if (lastByteMs === null) return { kind: 'none' };
  if (lastByteMs <= durationMs && !workLeft) return { kind: 'done', atMs: lastByteMs };
  const isFinal = workLeft?.kind === 'stuck' || workLeft?.kind === 'impossible';
  return isFinal ? { kind: 'unfinished' } : { kind: 'cut-short', atMs: durationMs };
}

/** Names and sorts the nodes, and groups them by the largest kind of failure domain of which there are several. */
function placeNodes({ nodes }: OwnershipSeries, record: PartialRecord) {
  const known = new Map(record.nodes.map((node) => [node.id, node]));
  const placed = nodes.map((owned) => {
    const { zone, rack = '', name = owned.id, host = name } = known.get(owned.id) ?? {};
    return { owned, name, path: [zone ? zoneName(zone) : 'zone not recorded', rack, host] };
  });
  const countAt = (level: number) => new Set(placed.map(({ path }) => path[level])).size;
  const level = [0, 1, 2].find((each) => countAt(each) > 1 && (each === 0 || countAt(each) < placed.length));
  return placed
    .map((node) => ({ ...node, group: level === undefined ? '' : (node.path[level] ?? '') }))
    .sort((a, b) => naturalOrder([...a.path, a.name].join('\0'), [...b.path, b.name].join('\0')));
}
