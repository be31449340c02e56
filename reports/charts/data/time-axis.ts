import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../sim/base/units.ts';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { type Clock, formatNumber, formatRunClock } from '../../answer/format.ts';
import { viewOf } from '../../run/view.ts';
import { type Bins, binAxis, chooseBins, MAX_TIME_BINS } from './bins.ts';

/** The distances between ticks that read well on a clock. */
export const CLOCK_STEPS_MS = [
  ...[1, 2, 5, 10, 20, 30].map((n) => n * SECOND_MS),
  ...[1, 2, 5, 10, 15, 30].map((n) => n * MINUTE_MS),
  ...[1, 2, 3, 6, 12].map((n) => n * HOUR_MS),
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000].map((n) => n * DAY_MS),
];
const SUBSECOND_STEPS_MS = [1, 2, 5, 10, 20, 50, 100, 200, 500];
const TICK_LABEL_PX = { character: 6.4, gap: 20 };

export type TimeAxis = ReturnType<typeof timeAxis>;

/** The time axis that all charts share. Its times are in `unit`, not in milliseconds. */
function timeAxis(
  record: { scenario: Pick<RunRecord['scenario'], 'durationMs' | 'warmupMs'>; buckets: { widthMs: number } },
  bins: Bins,
  clock: Clock,
) {
  const { durationMs, warmupMs } = record.scenario;
  const [unit, msPerUnit] =
    durationMs <= 600_000
      ? (['s', 1000] as const)
      : durationMs <= 3 * 3_600_000
        ? (['min', 60_000] as const)
        : (['h', 3_600_000] as const);
  return {
    clock,
    unit,
    msPerUnit,
    end: durationMs / msPerUnit,
    warmup: warmupMs / msPerUnit,
    ...binAxis(bins, record.buckets.widthMs, msPerUnit),
  };
}

/** The axis of a record's own series. Those of a long run cover only its worst window. */
export function seriesAxis(record: RunRecord): TimeAxis {
  return timeAxis(record, chooseBins(record.buckets.count, MAX_TIME_BINS), viewOf(record).measured.clock);
}

/** The axis over the whole of these long runs. */
export function wholeRunAxis(records: readonly RunRecord[]): TimeAxis {
  const durationMs = Math.max(...records.map((record) => viewOf(record).endMs));
  const buckets = { widthMs: durationMs / MAX_TIME_BINS };
  return timeAxis({ scenario: { durationMs, warmupMs: 0 }, buckets }, { count: MAX_TIME_BINS, merged: 1 }, 'run');
}

/** As many ticks as fit between two times. A label begins at its tick, so `day 3` stands over that day. */
export function clockTicks(clock: Clock, fromMs: number, toMs: number, widthPx: number) {
  const labelOf = (atMs: number, stepMs: number) => {
    if (clock !== 'run') return atMs === 0 ? '0' : formatElapsed(atMs, stepMs);
    return stepMs < DAY_MS ? formatRunClock(atMs) : formatRunClock(atMs).replace(/,.*/, '');
  };
  const msPerPx = (toMs - fromMs) / widthPx;
  const lengthMs = (label: string) => label.length * TICK_LABEL_PX.character * msPerPx;
  const fits = (stepMs: number) =>
    [stepMs, toMs].every((atMs) => lengthMs(labelOf(atMs, stepMs)) + TICK_LABEL_PX.gap * msPerPx <= stepMs);
  // A long run's clock shows no seconds after its first hour.
  const finestMs = clock !== 'run' ? 0 : toMs <= HOUR_MS ? SECOND_MS : MINUTE_MS;
  const steps = [...SUBSECOND_STEPS_MS, ...CLOCK_STEPS_MS].filter((ms) => ms >= finestMs);
  const ticksEvery = (stepMs: number) => {
    const ticks: { atMs: number; label: string }[] = [];
    let freeMs = fromMs;
    let day = '';
    for (let atMs = stepMs * Math.ceil(fromMs / stepMs); atMs < toMs; atMs += stepMs) {
      const label = labelOf(atMs, stepMs).replace(day, '');
      if (atMs < freeMs || atMs + lengthMs(label) > toMs) continue;
      ticks.push({ atMs, label });
      if (fits(stepMs)) continue;
      freeMs = atMs + lengthMs(label) + TICK_LABEL_PX.gap * msPerPx;
      day = /^day \d+, /.exec(label)?.[0] ?? day;
    }
    return ticks;
  };
  // One tick gives no scale. A finer step then names each day once, and skips the ticks that have no room.
  const roomyMs = steps.find(fits) ?? toMs;
  const finestFirst = [...steps.filter((ms) => ms < roomyMs).slice(-5), roomyMs];
  return ticksEvery(finestFirst.findLast((ms) => ticksEvery(ms).length > 1) ?? roomyMs);
}

/** A time in the largest unit in which the distance between ticks is a whole number, or else in seconds. */
function formatElapsed(atMs: number, stepMs: number): string {
  const [unit, ms] = stepMs >= HOUR_MS ? ['h', HOUR_MS] : stepMs >= MINUTE_MS ? ['min', MINUTE_MS] : ['s', SECOND_MS];
  return `${formatNumber((stepMs * Math.round(atMs / stepMs)) / ms, 7)} ${unit}`;
}
