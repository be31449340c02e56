import type { Comparison, RunRecord } from '../../../sim/record/schema.ts';
import {
  countWithNoun,
  formatMs,
  formatNumber,
  formatRunClock,
  formatShortList,
  formatWhen,
  shorten,
} from '../../answer/format.ts';
import { recordsToPlot } from '../../charts/data/page-data.ts';
import type { Trials } from '../../compare/statistics/trials.ts';
import { viewOf } from '../../run/view.ts';
import { type Html, html } from '../html.ts';
import type { ReportContent } from '../parts.ts';
import { numericColumnHeadings, rowHeading, scrollingTable, tableCell, tableRow, textColumnHeadings } from './table.ts';

type Compared = Pick<ReportContent, 'comparison' | 'all' | 'record' | 'records' | 'shown'>;

/** The replay commands, the environment and the settings of each variant. */
export function reproductionSection({ comparison, all: trials, record, records, shown }: Compared): Html {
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
<p class="look">Same scenario, variant and seed give the same bytes on any machine; a different fingerprint means that
the run diverged.</p>
<dl class="replay">
<dt>The comparison</dt><dd><pre>${comparison.command}</pre></dd>
<dt>The chosen variant’s run</dt>
<dd>${shown.map(({ command }, i) => html`<pre data-of-variant="${i}">${command}</pre>`)}</dd>
<dt>Scenario</dt><dd>${scenario.name}, digest <code>${comparison.digest}</code></dd>
<dt>Traffic</dt><dd>${scenario.traffic}</dd>
${comparison.backends === undefined && store}
<dt>Time</dt><dd>${describeLength(record)}, of which ${formatMs(scenario.warmupMs)} warm-up;
buckets of ${formatMs(record.buckets.widthMs)}</dd>
<dt>Faults</dt><dd>${faultsByVariant(record, recordsToPlot(trials, record.seed))}</dd>
<dt>Seeds</dt><dd>${trials.seeds.join(', ')}</dd>
<dt>Made with</dt><dd>evenkeel ${environment.evenkeel}, Node ${environment.node}, revision ${environment.revision ?? 'unknown'};
${formatNumber(events, 4)} kernel events</dd>
</dl>
<h3>Variants</h3>${settingsTable(trials)}
<details><summary>Fingerprints of all ${comparison.trials.length} trials</summary>
${fingerprintTable(comparison)}</details>`;
}

function describeLength(record: RunRecord): string {
  const { measured, service, endMs, model } = viewOf(record);
  const whole = `${formatMs(service.servedMs ?? model?.endMs ?? endMs)} virtual`;
  const window = `; the window ${formatWhen('run', measured.atMs)} has ${formatMs(record.scenario.durationMs)}`;
  return measured.isWhole ? whole : whole + window;
}

/** The faults of each variant. Variants with the same faults share a list, which is the baseline's if it is one. */
function faultsByVariant(baseline: RunRecord, records: readonly RunRecord[]): Html[] {
  const groups = Map.groupBy(records, (record) => JSON.stringify(faultsOf(record).map(({ line }) => line)));
  return Array.from(groups.values(), (group) => {
    const faults = (group.includes(baseline) ? [baseline] : group.slice(0, 1)).flatMap(faultsOf);
    const list = faults.length === 0 ? 'none' : faults.map(faultLine);
    const names = formatShortList(group.map(({ variant }) => shorten(variant.name)));
    return groups.size === 1 ? html`${list}` : html`<p><b>${names}:</b><br>${list}</p>`;
  });
}

/** The lines of an ordinary run have their time in them. */
function faultsOf(record: RunRecord) {
  const { script, clock } = viewOf(record);
  return script.map((each) =>
    clock === 'run' ? { ...each, line: `${formatRunClock(each.startMs)}: ${each.line}` } : each,
  );
}

function faultLine({ line, effects }: ReturnType<typeof faultsOf>[number], i: number): Html {
  const text = html`${i > 0 && html`<br>`}${shorten(line, 160)}`;
  if (effects === undefined) return text;
  const effect = effects === 0 ? 'touched nothing' : `took effect ${formatNumber(effects, 9)} ×`;
  const tone = effects === 0 ? 'bad' : 'muted';
  return html`${text} <span class="${tone}">(${effect})</span>`;
}

function settingsTable(trials: Trials): Html {
  const rows = trials.variants.map((variant) => {
    const isBaseline = variant === trials.baseline && trials.variants.length > 1;
    const settings = Object.entries(trials.ran(variant)[0]?.variant.settings ?? {}).map(
      ([key, value]) => `${shorten(key, 60)} → ${shorten(value, 80)}`,
    );
    return tableRow(
      rowHeading(`${shorten(variant, 40)}${isBaseline ? ' (baseline)' : ''}`),
      tableCell(settings.join(', ') || 'as the scenario', 'long'),
    );
  });
  return scrollingTable('Variants', textColumnHeadings('Variant', 'Settings'), rows);
}

function fingerprintTable({ trials }: Comparison): Html {
  const head = [
    textColumnHeadings('Variant'),
    numericColumnHeadings('Seed'),
    textColumnHeadings('Fingerprint', 'Record'),
  ];
  const rows = trials.map(({ variant, seed, fingerprint, file }) =>
    tableRow(
      tableCell(shorten(variant, 40), 'text name'),
      tableCell(seed),
      tableCell(html`<code>${fingerprint}</code>`, 'text'),
      tableCell(shorten(file, 60), 'text name'),
    ),
  );
  return scrollingTable('Fingerprints', head, rows);
}

function describeCluster(record: RunRecord): string {
  const roles = [...new Set(record.nodes.map((node) => node.role))];
  const zones = new Set(record.nodes.map((node) => node.zone)).size;
  const parts = roles.map((role) => `${record.nodes.filter((node) => node.role === role).length} ${role}`);
  return `${parts.join(', ')} nodes in ${countWithNoun(zones, 'zone')}`;
}
