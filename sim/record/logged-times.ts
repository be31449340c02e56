import { Histogram } from './histogram.ts';
import { latencyRecord } from './operations.ts';
import type { LoggedTimes } from './schema.ts';

/** Grids that logs write their times in, in ms, the coarsest first. */
const GRIDS_MS = [1_000, 100, 10, 1];

/** Response times of a recorded log, in the record's form, to compare with the simulated ones. */
export function loggedTimes(
  answers: readonly { readonly op: string; readonly tookMs: readonly number[] }[],
): Pick<LoggedTimes, 'gridMs' | 'operations'> {
  const gridMs = GRIDS_MS.find((grid) => answers.every(({ tookMs }) => tookMs.every((ms) => ms % grid === 0)));
  const operations = answers.map(({ op, tookMs }) => {
    const histogram = new Histogram();
    for (const ms of tookMs) histogram.record(ms);
    return { op, latency: latencyRecord(histogram) };
  });
  return { gridMs: gridMs ?? 0, operations };
}
