import { groupBy } from '../../../sim/collections.ts';
import {
  capitalised,
  countWithNoun,
  formatMs,
  formatNames,
  formatPercent,
  formatWhen,
  shorten,
} from '../../answer/format.ts';
import {
  describeBlocker,
  describeBottlenecks,
  describeDiskFill,
  describeFirstFullDisk,
  describeOutcome,
  describePlacementWarnings,
} from '../../compare/answer.ts';
import {
  hasExactFills,
  hasMeaningfulFills,
  longRunRecords,
  type RecordWithLongRun,
} from '../../compare/statistics/long-runs.ts';
import { type Html, html } from '../html.ts';
import type { ReportContent } from '../parts.ts';
import { studyTable } from '../study-table.ts';

/** The section on how each variant's long run ended, with a table of disks, on the seed that the answer describes. */
export function longRunSection({ records, answer, drawn: { variants } }: ReportContent): Html | null {
  const lead = answer.featuredLongRun;
  if (lead === undefined) return null;
  const shown = longRunRecords(records).filter(
    (record) => record === lead || (record.seed === lead.seed && variants.includes(record.variant.name)),
  );
  const example = hasExactFills(lead.longRun) ? '' : ' (an example: your store picks other disks)';
  const table = html`<details><summary>All disks by name, under ${shorten(lead.variant.name)}${example}</summary>
${diskTable(lead)}</details>`;
  return html`<h2>How did it end on seed ${lead.seed}?</h2><ul class="verdict">${shown.map(variantSummary)}</ul>
${reassignmentNote(lead)}${hasMeaningfulFills(lead.longRun) && table}`;
}

function diskTable({ longRun }: RecordWithLongRun): Html {
  const percent = (share: number | null) => (share === null ? '–' : formatPercent(share, 3));
  const fullestFirst = longRun.disks.toSorted((a, b) => (b.after ?? -1) - (a.after ?? -1));
  const rows = fullestFirst.map(({ id, name, host, before, after }) => {
    return [shorten(name), shorten(host), id, percent(before), percent(after)];
  });
  return studyTable({ head: ['Disk', 'Host', 'Id', 'Before', 'After'], rows });
}

function variantSummary(record: RecordWithLongRun): Html {
  const run = record.longRun;
  const stuck =
    run.obstacle === undefined ? [run.restsShort ?? []].flat().map(capitalised) : [describeBlocker(run.obstacle, run)];
  const sentences = [
    describeOutcome(record),
    ...stuck,
    ...describeBottlenecks(run),
    ...describeDiskFill(run),
    ...describeFirstFullDisk(run),
    ...describePlacementWarnings(record),
  ];
  return html`<li><b>${shorten(record.variant.name)}.</b> ${sentences.join('. ')}.</li>`;
}

function reassignmentNote({ longRun: { assumed } }: RecordWithLongRun): Html | null {
  if (assumed.reassigned === 0) return null;
  const reassigned = countWithNoun(assumed.reassigned, 'replica');
  return html`<p class="look">To give each disk its fill, ${reassigned} started off the placement's choice.</p>`;
}

/** Says which seconds of a long run the measured charts show. */
export function longRunWindowNote({ record: { longRun, scenario, operations }, shown }: ReportContent): Html | null {
  if (longRun === undefined) return null;
  const { leastAvailableAtMs } = longRun;
  const elsewhere =
    leastAvailableAtMs !== undefined &&
    operations.every(({ requests, latency }) => requests === latency.count) &&
    ` Requests fail at other times, most of all ${formatWhen('run', leastAvailableAtMs)}.`;
  const byTime = groupBy(longRunRecords(shown), (record) => formatWhen('run', record.longRun.windowAtMs));
  const times = Array.from(byTime, ([when, records]) =>
    byTime.size === 1 ? when : `${when} with ${formatNames(records.map(({ variant }) => variant.name))}`,
  );
  return html`<p class="warnings">Measured: what follows shows the worst window, ${formatMs(scenario.durationMs)} of the
full store as it is ${times.join('; ')}. It leaves out the seconds in which a failure is not yet detected, and its times
count from its own start.${elsewhere}</p>`;
}
