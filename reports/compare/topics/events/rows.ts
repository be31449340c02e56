import { mean } from 'simple-statistics';
import { groupBy, itemAt, meanOf, sumOf } from '../../../../sim/collections.ts';
import type { LongRunIncident, LongRunRecord } from '../../../../sim/record/schema.ts';
import type { RecordWithLongRun } from '../../statistics/long-runs.ts';

/** From this many on, events of one kind count as repeated although they strike different nodes. */
const MIN_REPEATS = 3;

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
  /** From its start to its last byte; null if nothing moved. */
  readonly tookMs: number | null;
  /** Whether the run ends before its moves do. */
  readonly isUnfinished: boolean;
  /** Null if it had too few requests, or was too brief to get a window. */
  readonly latencyMs: number | null;
  readonly worstAvailability: number;
  /** The fill of the fullest disk; null if the user's store would fill its disks otherwise. */
  readonly fill: { readonly peak: number; readonly after: number } | null;
}

/** The events of one variant's long runs. */
export interface EventTable {
  readonly variant: string;
  /** Set if the seeds had different events, so that the rows are of this seed alone. */
  readonly seed: number | null;
  /** The figure in `latencyMs`. */
  readonly latency: string;
  readonly rows: readonly EventRow[];
}

/** Whether a run has several events, and knows what each did. Older records do not. */
export function hasSeveralEvents({ incidents = [] }: LongRunRecord): boolean {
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
  latency: string,
): EventTable | null {
  if (!hasSeveralEvents(worst.longRun)) return null;
  const own = rowsOf(worst.longRun, latency);
  const all = seeds.map(({ longRun }) => rowsOf(longRun, latency));
  const scriptOf = (rows: readonly EventRow[]) => JSON.stringify(rows.map(({ atMs, events }) => [atMs, events]));
  const areAlike = all.every((rows) => scriptOf(rows) === scriptOf(own));
  const rows = areAlike ? own.map((_, i) => meanOverSeeds(all.map((each) => itemAt(each, i)))) : own;
  return { variant: worst.variant.name, seed: areAlike ? null : worst.seed, latency, rows: mergeRepeats(rows) };
}

/** The row that harmed clients most: by failed requests, and then by latency. */
export function worstRowOf(rows: readonly EventRow[]): EventRow | undefined {
  return rows.toSorted(
    (a, b) => a.worstAvailability - b.worstAvailability || (b.latencyMs ?? 0) - (a.latencyMs ?? 0),
  )[0];
}

/** The row whose moves took longest; undefined if nothing moved. */
export function longestRowOf(rows: readonly EventRow[]): EventRow | undefined {
  return rows.filter(({ tookMs }) => tookMs !== null).sort((a, b) => (b.tookMs ?? 0) - (a.tookMs ?? 0))[0];
}

/** Keeps the worst row, the longest, that with the fullest disk, and then those that moved most, in order of time. */
export function chooseRows(rows: readonly EventRow[], count: number): EventRow[] {
  const [fullest] = rows.filter(({ fill }) => fill).sort((a, b) => (b.fill?.peak ?? 0) - (a.fill?.peak ?? 0));
  const byBytes = rows.toSorted((a, b) => b.movedBytes - a.movedBytes);
  const ranked = new Set([worstRowOf(rows), longestRowOf(rows), fullest, ...byBytes]);
  const chosen = [...ranked].filter(Boolean).slice(0, count);
  return rows.filter((row) => chosen.includes(row));
}

function rowsOf(run: LongRunRecord, latency: string): EventRow[] {
  const { incidents = [], obstacle, endState } = run;
  return incidents.map((incident, i) => {
    const { atMs, movedBytes, tookMs = null, latencies, worstAvailability, fill } = incident;
    return {
      atMs,
      events: eventsOf(incident, run),
      times: 1,
      movedBytes,
      tookMs,
      isUnfinished: obstacle !== undefined && i === incidents.findLastIndex((each) => each.tookMs !== undefined),
      latencyMs: latencies[latency] ?? null,
      worstAvailability,
      fill: fill && !endState ? { peak: fill.peak, after: fill.after } : null,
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
    latencyMs: meanOf(rows.map(({ latencyMs }) => latencyMs)),
    worstAvailability: mean(rows.map(({ worstAvailability }) => worstAvailability)),
    fill: highestFill(rows),
  };
}

/** A repeat that fails requests keeps apart from those that do not, so that its time shows. */
function mergeRepeats(rows: readonly EventRow[]): EventRow[] {
  const kindOf = ({ events, worstAvailability }: EventRow) =>
    JSON.stringify([worstAvailability < 1, events.map(({ kind, targets, forMs }) => [kind, targets, forMs === null])]);
  return [...groupBy(rows, kindOf).values()]
    .flatMap((alike) => {
      const isSame = new Set(alike.map(({ events }) => events.map(({ what }) => what).join())).size === 1;
      return isSame || alike.length >= MIN_REPEATS ? mergeRows(alike) : alike;
    })
    .sort((a, b) => a.atMs - b.atMs);
}

function mergeRows(rows: readonly EventRow[]): EventRow {
  return {
    ...itemAt(rows, 0),
    times: rows.length,
    movedBytes: sumOf(rows, ({ movedBytes }) => movedBytes),
    tookMs: highestOf(rows.map(({ tookMs }) => tookMs)),
    isUnfinished: rows.some(({ isUnfinished }) => isUnfinished),
    latencyMs: highestOf(rows.map(({ latencyMs }) => latencyMs)),
    worstAvailability: Math.min(...rows.map(({ worstAvailability }) => worstAvailability)),
    fill: highestFill(rows),
  };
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
