import type { Comparison, RunRecord } from '../../sim/record/schema.ts';
import { counted, formatList, formatMs, withWholeQuantities } from '../compare/format.ts';
import { statementOf } from '../compare/lead.ts';
import { liveSummary } from '../compare/live.ts';
import { consequence } from '../compare/resemblance.ts';
import type { Scorecard } from '../compare/scorecard.ts';
import { brokenVariants, describeMetastable, malfunctions } from '../compare/verdict.ts';
import { firstScreen } from './first-screen.ts';
import { type Html, html } from './html.ts';
import { studyTable } from './study.ts';

/** The head of the page: question, answer, failures, the answer as a picture, and expectations. */
export function opening(
  card: Scorecard,
  record: RunRecord,
  { resemblance, live }: Pick<Comparison, 'resemblance' | 'live'> = {},
  { sentences, leads, answer } = statementOf(card, []),
  curves: Html | null = null,
): Html {
  const [headline, ...details] = sentences.map(withWholeQuantities);
  const { scenario } = record;
  const dataNodes = `${card.dataNodes.length > 1 ? `${card.dataNodes[0]} to ` : ''}${counted(Math.max(...card.dataNodes), 'data node')}`;
  const failed = [...brokenVariants(card).map((sentence) => ({ sentence, witness: '' })), ...malfunctions(card)];
  const seeds = `${card.dropped.length > 0 ? 'up to ' : ''}${counted(card.seeds.length, 'seed')}`;
  const time = formatMs(record.longRun?.endMs ?? scenario.durationMs);
  const size = `${counted(card.variants.length, 'variant')} × ${seeds}, ${dataNodes}, ${time} of virtual time`;
  return html`<header class="page">
<p class="eyebrow"><b>${scenario.name}</b> · ${size}</p>
<h1>${scenario.question}</h1>
<p class="answer">${headline}.</p>
${details.length > 0 && html`<ul class="details">${details.map((text) => html`<li>${text}.</li>`)}</ul>`}
${failed.length > 0 ? html`<div class="failures" role="alert"><h2>${failureTitle(card)}</h2><ul>${failed.map(({ sentence, witness }) => html`<li>${sentence}.${witness === '' ? null : html`<br><span class="muted small">${witness}</span>`}</li>`)}</ul></div>` : null}
${lintWarnings(card)}${live === undefined ? null : html`<p class="state">${liveSummary(live).answer}. <a href="#live">Simulated and live figures</a></p>`}
${curves}${leads.map(({ table }) => (table === undefined ? null : studyTable(table)))}
${curves === null && firstScreen(card, answer.best)}
${failed.length === 0 ? html`<p class="allheld"><a href="#checks">${held(card)}</a></p>` : null}
<p class="hypothesis"><b>Expected.</b> ${scenario.hypothesis}</p>
${outcomes(card)}
${scenario.incident ? incident(scenario.incident) : null}
${card.load === null ? null : html`<p><b>Load.</b> ${card.load.replayed}. The results hold ${card.load.holds}.</p>`}
${describeMetastable(card, true).map((text) => html`<p class="state">${text}.</p>`)}
${resemblance === undefined ? null : html`<p class="state">${consequence(resemblance)}. <a href="#resemblance">How long answers take</a></p>`}
${card.parting === null ? null : html`<p class="state">${brief(card.parting)}. <a href="#revisions">Details</a></p>`}
</header>`;
}

/** What was expected, in figures, and whether it came true. */
function outcomes({ expectations }: Scorecard): Html | null {
  if (expectations.outcomes.length === 0) return null;
  return html`<ul class="outcomes">${expectations.outcomes.map(({ expected, trueOn, seeds }) => {
    const cameTrue = trueOn === seeds;
    const howOften =
      seeds === 1
        ? ' on one seed'
        : cameTrue
          ? ` on ${seeds === 2 ? 'both' : `all ${seeds}`} seeds`
          : ` on ${seeds - trueOn} of ${seeds} seeds`;
    return html`<li><b class="${cameTrue ? 'good' : 'bad'}">${cameTrue ? '✓ came true' : '✗ did not come true'}</b>${howOften}: ${expected}</li>`;
  })}</ul>`;
}

/** Without the details in brackets, where they are many: the section of the revisions has them. */
function brief(divergence: string): string {
  return divergence.length > 200 ? divergence.replaceAll(/ \([^()]*\)/g, '') : divergence;
}

/** The published incident behind the scenario, and its source. */
function incident({ story, source, url }: NonNullable<RunRecord['scenario']['incident']>): Html {
  return html`<p class="incident"><b>What happened.</b> ${story} <span class="muted">Source: ${url === undefined ? source : html`<a href="${url}">${source}</a>`}.</span></p>`;
}

function lintWarnings({ warnings }: Scorecard): Html | null {
  if (warnings.length === 0) return null;
  return html`<div class="warnings"><h2>Warnings about this scenario</h2><ul>
${warnings.map(({ path, message }) => html`<li><code>${path}</code>: ${message}.</li>`)}</ul></div>`;
}

function failureTitle(card: Scorecard): string {
  const violated = new Set(card.checks.filter((check) => check.violatedSeeds.length > 0).map((check) => check.id)).size;
  const { unmet } = card.expectations;
  const down = describeMetastable(card, false).length;
  const phrase = (count: number, noun: string, what: string) => (count > 0 ? [`${counted(count, noun)} ${what}`] : []);
  return formatList([
    ...phrase(unmet.length, 'expectation', 'not met'),
    ...phrase(down, 'variant', 'did not recover'),
    ...phrase(card.broken.length, 'variant', 'failed in custom code'),
    ...phrase(violated, 'check', 'violated'),
  ]);
}

/** What was checked and held; silence must not pass for success. */
function held(card: Scorecard): string {
  const shown = new Set(card.checks.filter((check) => check.expectedSeeds.length > 0).map((check) => check.id));
  const checks = new Set(card.checks.filter(({ id, held }) => held > 0 && !shown.has(id)).map((check) => check.id));
  const idle = new Set(card.checks.filter(({ id }) => !checks.has(id) && !shown.has(id)).map((check) => check.id));
  const isPartly = card.checks.some(({ id, unjudgedSeeds }) => checks.has(id) && unjudgedSeeds.length > 0);
  const where = isPartly ? 'in every trial that had something to judge' : 'on every seed';
  const parts = [
    checks.size > 0 ? `${counted(checks.size, 'check')} held ${where}` : 'No check was judged',
    ...(idle.size > 0 ? [`${idle.size} had nothing to judge`] : []),
  ];
  return `${parts.join('; ')}.`;
}
