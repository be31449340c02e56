import type { RunRecord } from '../../../sim/record/schema.ts';
import { allWithNoun } from '../../answer/format.ts';
import type { Scorecard } from '../../compare/statistics/scorecard.ts';
import { type Html, html } from '../html.ts';

/** The section with the scenario's hypothesis, and whether its expectations came true. */
export function expectationSection({ scenario }: RunRecord, scorecard: Scorecard): Html | null {
  const { hypothesis, incident: story } = scenario;
  if (hypothesis === '' && story === undefined && scorecard.expectations.outcomes.length === 0) return null;
  return html`<h2>What was expected?</h2>${hypothesis !== '' && html`<p class="hypothesis">${hypothesis}</p>`}
${outcomeList(scorecard)}${scenario.incident && incidentParagraph(scenario.incident)}`;
}

/** Lists each expectation of the scenario, and on how many seeds it came true. */
function outcomeList({ expectations }: Scorecard): Html | null {
  if (expectations.outcomes.length === 0) return null;
  return html`<ul class="outcomes">${expectations.outcomes.map(({ expected, trueOn, seeds }) => {
    const cameTrue = trueOn === seeds;
    const howOften =
      seeds === 1
        ? ' on one seed'
        : cameTrue
          ? ` on ${allWithNoun(seeds, 'seed')}`
          : ` on ${seeds - trueOn} of ${seeds} seeds`;
    const [kind, outcome] = cameTrue ? ['good', '✓ came true'] : ['bad', '✗ did not come true'];
    return html`<li><b class="${kind}">${outcome}</b>${howOften}: ${expected}</li>`;
  })}</ul>`;
}

/** The published incident behind the scenario, and its source. */
function incidentParagraph({ story, source, url }: NonNullable<RunRecord['scenario']['incident']>): Html {
  return html`<p class="incident"><b>What happened.</b> ${story}
<span class="muted">Source: ${url === undefined ? source : html`<a href="${url}">${source}</a>`}.</span></p>`;
}
