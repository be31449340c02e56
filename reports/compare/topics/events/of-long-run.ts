import { max } from 'simple-statistics';
import { itemAt } from '../../../../sim/base/collections.ts';
import type { LongRunIncident, LongRunRecord } from '../../../../sim/record/schema.ts';
import { type BusyNode, keepBusiest, peakOver } from './busiest.ts';
import { combineDrainEnds, type DrainEnd } from './drain-end.ts';
import type { EventRow, RunEvent } from './rows.ts';

/** A row for each incident that a long run has recorded. Older records have none. */
export function rowsOfLongRun(run: LongRunRecord): EventRow[] {
  const { incidents = [], endState } = run;
  return incidents.map((incident, i) => {
    const { atMs, endMs, movedBytes, tookMs = null, latencies, worstAvailability, onset, fill } = incident;
    return {
      atMs,
      untilMs: Math.max(atMs, endMs),
      events: eventsOf(incident, run),
      times: 1,
      busiest: busiestDisksOf(incident, incidents[i + 1]?.atMs ?? Infinity, run),
      movedBytes,
      hasUnlistedMoves: false,
      tookMs,
      isUnfinished: incident.isUnfinished === true,
      ...combineDrainEnds(
        incident.events.map((position) => drainEndOf(itemAt(run.events, position))),
        max,
      ),
      latencies,
      worstAvailability,
      ...(onset && { onset }),
      fill: fill && !endState ? fill : null,
    };
  });
}

/** A long run goes on until its moves are done or stuck. */
function drainEndOf({ fault }: LongRunRecord['events'][number]): DrainEnd | undefined {
  if (fault?.emptyMs === undefined) return undefined;
  return fault.emptyMs === null ? { kind: 'never' } : { kind: 'empty', atMs: fault.emptyMs };
}

function eventsOf(incident: LongRunIncident, run: LongRunRecord): RunEvent[] {
  return startsAmong(incident.events.map((position) => itemAt(run.events, position)));
}

/** The events that begin a fault. The others end one. */
export function startsAmong(events: LongRunRecord['events']): RunEvent[] {
  return events.flatMap(({ atMs, what, fault }) => {
    const forMs = fault?.endMs === undefined ? null : fault.endMs - atMs;
    return fault ? { what, kind: fault.kind, targets: fault.targets.length, forMs } : [];
  });
}

/**
 * Each disk counts with its busiest bucket. The bucket in which the next incident begins is that incident's. An
 * incident that is shorter than a bucket names no disk, since the bucket's mean would make a busy disk look idle.
 */
function busiestDisksOf({ atMs, endMs }: LongRunIncident, nextMs: number, { load }: LongRunRecord): BusyNode[] {
  if (load === undefined || endMs - atMs < load.widthMs) return [];
  const from = Math.floor(atMs / load.widthMs);
  const to = Math.min(Math.max(from + 1, Math.ceil(endMs / load.widthMs)), Math.floor(nextMs / load.widthMs));
  const buckets = Array.from({ length: to - from }, (_, i) => from + i);
  return keepBusiest(
    load.disks.map(({ name, clients, copying }) => {
      const shares = clients.map((percent, i) => Math.min(100, percent + (copying[i] ?? 0)) / 100);
      return { node: name, utilisation: peakOver(shares, buckets, 1) };
    }),
  );
}
