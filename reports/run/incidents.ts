import { itemAt, sumOf } from '../../sim/base/collections.ts';
import { hasTag, type LongRunIncident, lastByteMsOf, type RunRecord, sumOfStepsMs } from '../../sim/record/schema.ts';
import type { RunEvent } from './events.ts';
import { type MovesOfEvent, movesOfEvents, movesOfIncidents } from './move-steps.ts';
import { viewOf } from './view.ts';

/** Events that a run cannot tell apart, because each begins while an earlier one still acts. */
export interface Incident {
  readonly events: readonly RunEvent[];
  readonly atMs: number;
  /** When its events and its moves were over, or else the traffic. */
  readonly endMs: number;
  readonly moves: readonly MovesOfEvent[];
  readonly movedBytes: number;
  /** The sum of its steps, each from an event to its last byte; null if nothing moved. */
  readonly tookMs: number | null;
  /** When the redundancy that it cost was back. */
  readonly redundantMs: number | null;
  /** What a long run found in its windows and flows. An ordinary run has series to read it from. */
  readonly recorded?: Pick<LongRunIncident, 'latencies' | 'worstAvailability' | 'onset' | 'fill'>;
}

/** A run's incidents, in order of time. An older long run has none. */
export function incidentsOf(record: RunRecord): Incident[] {
  return record.longRun ? recordedIncidents(record) : groupEvents(record);
}

function recordedIncidents(record: RunRecord): Incident[] {
  const { events, script, moves } = viewOf(record);
  const { incidents = [] } = record.longRun ?? {};
  const stepsOf = movesOfIncidents(record);
  const starts = script.filter(({ kind }) => kind !== '');
  return incidents.map((incident) => {
    const { atMs, endMs, movedBytes, tookMs = null, isUnfinished = false } = incident;
    const steps = stepsOf.get(incident) ?? [];
    const repairs = steps.flatMap(({ arrivals }) => arrivals.filter(({ cause }) => cause === 'repair'));
    const repairedMs = isUnfinished || repairs.length === 0 ? null : lastByteMsOf(repairs);
    // The course is a sample: it says whether redundancy came back, and the moves say when.
    const after = moves.course.findIndex((point) => point.atMs >= (repairedMs ?? Infinity));
    const isBack = moves.course[after]?.underReplicated === 0 && Boolean(moves.course[after - 1]?.underReplicated);
    return {
      events: incident.events.flatMap((position) => events[starts.indexOf(itemAt(script, position))] ?? []),
      atMs,
      endMs: Math.max(atMs, endMs),
      moves: [{ steps, isUnfinished }],
      movedBytes,
      tookMs,
      redundantMs: isBack ? repairedMs : null,
      recorded: incident,
    };
  });
}

function groupEvents(record: RunRecord): Incident[] {
  const { durationMs } = record.scenario;
  const all = Array.from(movesOfEvents(record, viewOf(record).events), ([event, moves]) => ({ ...event, moves }));
  const bucketOf = ({ startMs }: RunEvent) => Math.floor(startMs / record.buckets.widthMs);
  const groups: (typeof all)[] = [];
  for (const event of all) {
    const last = groups.at(-1);
    const isTogether = (other: RunEvent) =>
      bucketOf(other) === bucketOf(event) || event.startMs < actsUntilMs(other, record);
    if (last?.some(isTogether)) last.push(event);
    else groups.push([event]);
  }
  return groups.map((events, i) => {
    const nextMs = groups[i + 1]?.[0]?.startMs ?? durationMs;
    const ends = events.map((event) => {
      const { endMs, moves } = event;
      const doneMs = moves.steps === null || moves.isUnfinished ? durationMs : lastByteMsOf(moves.steps);
      const movedMs = moves.steps?.length === 0 ? null : doneMs;
      // An event without an end is over with its moves. If it has none, the next event takes over.
      return Math.max(endMs ?? movedMs ?? nextMs, movedMs ?? 0, actsUntilMs(event, record));
    });
    const moves = events.map((event) => event.moves);
    const done = moves.flatMap(({ steps, isUnfinished }) => (isUnfinished ? [] : (steps ?? [])));
    const incident = { events, atMs: itemAt(events, 0).startMs, moves };
    return {
      ...incident,
      endMs: Math.max(...ends),
      movedBytes: sumOf(moves, ({ steps }) => sumOf(steps ?? [], ({ bytes }) => bytes)),
      tookMs: done.length > 0 && moves.every(({ steps }) => steps) ? roundMs(sumOfStepsMs(done)) : null,
      redundantMs: findRedundantMs(incident, groups[i + 1] ? nextMs : Infinity, record),
    };
  });
}

function findRedundantMs(
  { events, atMs, moves }: Pick<Incident, 'events' | 'atMs' | 'moves'>,
  nextMs: number,
  { durability, buckets, nodes }: RunRecord,
): number | null {
  const arrivals = moves.flatMap(({ steps }) => steps ?? []).flatMap((step) => step.arrivals);
  const repairMs = arrivals.find(({ cause }) => cause === 'repair')?.startMs;
  const hitsNode = nodes.some(({ id }) => events.some(({ targets }) => targets.includes(id)));
  const endMs = Math.max(...events.map((event) => event.endMs ?? Infinity));
  // A rolling restart costs redundancy once for each node.
  const lastBlowMs = Math.min(nextMs, Number.isFinite(endMs) && endMs > atMs ? endMs : atMs + buckets.widthMs);
  const reduced = durability.spans.findLast(
    ({ level, startMs, endMs: backMs }) =>
      level === 'under-replicated' &&
      (repairMs === undefined
        ? hitsNode && startMs >= atMs && startMs < lastBlowMs
        : startMs <= repairMs && repairMs <= (backMs ?? Infinity)),
  );
  return reduced?.endMs ?? null;
}

/**
 * The time until which a fault itself hinders requests. A lasting crash or a phase of traffic is a new state of things,
 * against which later events still show.
 */
function actsUntilMs({ kind, isTraffic, startMs, endMs }: RunEvent, { scenario }: RunRecord): number {
  if (isTraffic || hasTag(kind, 'rebalances', 'operation', 'clock')) return startMs;
  return endMs ?? (hasTag(kind, 'gray', 'slows') ? scenario.durationMs : startMs);
}

/** To the microsecond, as records have their times. */
export function roundMs(ms: number): number {
  return Math.round(1000 * ms) / 1000;
}
