import type { LogLatencyComparison } from '../../../sim/record/schema.ts';
import { formatMs, formatNumber, formatValue, quantileName } from '../../answer/format.ts';
import { type Html, html } from '../html.ts';
import { scopeLabel } from '../scope.ts';
import { numericColumnHeadings, rowHeading, scrollingTable, tableCell, tableRow, textColumnHeadings } from './table.ts';

/**
 * The section that compares the latencies in the user's log with the simulated ones, also under suggested machine
 * settings.
 */
export function loggedVsSimulatedSection(found: LogLatencyComparison | undefined): Html | null {
  if (found === undefined) return null;
  const { variant, covers, playedMs, perSecond, remedies, command } = found;
  const options = remedies.map(({ option }, i) => html`${i > 0 && ' or '}<code>${option}</code>`);
  const advice = html`<p>${options} brings the times together: add it to the command, and compare again.</p>`;
  return html`<section id="resemblance">${scopeLabel('whole run, all variants')}
<h2>Does this resemble your cluster?</h2>
<p class="look">How long answers took in the log, and how long they take when ${formatMs(playedMs)} of it are simulated
with ${variant}, at the log’s own pace of ${formatNumber(perSecond)} requests/s and without faults.</p>
${timesTable(found)}
${remedies.length > 0 && advice}
<details><summary>What is compared</summary><p>Logged times are as the server took them: ${covers}. Simulated ones are
as the client takes them: until it has the answer, in the same data centre, with no cache before the store.</p>
<dl class="replay"><dt>The run</dt><dd><pre>${command}</pre></dd></dl></details>
</section>`;
}

function timesTable({ times, remedies }: LogLatencyComparison): Html {
  const withRemedies = remedies.map(({ option }) => html`Simulated with<br><code>${option}</code>`);
  const head = [textColumnHeadings('Answers'), numericColumnHeadings('Logged', 'Simulated', ...withRemedies)];
  const rows = times.map(({ op, quantile, answers, loggedMs, lowMs, highMs, simulatedMs, apart }, i) => {
    const range = `${formatMs(lowMs)} to ${formatMs(highMs)}, of ${formatNumber(answers, 9)}`;
    return tableRow(
      rowHeading(`${op}, ${quantileName(quantile)}`, 'text'),
      tableCell(html`${formatMs(loggedMs)}<br><span class="muted small">${range}</span>`),
      tableCell(formatMs(simulatedMs), apart !== 'no' && 'bad'),
      remedies.map((remedy) => tableCell(formatValue(remedy.simulatedMs[i] ?? null, 'ms'))),
    );
  });
  return scrollingTable('Logged and simulated times', head, rows);
}
