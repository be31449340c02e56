import { formatMs, formatNames, formatWhen } from '../../answer/format.ts';
import { viewOf } from '../../run/view.ts';
import { type Html, html } from '../html.ts';
import type { ReportContent } from '../parts.ts';

/** Says which seconds of a long run the measured charts show. */
export function windowNote({ record, shown }: ReportContent): Html | null {
  const { scenario, operations } = record;
  if (viewOf(record).measured.isWhole) return null;
  const { leastAvailableAtMs } = viewOf(record).service;
  const elsewhere =
    leastAvailableAtMs !== undefined &&
    operations.every(({ requests, latency }) => requests === latency.count) &&
    `Requests fail at other times, most of all ${formatWhen('run', leastAvailableAtMs)}.`;
  const byTime = Map.groupBy(
    shown.filter((each) => viewOf(each).model),
    (each) => formatWhen('run', viewOf(each).measured.atMs),
  );
  const times = Array.from(byTime, ([when, records]) =>
    byTime.size === 1 ? when : `${when} with ${formatNames(records.map(({ variant }) => variant.name))}`,
  );
  return html`<p class="warnings">Measured: the charts below show the worst window, ${formatMs(scenario.durationMs)} of
the full store as it is ${times.join('; ')}. It leaves out the seconds in which a failure is not yet detected.
${elsewhere}</p>`;
}
