import type { RunRecord } from '../../../sim/record/schema.ts';
import { counted, formatMs, formatNumber, shorten } from '../../answer/format.ts';
import { type Html, html } from '../html.ts';
import type { PageParts } from '../parts.ts';

/** The replay commands, the environment and the settings of each variant. */
export function replaySection({ comparison, all: trials, record, records }: PageParts): Html {
  const { scenario } = record;
  const { environment } = comparison;
  const events = trials.ran().reduce((sum, run) => sum + run.events, 0);
  const redundancy = scenario.code?.includes('+') ? `code ${scenario.code}` : `${scenario.replication} replicas`;
  const named = records.find(({ variant }) => variant.name === record.variant.name)?.nodes.filter(({ name }) => name);
  const ids = named?.map(({ id, name = '' }) => `${shorten(name)} is ${id}`).join(', ');
  const store = html`<dt>Cluster of ${shorten(record.variant.name, 20)}</dt>
<dd>${describeCluster(record)}; ${redundancy}, ${scenario.partitions} partitions
${ids && html`<details><summary>What records and commands call the nodes</summary><p>${ids}.</p></details>`}</dd>`;
  return html`<h2>Configuration and replay</h2>
<p class="look">Same scenario, variant and seed give the same bytes on any machine; a different fingerprint means that the run diverged.</p>
<dl class="replay">
<dt>The comparison</dt><dd><pre>${comparison.command}</pre></dd>
<dt>The run in the charts</dt><dd><pre>${record.command}</pre></dd>
<dt>Scenario</dt><dd>${scenario.name}, digest <code>${comparison.digest}</code></dd>
<dt>Traffic</dt><dd>${scenario.traffic}</dd>
${comparison.backends === undefined && store}
<dt>Time</dt><dd>${formatMs(scenario.durationMs)} virtual, of which ${formatMs(scenario.warmupMs)} warm-up; buckets of ${formatMs(record.buckets.widthMs)}</dd>
<dt>Faults</dt><dd>${record.faults.length === 0 ? 'none' : record.faults.map((fault, i) => html`${i > 0 ? html`<br>` : ''}${shorten(fault.line, 160)} <span class="${fault.effects === 0 ? 'bad' : 'muted'}">(${fault.effects === 0 ? 'touched nothing' : `took effect ${formatNumber(fault.effects, 9)} ×`})</span>`)}</dd>
<dt>Seeds</dt><dd>${trials.seeds.join(', ')}</dd>
<dt>Made with</dt><dd>evenkeel ${environment.evenkeel}, Node ${environment.node}, revision ${environment.revision ?? 'unknown'}; ${formatNumber(events, 4)} kernel events</dd>
</dl>
<h3>Variants</h3><div class="scroll" tabindex="0" role="region" aria-label="Variants"><table><thead><tr><th class="text">Variant</th><th class="text">Settings</th></tr></thead><tbody>
${trials.variants.map((variant) => {
  const settings = Object.entries(trials.ran(variant)[0]?.variant.settings ?? {});
  return html`<tr><th class="text name" scope="row">${shorten(variant, 40)}${variant === trials.baseline && trials.variants.length > 1 ? ' (baseline)' : ''}</th><td class="long">${settings.length === 0 ? 'as the scenario' : settings.map(([key, value], i) => html`${i > 0 ? ', ' : ''}${shorten(key, 60)} → ${shorten(value, 80)}`)}</td></tr>`;
})}</tbody></table></div>
<details><summary>Fingerprints of all ${comparison.trials.length} trials</summary><div class="scroll"><table><thead><tr><th class="text">Variant</th><th>Seed</th><th class="text">Fingerprint</th><th class="text">Record</th></tr></thead><tbody>
${comparison.trials.map((trial) => html`<tr><td class="text name">${shorten(trial.variant, 40)}</td><td>${trial.seed}</td><td class="text"><code>${trial.fingerprint}</code></td><td class="text name">${shorten(trial.file, 60)}</td></tr>`)}</tbody></table></div></details>`;
}

function describeCluster(record: RunRecord): string {
  const roles = [...new Set(record.nodes.map((node) => node.role))];
  const zones = new Set(record.nodes.map((node) => node.zone)).size;
  const parts = roles.map((role) => `${record.nodes.filter((node) => node.role === role).length} ${role}`);
  return `${parts.join(', ')} nodes in ${counted(zones, 'zone')}`;
}
