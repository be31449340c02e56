import { formatMs, formatNames, formatWhen } from '../../answer/format.ts';
import { longRunRecords } from '../../compare/statistics/long-runs.ts';
import { type Html, html } from '../html.ts';
import type { ReportContent } from '../parts.ts';

/** Says which seconds of a long run the measured charts show. */
export function longRunWindowNote({ record: { longRun, scenario, operations }, shown }: ReportContent): Html | null {
  if (longRun === undefined) return null;
  const { leastAvailableAtMs } = longRun;
  const elsewhere =
    leastAvailableAtMs !== undefined &&
    operations.every(({ requests, latency }) => requests === latency.count) &&
    `Requests fail at other times, most of all ${formatWhen('run', leastAvailableAtMs)}.`;
  const byTime = Map.groupBy(longRunRecords(shown), (record) => formatWhen('run', record.longRun.windowAtMs));
  const times = Array.from(byTime, ([when, records]) =>
    byTime.size === 1 ? when : `${when} with ${formatNames(records.map(({ variant }) => variant.name))}`,
  );
  return html`<p class="warnings">Measured: the charts below show the worst window, ${formatMs(scenario.durationMs)} of
the full store as it is ${times.join('; ')}. It leaves out the seconds in which a failure is not yet detected.
${elsewhere}</p>`;
}
