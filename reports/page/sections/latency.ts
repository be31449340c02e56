import type { RunRecord } from '../../../sim/record/schema.ts';
import { formatMs, formatNumber, NO_SAMPLE, shorten } from '../../answer/format.ts';
import type { PageData } from '../../charts/data/model.ts';
import { closedLoopWarning } from '../../compare/topics/explanations.ts';
import { type Html, html } from '../html.ts';

const QUANTILES = [0.5, 0.9, 0.95, 0.99, 0.999];

/** The table of requests, failures and latency percentiles for each variant and operation, as load testers print it. */
export function latencyTable(records: readonly RunRecord[], page: PageData): Html | null {
  const [all, ...others] = page.operations;
  if (all === undefined) return null;
  const warning = closedLoopWarning(records);
  return html`<h2>How long did requests take?</h2>
${warning === undefined ? null : html`<p class="warnings">${warning}</p>`}
${operationTable(records, all, page)}
${others.length === 0 ? null : html`<details><summary>By operation</summary>${others.map((op) => html`<h3>${op}</h3>${operationTable(records, op, page)}`)}</details>`}`;
}

function operationTable(records: readonly RunRecord[], op: string, { seed }: PageData): Html {
  return html`<div class="scroll" tabindex="0" role="region" aria-label="Latencies, ${op}"><table class="tiles"><thead><tr><th class="text">${op === 'all' ? 'All operations' : op} (seed ${seed})</th><th>Requests</th><th>Failed</th><th>Mean</th>${QUANTILES.map((q) => html`<th>p${formatNumber(100 * q)}</th>`)}<th>Longest</th></tr></thead><tbody>
${records.map(({ variant, operations }) => {
  const found = operations.find((operation) => operation.op === op);
  const { latency } = found ?? {};
  const failed = (found?.failed ?? 0) + (found?.unknown ?? 0);
  const of = new Map(latency?.percentiles);
  const has = (latency?.count ?? 0) > 0;
  const ms = (value: number | null | undefined): string =>
    has && typeof value === 'number' ? formatMs(value) : NO_SAMPLE;
  return html`<tr><th class="text name" scope="row">${shorten(variant.name, 40)}</th><td data-of="Requests">${formatNumber(found?.requests ?? 0, 9)}</td><td data-of="Failed" class="${failed > 0 ? 'bad' : ''}">${formatNumber(failed, 9)}</td><td data-of="Mean">${ms(latency?.meanMs)}</td>${QUANTILES.map((q) => html`<td data-of="p${formatNumber(100 * q)}">${ms(of.get(q))}</td>`)}<td data-of="Longest">${ms(latency?.maxMs)}</td></tr>`;
})}</tbody></table></div>`;
}
