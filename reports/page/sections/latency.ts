import type { RunRecord } from '../../../sim/record/schema.ts';
import { formatMs, formatNumber, formatRunClock, formatRunPeriod, NO_SAMPLE, shorten } from '../../answer/format.ts';
import { defaultViewSelection } from '../../charts/data/model.ts';
import { closedLoopWarning } from '../../compare/answer.ts';
import { incidentsOf } from '../../run/incidents.ts';
import { viewOf } from '../../run/view.ts';
import { type Html, html } from '../html.ts';
import type { ReportContent } from '../parts.ts';
import { latencyTable } from './latency-table.ts';
import {
  labelledCell,
  numericColumnHeadings,
  rowHeading,
  scrollingTable,
  tableCell,
  textColumnHeadings,
  timedRow,
} from './table.ts';

type Content = Pick<ReportContent, 'shown' | 'page'>;

/** How long requests took: in the chosen time of an ordinary run, or in each measured window of a long run. */
export function latencySection({ shown, page }: Content): Html | null {
  const [all, ...others] = page.operations;
  if (all === undefined) return null;
  const warning = closedLoopWarning(shown);
  const table = (op: string) =>
    html`<div data-latencies-of="${op}">${latencyTable(page, op, defaultViewSelection(page, 0))}</div>`;
  const isLong = page.time.clock === 'run';
  const folded = (isLong ? page.operations : others).map((op) => html`<h3>${op}</h3>${table(op)}`);
  const summary = isLong ? 'The worst window, by operation' : 'By operation';
  return html`<h2>How long did requests take?</h2>
${warning !== undefined && html`<p class="warnings">${warning}</p>`}
${isLong ? windowsTable({ shown, page }) : table(all)}
${folded.length > 0 && html`<details><summary>${summary}</summary>${folded}</details>`}`;
}

/** A row for each moment at which a long run played requests. */
function windowsTable({ shown, page }: Content): Html {
  const records = shown.filter((record) => viewOf(record).model);
  const named = records.flatMap((record) =>
    viewOf(record).stretches.flatMap(({ latencies }) => Object.keys(latencies)),
  );
  const figures = named.length > 0 ? [...new Set(named)] : ['getP99Ms', 'putP99Ms'];
  const labelOf = (figure: string) => records.map((record) => record.figures[figure]?.label).find(Boolean) ?? figure;
  // A window may be measured after the run, at the next peak of the traffic. The map draws it at the end.
  const onAxis = (ms: number) => Math.min(ms, page.time.end * page.time.msPerUnit);
  const rows = records
    .flatMap((record) => periodsOf(record).map((period) => ({ record, ...period })))
    .sort((a, b) => a.window.atMs - b.window.atMs)
    .map(({ record, window, endMs, remarks }) => {
      const { atMs, requestsPerS } = window;
      return timedRow(onAxis(atMs), onAxis(endMs), [
        rowHeading(endMs > atMs ? formatRunPeriod(atMs, endMs) : formatRunClock(atMs), 'text'),
        page.variants.length > 1 && tableCell(shorten(record.variant.name, 40), 'text name'),
        labelledCell('Requests/s', requestsPerS === undefined ? '–' : formatNumber(requestsPerS)),
        figures.map((figure) => {
          const ms = window.latencies[figure];
          return labelledCell(labelOf(figure), ms === undefined ? NO_SAMPLE : formatMs(ms));
        }),
        tableCell(remarks.filter(Boolean).join('; '), 'long'),
      ]);
    });
  const head = [
    textColumnHeadings(`Measured window (seed ${page.seed})`, ...(page.variants.length > 1 ? ['Variant'] : [])),
    numericColumnHeadings('Requests/s', ...figures.map(labelOf)),
    textColumnHeadings('Remarks'),
  ];
  return scrollingTable('Measured windows', head, rows, 'tiles');
}

/** The windows of a run, and the events whose latencies come from a window that lies at another time. */
function periodsOf(record: RunRecord) {
  const { stretches, measured } = viewOf(record);
  const windows = stretches.map((window) => {
    const { atMs, onsetMs, isCopying } = window;
    const kind =
      onsetMs === undefined
        ? atMs === measured.atMs && 'the worst window'
        : `the worst moment in the first ${formatMs(onsetMs)} of an event`;
    return { window, endMs: atMs, remarks: [kind, isCopying && 'data is being copied'] };
  });
  const borrowed = incidentsOf(record).flatMap(({ atMs, endMs, recorded }): typeof windows => {
    const { latencies = {} } = recorded ?? {};
    const hasOwn = windows.some(({ window }) => !window.onsetMs && window.atMs >= atMs && window.atMs <= endMs);
    if (hasOwn || Object.keys(latencies).length === 0) return [];
    const remarks = ['not played: the figures are those of a window with like conditions'];
    return [{ window: { atMs, latencies, worstIn: [] }, endMs, remarks }];
  });
  return [...windows, ...borrowed];
}
