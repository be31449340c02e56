import { formatList, formatShortList, shorten } from '../../../reports/answer/format.ts';
import { formatNotice } from '../../../reports/answer/notices.ts';
import { gzipBase64 } from '../../../reports/page/document/bundle.ts';
import { scriptedPage } from '../../../reports/page/document/scripted-page.ts';
import { allReportsLink, topBar } from '../../../reports/page/document/top-bar.ts';
import { html, rawHtml } from '../../../reports/page/html.ts';
import { failureLogSpeedUpNotices, withTimeScaledRepair } from '../../experiment/faults/scaled-repair.ts';
import type { Scenario } from '../../experiment/schema/scenario-schema.ts';
import type { Comparison } from '../../record/schema.ts';
import type { Bundle, CustomCode } from './bundle.ts';
import { renderForm } from './form.ts';
import type { PlaygroundPlan } from './plan.ts';
import { describeUnsupported } from './unsupported.ts';

export async function playgroundPage(
  scenario: Scenario,
  failures: Comparison['failures'],
  plan: PlaygroundPlan,
  bundle: Bundle,
  custom: CustomCode,
  index: string | undefined,
) {
  const { config } = plan;
  // If a failure log is sped up, the repair of faults that the reader adds is sped up too, so the page warns of it.
  const outages = failureLogSpeedUpNotices(withTimeScaledRepair(scenario, [])).map(formatNotice);
  const warnings = [...failureWarnings(failures), ...pageWarnings(plan, custom), ...outages];
  const links = html`<a href="report.html">Report</a><a aria-current="true">Playground</a>${allReportsLink(index)}`;
  const body = html`${topBar(links)}<main><p class="eyebrow"><b>${config.name}</b> · the simulator runs in this page</p>
<h1>${scenario.question}</h1>
<p class="answer">Select a node to crash, slow, drain or lose it</p>
<p class="lede">Two variants run side by side on the same traffic. A fault that you add strikes both, at the moment
shown. It can also strike the node's host, rack or zone.
An algorithm from the menus takes its other settings from ${shorten(config.choices[0]?.variant ?? '')}.
One seed names no winner: for that, see <a href="report.html">the report</a>.</p>
${warnings.map((warning) => html`<p class="warnings">${warning}.</p>`)}
<p class="warnings" id="address" role="alert" hidden></p>
<noscript><p class="warnings">The playground needs scripts. The report reads without them.</p></noscript>
<div class="needs-script"><div class="first">${renderForm(config)}
<div class="picture"><div class="status"><ul id="trials" aria-live="polite"></ul>
<p>Picture and figures are those of an earlier run.</p></div><div id="picture"></div></div>
<div id="figures"></div></div>
<section id="repeat"><h2>Repeat it</h2>
<p class="look">Save the scenario in the folder where you ran evenkeel. The command's report lists the same
fingerprints. For a verdict, run <code>compare</code> on it with <code>--seeds auto</code>.</p>
<ul id="fingerprints"></ul>
<button id="copy" disabled>Copy scenario</button><output id="copied"></output>
<pre id="command"></pre><details id="scenario"><summary>The scenario</summary><pre id="yaml"></pre></details>
</section></div></main>
<script type="text/plain" id="simulator">${rawHtml(bundle.simulator)}</script>
<script type="text/plain" id="custom">${rawHtml(gzipBase64(custom.script))}</script>`;
  return scriptedPage(`${config.name} · playground`, body, config, bundle.application);
}

/** The first failure of each variant. */
function failureWarnings(failures: Comparison['failures']): string[] {
  return [...Map.groupBy(failures, ({ variant }) => variant).values()]
    .flatMap((own) => own.slice(0, 1))
    .map(
      ({ variant, seed, failure }) => `In the comparison, ${variant} failed on seed ${seed}: ${shorten(failure, 300)}`,
    );
}

function* pageWarnings({ leftOut }: PlaygroundPlan, { unportable }: CustomCode): Generator<string> {
  if (unportable.length > 0)
    yield `Custom code uses ${formatList(unportable)}, so its runs here may differ from those in Node. ` +
      'The functions that evenkeel exports, such as ln, exp and pow, give the same results everywhere';
  for (const [why, members] of Map.groupBy(leftOut, ({ unsupported }) => describeUnsupported(unsupported)))
    yield `This page leaves out ${formatShortList(members.map(({ variant }) => variant))}: ${why}`;
}
