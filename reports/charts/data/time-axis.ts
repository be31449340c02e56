import type { RunRecord } from '../../../sim/record/schema.ts';
import { type Bins, binAxis } from './bins.ts';

export type TimeAxis = ReturnType<typeof timeAxis>;

/** The time axis that all charts share. Its times are in `unit`, not in milliseconds. */
export function timeAxis(
  record: { scenario: Pick<RunRecord['scenario'], 'durationMs' | 'warmupMs'>; buckets: { widthMs: number } },
  bins: Bins,
) {
  const { durationMs, warmupMs } = record.scenario;
  const [unit, msPerUnit] =
    durationMs <= 600_000
      ? (['s', 1000] as const)
      : durationMs <= 3 * 3_600_000
        ? (['min', 60_000] as const)
        : (['h', 3_600_000] as const);
  return {
    unit,
    msPerUnit,
    end: durationMs / msPerUnit,
    warmup: warmupMs / msPerUnit,
    ...binAxis(bins, record.buckets.widthMs, msPerUnit),
  };
}
