import type { RunRecord } from '../../../sim/record/schema.ts';
import { formatMs, formatNumber, NO_SAMPLE, shorten } from '../../answer/format.ts';
import type { PageData } from '../../charts/data/model.ts';
import { closedLoopWarning } from '../../compare/answer.ts';
import { type Html, html } from '../html.ts';
import {
  labelledCell,
  numericColumnHeadings,
  rowHeading,
  scrollingTable,
  tableRow,
  textColumnHeadings,
} from './table.ts';

const QUANTILES = [0.5, 0.9, 0.95, 0.99, 0.999];

/** The table of requests, failures and latency percentiles for each variant and operation, as load testers print it. */
export function latencySection(records: readonly RunRecord[], page: PageData): Html | null {
  const [all, ...others] = page.operations;
  if (all === undefined) return null;
  const warning = closedLoopWarning(records);
  const tables = others.map((op) => html`<h3>${op}</h3>${operationTable(records, op, page)}`);
  return html`<h2>How long did requests take?</h2>
${warning !== undefined && html`<p class="warnings">${warning}</p>`}
${operationTable(records, all, page)}
${tables.length > 0 && html`<details><summary>By operation</summary>${tables}</details>`}`;
}

function operationTable(records: readonly RunRecord[], op: string, { seed }: PageData): Html {
  const head = [
    textColumnHeadings(`${op === 'all' ? 'All operations' : op} (seed ${seed})`),
    numericColumnHeadings('Requests', 'Failed', 'Mean', ...QUANTILES.map(percentileLabel), 'Longest'),
  ];
  const rows = records.map((record) => operationRow(record, op));
  return scrollingTable(`Latencies, ${op}`, head, rows, 'tiles');
}

function operationRow({ variant, operations }: RunRecord, op: string): Html {
  // A record has no entry for an operation that had no requests.
  const { requests = 0, failed = 0, unknown = 0, latency } = operations.find((each) => each.op === op) ?? {};
  const percentiles = new Map(latency?.percentiles);
  const format = (ms: number | null | undefined) =>
    latency?.count && typeof ms === 'number' ? formatMs(ms) : NO_SAMPLE;
  return tableRow(
    rowHeading(shorten(variant.name, 40)),
    labelledCell('Requests', formatNumber(requests, 9)),
    labelledCell('Failed', formatNumber(failed + unknown, 9), failed + unknown > 0 && 'bad'),
    labelledCell('Mean', format(latency?.meanMs)),
    QUANTILES.map((quantile) => labelledCell(percentileLabel(quantile), format(percentiles.get(quantile)))),
    labelledCell('Longest', format(latency?.maxMs)),
  );
}

function percentileLabel(quantile: number): string {
  return `p${formatNumber(100 * quantile)}`;
}
