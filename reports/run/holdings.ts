import { sumSimple } from 'simple-statistics';
import {
  hasTag,
  isOperatorQuery,
  NODE_STATES,
  type OwnershipSeries,
  type PartialRecord,
} from '../../sim/record/schema.ts';
import { viewOf } from './view.ts';

/** The data of each node over time. It is estimated for older records and those of real processes. */

const UP = NODE_STATES.indexOf('up');

/** A node's data when the run starts, when it ends, and at its highest: in bytes, or as shares of its capacity. */
export type HeldData = Readonly<Record<'start' | 'end' | 'peak', number>>;

/** The data of each node, by its id: in shares if the run's fills mean anything. Empty if nodes store nothing. */
export function heldData(record: PartialRecord): Map<string, HeldData> {
  const { model, fill } = viewOf(record);
  const { nodes = [] } = (model ? model.holdings : (record.holdings ?? estimateDataPerNode(record))) ?? {};
  const inBytes = nodes.map((node) => {
    const bytes = bytesHeld(node);
    return [
      node.id,
      { start: bytes[0] ?? 0, end: bytes.at(-1) ?? 0, peak: Math.max(...bytesInService(node)) },
    ] as const;
  });
  if (!fill.isMeaningful) return new Map(inBytes.some(([, { peak }]) => peak > 0) ? inBytes : []);
  // The simulated course says nothing about the way to an end that the real store's placement gives.
  const peaks = new Map(
    (fill.endState ? [] : nodes).map((node) => [
      node.id,
      Math.max(...bytesInService(node)) / (node.capacityBytes ?? 1),
    ]),
  );
  return new Map(
    fill.disks.map(({ id, before, after }) => [id, { start: before ?? 0, end: after ?? 0, peak: peaks.get(id) ?? 0 }]),
  );
}

/** The disk fill limit that the answer names. Only evenkeel's own repair may fill a disk beyond `noBackfill`. */
export function diskFillLimit(record: PartialRecord): number | null {
  const { fill, moves, model } = viewOf(record);
  const { disks, endState, limit } = fill;
  if (!model || !fill.isMeaningful) return null;
  if (endState || fill.limitName) return endState?.limit ?? limit;
  if (moves.obstacle?.kind === 'space') return moves.obstacle.limit;
  const isPassed = disks.some(({ before, after }) => (after ?? 0) > Math.max(before ?? 0, limit));
  return isPassed ? model.assumed.capacity.repair : limit;
}

type OwnedData = OwnershipSeries['nodes'][number];

function bytesHeld({ keptBytes, gainedBytes }: OwnedData): number[] {
  return keptBytes.map((kept, i) => kept + (gainedBytes[i] ?? 0));
}

/** A node's data at each time, or 0 while the node is out of service. */
export function bytesInService(node: OwnedData): number[] {
  const isServing = (state = UP) => ['up', 'draining'].includes(NODE_STATES[state] ?? '');
  return bytesHeld(node).map((bytes, i) => (isServing(node.state[i]) ? bytes : 0));
}

/** Estimates each node's data over time from its disk usage in each time bucket. */
export function estimateDataPerNode({ nodes, buckets, imbalance, ledger, faults }: PartialRecord): OwnershipSeries {
  const data = nodes.filter(({ role }) => role === 'data');
  const atMs = Array.from({ length: buckets.count }, (_, i) => (i + 1) * buckets.widthMs);
  const bytesPerWeight = atMs.map((_, i) => {
    const members = data.filter(({ series }) => series.state[i] === UP);
    const bytes = sumSimple(members.map(({ series }) => series.storedBytes[i] ?? 0));
    return bytes / sumSimple(members.map(({ weight }) => weight)) || 0;
  });
  const byCause = Object.values<readonly number[]>(ledger?.movedBytes ?? {});
  const moved = atMs.map((_, i) => sumSimple(byCause.map((bytes) => bytes[i] ?? 0)));
  const lateBytes = Math.max(0, sumSimple((ledger?.flows ?? []).map(({ bytes }) => bytes)) - sumSimple(moved));
  const causesMs = faults.flatMap((fault) =>
    isOperatorQuery(fault) || hasTag(fault.kind, 'gray') ? [] : fault.startMs,
  );
  // These records do not say which fault caused a move, so each byte is charged to the last fault before it arrived.
  const leftAt = (nowMs: number) => {
    const nextCauseMs = Math.min(...causesMs.filter((ms) => ms >= nowMs));
    const bytes = sumSimple(atMs.map((ms, i) => (nowMs < ms && ms <= nextCauseMs ? (moved[i] ?? 0) : 0)));
    return nextCauseMs === Infinity ? bytes + lateBytes : bytes;
  };
  const lastBucketMs = atMs[moved.findLastIndex((bytes) => bytes > 0)] ?? null;
  return {
    atMs,
    nodes: data.map(({ id, weight, series: { storedBytes, state } }) => ({
      id,
      ...netChanges(storedBytes[0] ?? 0, storedBytes),
      fairBytes: bytesPerWeight.map((bytes, i) => (state[i] === UP ? weight * bytes : 0)),
      state,
    })),
    peakToMean: imbalance?.storedPeakToMean ?? [],
    leftBytes: atMs.map(leftAt),
    lastByteMs: lateBytes > 0 ? Infinity : lastBucketMs,
  };
}

function netChanges(before: number, later: readonly number[]) {
  return {
    keptBytes: later.map((now) => Math.min(before, now)),
    gainedBytes: later.map((now) => Math.max(0, now - before)),
    givenBytes: later.map((now) => Math.max(0, before - now)),
  };
}
