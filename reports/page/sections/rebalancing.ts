import { formatBytes, formatMs, formatNumber, formatValue, shorten } from '../../answer/format.ts';
import type { PageData } from '../../charts/data/model.ts';
import type { Rebalancing } from '../../compare/statistics/rebalancing.ts';
import { type Html, html } from '../html.ts';

export function rebalancingTable(page: PageData): Html {
  const bytes = (value: number | null): string => (value === null ? '–' : formatBytes(value));
  return html`<h3>Cost and benefit</h3>
<div class="scroll" tabindex="0" role="region" aria-label="Cost and benefit of moves"><table class="tiles"><thead><tr>
<th class="text">Variant</th><th>Moved</th><th>Net<br>moved</th><th>Least<br>needed</th><th>Moved<br>back</th>
<th>Clients’ p99,<br>median bucket<br>at rest → meanwhile</th><th>Data held,<br>peak to mean<br>before → after</th>
<th>Time to<br>balance</th><th>Requests,<br>peak to mean<br>before → after</th></tr></thead><tbody>
${page.variants.map(({ name, rebalancing: each }) => {
  const { still, moving } = each.p99Ms;
  return html`<tr><th class="text name" scope="row">${shorten(name, 40)}</th>
<td data-of="Moved">${formatValue(each.movedBytes, 'bytes', each.isUnfinished)}</td>
<td data-of="Net moved">${bytes(each.leastForResultBytes)}</td>
<td data-of="Least needed">${bytes(each.leastBytes)}</td>
<td data-of="Moved back">${bytes(each.movedBackBytes)}</td>
<td data-of="p99">${formatChange(still, moving, formatMs)}</td>
<td data-of="Data held">${formatChange(each.stored?.before, each.stored?.after)}</td>
<td data-of="Time to balance">${formatTimeToBalance(each)}</td>
<td data-of="Requests">${formatChange(each.requests?.before, each.requests?.after)}</td></tr>`;
})}</tbody></table></div>
<details><summary>How to read it</summary><p class="look">Net moved: the bytes moved, less those that nodes received
and gave away again. Least needed: what the membership change required, that is, the data of leaving nodes or an even
share for new ones. Moved back: to a node that had held the same partition before. Clients’ p99 is the median over
time buckets, which is below the p99 of the run if a bucket has few requests; peak to mean is 1 where all is even.
Time to balance: from a join, a drain or another fault until the last bytes moved after it have arrived; the longest
wait. “Not by the end”: a move, repair, join or drain was unfinished, or less than half of the unevenness was evened
out.</p></details>`;
}

function formatTimeToBalance({ timeToBalance: figure, waitingMs }: Rebalancing): Html {
  if (typeof figure?.value !== 'number') return html`<span class="muted">–</span>`;
  if (figure.atLeast) return html`<span class="bad">not by the end</span>`;
  if (figure.value === 0) return html`nothing to move`;
  if (waitingMs === null) return html`${formatMs(figure.value)}`;
  const parts = html`${formatMs(figure.value - waitingMs)} copying,<br>${formatMs(waitingMs)} waiting`;
  return html`${formatMs(figure.value)}<br><span class="muted">${parts}</span>`;
}

function formatChange(
  before: number | null | undefined,
  after: number | null | undefined,
  print: (value: number) => string = (value) => formatNumber(value),
): Html {
  if (typeof before !== 'number' || typeof after !== 'number') return html`<span class="muted">–</span>`;
  return html`${print(before)} → ${print(after)}`;
}
