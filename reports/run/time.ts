import { SECOND_MS } from '../../sim/base/units.ts';
import type { RunMoment } from '../../sim/notices/comparison.ts';
import { type LongRunRecord, type PartialRecord, percentilesToRecord } from '../../sim/record/schema.ts';
import type { Clock } from '../answer/format.ts';

type Recorded = NonNullable<LongRunRecord['windows']>[number];
type Window = Partial<Recorded> & Pick<Recorded, 'atMs' | 'worstIn'>;

/** A time in which requests were played. An ordinary run has one, which covers it all. A long run has its windows. */
export type Stretch = Window & { readonly latencies: Readonly<Record<string, number>> };

/** The stretch that a record's series, requests and hotspots cover. */
export function measuredOf({ longRun }: PartialRecord) {
  return {
    clock: longRun ? ('window' as const) : ('trial' as const),
    /** When it begins, on the run's clock. */
    atMs: longRun?.windowAtMs ?? 0,
    /** If it is not the whole run, the record's counts of requests, its faults and its moves only stage one moment. */
    isWhole: longRun === undefined,
  };
}

/** An older long run lists no windows, so its worst stands for all, as the one stretch of an ordinary run does. */
export function stretchesOf({ longRun, scenario, figures = {} }: PartialRecord): Stretch[] {
  const named = [...scenario.slo.map(({ figure }) => figure), ...(scenario.answeredBy ?? [])];
  const shown = percentilesToRecord(named);
  const windows: Window[] = longRun?.windows ?? [{ atMs: longRun?.windowAtMs ?? 0, worstIn: shown }];
  // The latencies of an event's first seconds are stored with its incident, whose time may differ by a rounding.
  // Moves for heat begin outside any incident.
  const onsetAt = (ms: number) =>
    longRun?.incidents?.findLast(({ atMs, endMs }) => atMs <= ms + 1 && ms - 1 <= Math.max(atMs, endMs))?.onset;
  return windows.map((window) => {
    const worst = shown.flatMap((name) => {
      const ms = figures[name]?.value;
      return ms != null && window.worstIn.includes(name) ? [[name, ms] as const] : [];
    });
    const own = window.onsetMs ? onsetAt(window.atMs)?.latencies : window.latencies;
    return { ...window, latencies: { ...Object.fromEntries(worst), ...own } };
  });
}

export function runEndMs({ longRun, scenario }: PartialRecord): number {
  if (longRun === undefined) return scenario.durationMs;
  return longRun.load?.endMs ?? Math.max(SECOND_MS, longRun.endMs, longRun.servedMs ?? 0);
}

/** When the clients stop. Later moves are faster than they would be beside clients. A long run's never stop. */
export function trafficEndMs({ longRun, scenario }: PartialRecord): number {
  return longRun ? Infinity : scenario.durationMs;
}

/** A moment of a run, and what it follows if it lies beyond the time that availability covers. */
export function momentOfRun(atMs: number, { longRun }: Pick<PartialRecord, 'longRun'>): RunMoment {
  const { servedMs = Infinity, bounds = [], events = [] } = longRun ?? {};
  if (atMs < servedMs) return { atMs };
  if (bounds.length > 0) return { atMs, after: 'moves' };
  return events.length > 0 ? { atMs, after: 'last fault' } : { atMs };
}

/** Places a span of a long run's window in the whole run. The window's own clock would mean nothing to a reader. */
export function placeInRun<Span extends object>(span: Span, record: PartialRecord): Span {
  const { atMs, isWhole } = measuredOf(record);
  return isWhole ? span : { ...span, window: momentOfRun(atMs, record) };
}

/** The clock of a check's first violation. A long run checks all but its faults and its deadline in windows. */
export function violationClockOf(record: PartialRecord, checkId: string): Clock {
  return record.longRun && ['faults-fired', 'I8'].includes(checkId) ? 'run' : measuredOf(record).clock;
}
