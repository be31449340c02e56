import { max, mean } from 'simple-statistics';
import { groupBy, itemAt, sumOf } from '../../../../sim/collections.ts';
import type { LongRunIncident, LongRunRecord } from '../../../../sim/record/schema.ts';
import type { RecordWithLongRun } from '../../statistics/long-runs.ts';

/** From this many on, events of one kind count as repeated although they strike different nodes. */
const MIN_REPEATS = 3;
/** Repeats share a row only if their latencies, failures and times lie within this factor. */
const MAX_REPEAT_RATIO = 2;

export interface RunEvent {
  /** The fault, by the user's names: `data-7 slow`. */
  readonly what: string;
  readonly kind: string;
  readonly targets: number;
  /** Null if it is not undone. */
  readonly forMs: number | null;
}

/** What one event cost. Events that overlap share a row, and so do repeated ones. */
export interface EventRow {
  readonly atMs: number;
  /** The events of its first time. */
  readonly events: readonly RunEvent[];
  readonly times: number;
  /** Over all its times. The other figures are those of the worst time. */
  readonly movedBytes: number;
  /** The longest time from one of its faults to the last byte; null if nothing moved. */
  readonly tookMs: number | null;
  /** Whether the run ends before its moves do. */
  readonly isUnfinished: boolean;
  /** By the name of the figure; absent if the event had too few requests, or no window of its own. */
  readonly latencies: Readonly<Record<string, number>>;
  readonly worstAvailability: number;
  /** The fill of the fullest disk; null if the user's store would fill its disks otherwise. */
  readonly fill: { readonly peak: number; readonly after: number } | null;
}

/** The events of one variant's long runs. */
export interface EventTable {
  readonly variant: string;
  /** Set if the seeds had different events, so that the rows are of this seed alone. */
  readonly seed: number | null;
  /** The latencies worth showing. The first says which event was worst. */
  readonly latencies: readonly string[];
  readonly rows: readonly EventRow[];
}

/** Whether a run has several events, and knows what each did. Older records do not. */
function hasSeveralEvents({ incidents = [] }: LongRunRecord): boolean {
  return sumOf(incidents, ({ events }) => events.length) > 1;
}

/**
 * The rows of a variant: means over its seeds, and for fill the worst seed. Null for a single event.
 *
 * @param worst - The seed that stands for all if they differ in their events.
 */
export function tabulateEvents(
  worst: RecordWithLongRun,
  seeds: readonly RecordWithLongRun[],
  latencies: readonly string[],
): EventTable | null {
  if (!hasSeveralEvents(worst.longRun)) return null;
  const own = rowsOf(worst.longRun);
  const all = seeds.map(({ longRun }) => rowsOf(longRun));
  const scriptOf = (rows: readonly EventRow[]) => JSON.stringify(rows.map(({ atMs, events }) => [atMs, events]));
  const areAlike = all.every((rows) => scriptOf(rows) === scriptOf(own));
  const rows = areAlike ? own.map((_, i) => meanOverSeeds(all.map((each) => itemAt(each, i)))) : own;
  return {
    variant: worst.variant.name,
    seed: areAlike ? null : worst.seed,
    latencies,
    rows: mergeRepeats(rows, latencies),
  };
}

/** The row whose moves took longest; undefined if nothing moved. */
export function longestRowOf(rows: readonly EventRow[]): EventRow | undefined {
  return rows.filter(({ tookMs }) => tookMs !== null).sort((a, b) => (b.tookMs ?? 0) - (a.tookMs ?? 0))[0];
}

/** Keeps the worst row, the longest, that with the fullest disk, and then those that moved most, in order of time. */
export function chooseRows({ rows, latencies: [latency = ''] }: EventTable, count: number): EventRow[] {
  const [worst] = rows.toSorted(
    (a, b) => a.worstAvailability - b.worstAvailability || (b.latencies[latency] ?? 0) - (a.latencies[latency] ?? 0),
  );
  const [fullest] = rows.filter(({ fill }) => fill).sort((a, b) => (b.fill?.peak ?? 0) - (a.fill?.peak ?? 0));
  const byBytes = rows.toSorted((a, b) => b.movedBytes - a.movedBytes);
  const ranked = new Set([worst, longestRowOf(rows), fullest, ...byBytes]);
  const chosen = [...ranked].filter(Boolean).slice(0, count);
  return rows.filter((row) => chosen.includes(row));
}

function rowsOf(run: LongRunRecord): EventRow[] {
  const { incidents = [], endState } = run;
  return incidents.map((incident) => {
    const { atMs, movedBytes, tookMs = null, latencies, worstAvailability, fill } = incident;
    return {
      atMs,
      events: eventsOf(incident, run),
      times: 1,
      movedBytes,
      tookMs,
      isUnfinished: incident.isUnfinished === true,
      latencies,
      worstAvailability,
      fill: fill && !endState ? fill : null,
    };
  });
}

function eventsOf(incident: LongRunIncident, run: LongRunRecord): RunEvent[] {
  return incident.events.flatMap((position) => {
    const { atMs, what, fault } = itemAt(run.events, position);
    const forMs = fault?.endMs === undefined ? null : fault.endMs - atMs;
    return fault ? { what, kind: fault.kind, targets: fault.targets.length, forMs } : [];
  });
}

function meanOverSeeds(rows: readonly EventRow[]): EventRow {
  const hasMoved = rows.some(({ tookMs }) => tookMs !== null);
  return {
    ...itemAt(rows, 0),
    movedBytes: mean(rows.map(({ movedBytes }) => movedBytes)),
    tookMs: hasMoved ? mean(rows.map(({ tookMs }) => tookMs ?? 0)) : null,
    isUnfinished: rows.some(({ isUnfinished }) => isUnfinished),
    latencies: combineLatencies(rows, mean),
    worstAvailability: mean(rows.map(({ worstAvailability }) => worstAvailability)),
    fill: highestFill(rows),
  };
}

/** A repeat that fares otherwise keeps its own row, so that its node and its time show. */
function mergeRepeats(rows: readonly EventRow[], latencies: readonly string[]): EventRow[] {
  const groups: EventRow[][] = [];
  for (const row of rows) {
    const group = groups.find((others) => others.every((other) => fareAlike(row, other, latencies)));
    if (group === undefined) groups.push([row]);
    else group.push(row);
  }
  return groups
    .flatMap((alike) => {
      const isSame = new Set(alike.map(({ events }) => events.map(({ what }) => what).join())).size === 1;
      return isSame || alike.length >= MIN_REPEATS ? mergeRows(alike) : alike;
    })
    .sort((a, b) => a.atMs - b.atMs);
}

function fareAlike(a: EventRow, b: EventRow, latencies: readonly string[]): boolean {
  const kindOf = ({ events, worstAvailability, isUnfinished }: EventRow) =>
    [worstAvailability < 1, isUnfinished, ...events.flatMap((each) => [each.kind, each.targets, !each.forMs])].join();
  const isNear = (costOf: (row: EventRow) => number | null | undefined) => {
    const costs = [a, b].flatMap((row) => costOf(row) || []);
    return Math.max(...costs) <= MAX_REPEAT_RATIO * Math.min(...costs);
  };
  return (
    kindOf(a) === kindOf(b) &&
    isNear(({ tookMs }) => tookMs) &&
    isNear(({ worstAvailability }) => 1 - worstAvailability) &&
    latencies.every((name) => isNear((row) => row.latencies[name]))
  );
}

function mergeRows(rows: readonly EventRow[]): EventRow {
  return {
    ...itemAt(rows, 0),
    times: rows.length,
    movedBytes: sumOf(rows, ({ movedBytes }) => movedBytes),
    tookMs: highestOf(rows.map(({ tookMs }) => tookMs)),
    isUnfinished: rows.some(({ isUnfinished }) => isUnfinished),
    latencies: combineLatencies(rows, max),
    worstAvailability: Math.min(...rows.map(({ worstAvailability }) => worstAvailability)),
    fill: highestFill(rows),
  };
}

function combineLatencies(rows: readonly EventRow[], combine: (values: number[]) => number): EventRow['latencies'] {
  const all = rows.flatMap(({ latencies }) => Object.entries(latencies));
  const byName = groupBy(all, ([name]) => name);
  return Object.fromEntries(Array.from(byName, ([name, same]) => [name, combine(same.map(([, ms]) => ms))]));
}

function highestFill(rows: readonly EventRow[]): EventRow['fill'] {
  const peak = highestOf(rows.map(({ fill }) => fill?.peak ?? null));
  const after = highestOf(rows.map(({ fill }) => fill?.after ?? null));
  return peak === null || after === null ? null : { peak, after };
}

function highestOf(values: readonly (number | null)[]): number | null {
  const known = values.filter((value) => value !== null);
  return known.length === 0 ? null : Math.max(...known);
}
