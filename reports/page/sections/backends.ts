import type { ProxyLogAnalysis } from '../../../sim/record/schema.ts';
import { formatMs, formatPercent } from '../../answer/format.ts';
import { backendEvents, describeEvent } from '../../compare/backends/events.ts';
import { type Html, html } from '../html.ts';
import { studyTable } from '../study-table.ts';

/** The section that describes the backends as they were fitted to a proxy's log. */
export function fittedBackendsSection(log: ProxyLogAnalysis | undefined): Html | null {
  if (log === undefined) return null;
  const { timeoutMs, retries, failTimeoutMs } = log.rules;
  const head = ['Backend', 'Share of answers', 'Usual service time', 'Slots'];
  const shares = log.logged.shares.map((share) => formatPercent(share, 3));
  const rows = log.backends.map(({ name, serviceMs, slots, hasQueued, slow }, i) => [
    name,
    shares[i] ?? '–',
    formatMs(serviceMs) + describeSlowest(slow.map(({ factor }) => factor * serviceMs)),
    hasQueued ? String(slots) : `${slots} (a guess)`,
  ]);
  return html`<h2>What does the log say about your backends?</h2>
<p class="look">Each backend is fitted as a queue before slots, which serve one request each.
Every request counts as a get.
${log.usual !== undefined && 'The ranking and the charts are of the worst period.'}</p>
${studyTable({ head, rows })}
<ul>${backendEvents(log).map((event) => html`<li>${describeEvent(event)}.</li>`)}
<li>${log.proxy} is replayed with a time-out of ${formatMs(timeoutMs)}.
A failed request ${retries ? 'goes' : 'does not go'} to another backend.
${failTimeoutMs > 0 && `A backend that fails is left out for ${formatMs(failTimeoutMs)}.`}</li>
<li>The fit is the scenario <code>${log.scenario}</code>.</li></ul>`;
}

function describeSlowest(slowedMs: readonly number[]): string {
  return slowedMs.length === 0 ? '' : `, but ${formatMs(Math.max(...slowedMs))} while slow`;
}
