import type { RunRecord } from '../../../sim/record/schema.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../sim/units.ts';
import { type Clock, formatRunClock } from '../../answer/format.ts';
import { type Bins, binAxis, chooseBins } from './bins.ts';

/** The distances between ticks that read well on a clock. */
export const CLOCK_STEPS_MS = [
  ...[1, 2, 5, 10, 20, 30].map((n) => n * SECOND_MS),
  ...[1, 2, 5, 10, 15, 30].map((n) => n * MINUTE_MS),
  ...[1, 2, 3, 6, 12].map((n) => n * HOUR_MS),
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000].map((n) => n * DAY_MS),
];
const TICK_LABEL_PX = { character: 6.4, gap: 20 };

export type TimeAxis = ReturnType<typeof timeAxis>;

/** The time axis that all charts share. Its times are in `unit`, not in milliseconds. */
export function timeAxis(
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

/** The axis over the whole of a long run. */
export function wholeRunAxis(durationMs: number): TimeAxis {
  return timeAxis({ scenario: { durationMs, warmupMs: 0 }, buckets: { widthMs: durationMs } }, chooseBins(1, 1), 'run');
}

/** As many ticks of a long run's axis as fit. A label begins at its tick, so `day 3` stands over that day. */
export function runClockTicks(endMs: number, widthPx: number): { atMs: number; label: string }[] {
  const labelOf = (atMs: number, stepMs: number) =>
    stepMs < DAY_MS ? formatRunClock(atMs) : formatRunClock(atMs).replace(/,.*/, '');
  const msPerPx = endMs / widthPx;
  const lengthMs = (label: string) => label.length * TICK_LABEL_PX.character * msPerPx;
  const fits = (stepMs: number) =>
    [stepMs, endMs].every((atMs) => lengthMs(labelOf(atMs, stepMs)) + TICK_LABEL_PX.gap * msPerPx <= stepMs);
  const stepMs = CLOCK_STEPS_MS.find(fits) ?? endMs;
  return Array.from({ length: Math.ceil(endMs / stepMs) }, (_, i) => i * stepMs)
    .map((atMs) => ({ atMs, label: labelOf(atMs, stepMs) }))
    .filter(({ atMs, label }) => atMs + lengthMs(label) <= endMs);
}
