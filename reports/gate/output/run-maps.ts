import type { Comparison, RunRecord } from '../../../sim/record/schema.ts';
import { labelInSentence } from '../../answer/format.ts';
import { pageData } from '../../charts/data/page-data.ts';
import { buildScorecard } from '../../compare/statistics/scorecard.ts';
import { indexTrials } from '../../compare/statistics/trials.ts';
import { SIDE_BY_SIDE_COLOUR_INDEXES } from '../../page/colours.ts';
import { staticRunMapFigure } from '../../page/figures/figure.ts';
import { type Html, html } from '../../page/html.ts';
import { withUserNodeNames } from '../../run/node-names.ts';
import { viewOf } from '../../run/view.ts';
import type { WorstTrial } from '../worst-first.ts';

/** This run's trials, and those of the other revision. A stored baseline has records only if its commit was played. */
export interface Runs {
  readonly comparison: Comparison;
  readonly before: readonly RunRecord[];
  readonly now: readonly RunRecord[];
}

function isOf({ variant, seed }: WorstTrial, record: RunRecord): boolean {
  return record.variant.name === variant && record.seed === seed;
}

/** The charts' data for one trial, with its two sides as the variants `before` and `now`. */
function sidesOfTrial(worst: WorstTrial, { comparison, before, now }: Runs) {
  const { seed, figure } = worst;
  // A long run and an ordinary one have no axis in common.
  const clock = now.some((record) => isOf(worst, record) && viewOf(record).clock === 'run') ? 'run' : 'trial';
  const records = Object.entries({ before, now }).flatMap(([name, side]) =>
    side
      .filter((record) => isOf(worst, record) && viewOf(record).clock === clock)
      .map((record) => ({
        ...withUserNodeNames(record),
        // The scenario may have had another name.
        scenario: { ...record.scenario, name: comparison.scenario },
        variant: { ...record.variant, name },
      })),
  );
  const variants = records.map((record) => record.variant.name);
  const pair = { ...comparison, variants, baseline: 'before', seeds: [seed], own: [], sweep: undefined };
  return pageData(indexTrials(pair, records), buildScorecard(pair, records), {
    seed,
    figure: figure?.figure ?? '',
    rival: variants.length > 1 ? 1 : -1,
    colours: SIDE_BY_SIDE_COLOUR_INDEXES.slice(-variants.length),
  });
}

/** The run map of the worst trial, before and after the change, with the command that replays it. */
export async function runMapsOfWorstTrial(worst: WorstTrial, runs: Runs): Promise<Html> {
  const { variant, seed, figure } = worst;
  const page = sidesOfTrial(worst, runs);
  const why = figure ? `where ${labelInSentence(figure.label)} changed most` : 'where a check was violated';
  const hint = html`<p class="key">The run before the change is not stored. The gate plays and shows it
if a git commit holds the baselines with their code.</p>`;
  const figureHtml = await staticRunMapFigure(`${variant} on seed ${seed}, ${why}`, page);
  const { command } = runs.now.find((record) => isOf(worst, record)) ?? {};
  const replay = command && html`<p>To play this seed again:</p><pre class="study">${command}</pre>`;
  return html`${figureHtml}${page.variants.length === 1 && hint}${replay}`;
}
