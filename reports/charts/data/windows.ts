import type { LongRunRecord, PartialRecord, RunRecord } from '../../../sim/record/schema.ts';
import { labelInSentence } from '../../answer/format.ts';
import { wholeRunAxis } from './time-axis.ts';
import { eventMarks } from './whole-run.ts';

/**
 * A latency of a long run at each time at which it was measured. An older record has only the worst value. The figures
 * "before" and "after" belong to no time, since they are measured under the load of the worst window.
 */
export function measuredLatencies({ figures = {} }: PartialRecord, run: LongRunRecord, figure: string) {
  const { windows = [{ atMs: run.windowAtMs, latencies: undefined, worstIn: [figure] }] } = run;
  return windows.flatMap(({ atMs, latencies, worstIn }) => {
    const ms = latencies ? latencies[figure] : worstIn.includes(figure) ? figures[figure]?.value : undefined;
    return ms == null ? [] : { atMs, ms };
  });
}

/**
 * All measured windows of long runs, on one time axis; null unless all records have their latencies.
 *
 * @param preferred - The figures to offer first, as far as they were measured.
 */
export function windowsData(records: readonly Pick<RunRecord, 'longRun' | 'figures'>[], preferred: readonly string[]) {
  const runs = records.flatMap(({ longRun }) =>
    longRun?.windows?.some(({ latencies }) => latencies) ? { ...longRun, windows: longRun.windows } : [],
  );
  const windows = runs.flatMap((run) => run.windows);
  const measured = windows.flatMap(({ latencies = {} }) => Object.keys(latencies));
  if (runs.length < records.length || measured.length === 0) return null;
  // A window may lie after the run, at the next peak of the traffic.
  const ends = [...runs.map(({ servedMs, endMs }) => servedMs ?? endMs), ...windows.map(({ atMs }) => atMs)];
  const time = wholeRunAxis(Math.max(1, ...ends));
  const figures = new Set([...preferred.filter((figure) => measured.includes(figure)), ...measured]);
  return {
    time,
    figures: Array.from(figures, (figure) => ({
      figure,
      label: labelInSentence(records[0]?.figures[figure]?.label ?? figure),
    })),
    variants: runs.map((run) => ({
      windows: run.windows.map(({ atMs, requestsPerS, isCopying, latencies = {} }) => ({
        atMs,
        requestsPerS,
        isCopying,
        latencies,
        isWorst: atMs === run.windowAtMs,
      })),
      events: eventMarks(run),
      incidents: (run.incidents ?? []).map(({ atMs, endMs }) => ({ atMs, endMs })),
    })),
  };
}
