import type { RunRecord } from '../../sim/record/schema.ts';
import { stateSpans } from './heat-rows.ts';
import { naturalOrder } from './names.ts';
import { binsFor, filled, keepMax, rounded } from './thin.ts';

/** Larger clusters get fewer time bins, within these limits. */
const MAX_BINS = 300;
const MIN_BINS = 25;
const MAX_MOVES = 6_000;
const MAX_MILESTONES = 200;
const ROLES = ['metadata', 'gateway', 'data'] as const;

/**
 * The state of the cluster over time. Times are in units of the axis, and nodes are indexes of `nodes`.
 *
 * @param cells - The approximate limit of nodes × instants; time is thinned to fit.
 * @param variants - The number of runs that share the limit of moves.
 */
export function clusterStates(record: RunRecord, cells: number, variants: number, msPerUnit: number) {
  const nodes = ROLES.flatMap((role) =>
    record.nodes
      .filter((node) => node.role === role)
      .sort((a, b) => naturalOrder(a.zone, b.zone) || naturalOrder(a.id, b.id)),
  );
  const limit = Math.max(MIN_BINS, Math.min(MAX_BINS, Math.floor(cells / Math.max(1, nodes.length))));
  const bins = binsFor(record.buckets.count, limit);
  const index = new Map(nodes.map(({ id }, i) => [id, i]));
  const time = (ms: number): number => Number((ms / msPerUnit).toPrecision(6));
  const end = record.scenario.durationMs;
  const moves = record.ledger.entries.filter(({ startMs }) => startMs < end).slice(0, Math.floor(MAX_MOVES / variants));
  return {
    nodes: nodes.map(({ id, zone, role }) => ({ id, zone, role })),
    width: (bins.merged * record.buckets.widthMs) / msPerUnit,
    /** The highest utilisation in each bin, in per cent. */
    busy: nodes.map(({ series }) => filled(keepMax(series.utilisation, bins)).map((share) => Math.round(share * 100))),
    stored: nodes.map(({ series }) => rounded(filled(keepMax(series.storedBytes, bins)), 2)),
    states: stateSpans(nodes, bins),
    epochs: record.epochs.map(({ atMs, epoch }) => [time(atMs), epoch] as const),
    leaders: elections(record).map(({ atMs, chose }) => [time(atMs), index.get(chose) ?? -1] as const),
    moves: moves.map(({ startMs, endMs, from, to, cause }) => ({
      start: time(startMs),
      end: time(endMs ?? end),
      from: index.get(from) ?? -1,
      to: index.get(to) ?? -1,
      cause,
    })),
    /** Later moves are missing; null if none is. */
    movesUntil:
      record.ledger.omitted + record.ledger.entries.length > moves.length ? time(moves.at(-1)?.startMs ?? 0) : null,
    milestones: milestones(record).map(({ atMs, text }) => ({ at: time(atMs), text })),
  };
}

/** The events that the slider steps through, in order of time. */
function milestones(record: RunRecord): { readonly atMs: number; readonly text: string }[] {
  const moved = record.ledger.entries;
  return [
    ...record.faults.flatMap(({ kind, targets, startMs, endMs }) => {
      const more = targets.length > 2 ? [`and ${targets.length - 2} more`] : [];
      const what = [kind, ...targets.slice(0, 2), ...more].join(' ');
      return [
        { atMs: startMs, text: `${what} begins` },
        ...(endMs === null ? [] : [{ atMs: endMs, text: `${what} ends` }]),
      ];
    }),
    ...record.hotspots
      .filter(({ subject }) => subject === 'node')
      .map(({ id, startMs }) => ({ atMs: startMs, text: `${id} becomes hot` })),
    ...elections(record).map(({ atMs, chose }) => ({ atMs, text: `${chose} is elected` })),
    ...record.durability.spans.map(({ level, startMs }) => ({ atMs: startMs, text: `data becomes ${level}` })),
    ...(moved[0] === undefined ? [] : [{ atMs: moved[0].startMs, text: 'the first move begins' }]),
  ]
    .filter(({ atMs }) => atMs < record.scenario.durationMs)
    .sort((a, b) => a.atMs - b.atMs)
    .slice(0, MAX_MILESTONES);
}

function elections({ decisions }: RunRecord) {
  return decisions.entries.filter(({ by, why }) => by === 'metadata' && why === 'elected leader');
}
