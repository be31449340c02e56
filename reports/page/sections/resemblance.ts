import type { Resemblance } from '../../../sim/record/schema.ts';
import { formatMs, formatNumber, quantileName } from '../../answer/format.ts';
import { type Html, html } from '../html.ts';

/**
 * The section that compares the latencies in the user's log with the simulated ones, also under suggested machine
 * settings.
 */
export function resemblanceSection(found: Resemblance | undefined): Html | null {
  if (found === undefined) return null;
  const { variant, covers, playedMs, perSecond, times, remedies, command } = found;
  return html`<section id="resemblance"><h2>Does this resemble your cluster?</h2>
<p class="look">How long answers took in the log, and how long they take when ${formatMs(playedMs)} of it are simulated with ${variant}, at the log’s own pace of ${formatNumber(perSecond)} requests/s and without faults.</p>
<div class="scroll" tabindex="0" role="region" aria-label="Logged and simulated times"><table><thead><tr><th class="text">Answers</th><th>Logged</th><th>Simulated</th>
${remedies.map(({ option }) => html`<th>Simulated with<br><code>${option}</code></th>`)}</tr></thead><tbody>
${times.map(
  ({ op, quantile, answers, loggedMs, lowMs, highMs, simulatedMs, apart }, i) =>
    html`<tr><th class="text" scope="row">${op}, ${quantileName(quantile)}</th><td>${formatMs(loggedMs)}<br><span class="muted small">${formatMs(lowMs)} to ${formatMs(highMs)}, of ${formatNumber(answers, 9)}</span></td><td class="${apart === 'no' ? '' : 'bad'}">${formatMs(simulatedMs)}</td>${remedies.map((remedy) => html`<td>${formatMs(remedy.simulatedMs[i] ?? 0)}</td>`)}</tr>`,
)}</tbody></table></div>
${remedies.length === 0 ? null : html`<p>${remedies.map(({ option }, i) => html`${i > 0 ? ' or ' : ''}<code>${option}</code>`)} brings the times together: add it to the command, and compare again.</p>`}
<details><summary>What is compared</summary><p>Logged times are as the server took them: ${covers}. Simulated ones are as the client takes them: until it has the answer, in the same data centre, with no cache before the store.</p>
<dl class="replay"><dt>The run</dt><dd><pre>${command}</pre></dd></dl></details>
</section>`;
}
