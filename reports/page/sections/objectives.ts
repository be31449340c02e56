import { formatObjectiveLimits, formatValue, NO_SAMPLE, shorten } from '../../answer/format.ts';
import { describeUnjudgedSeeds, formatMeanWithSeedCount, formatWorstSloValue } from '../../compare/answer.ts';
import { countJudgedSeeds, isMetOnEverySeed, type SloOutcome, sloKey } from '../../compare/statistics/failures.ts';
import {
  cellOf,
  isBest,
  type Scorecard,
  type ScorecardCell,
  type ScorecardRow,
} from '../../compare/statistics/scorecard.ts';
import { cellsByRank } from '../first-screen/ranking.ts';
import { type Html, html } from '../html.ts';

/** The maximum number of figure columns. A wider table cannot be read at a glance. */
const MAX_OTHER_FIGURES = 3;

/**
 * The table of which variant met which objective, in the order of the ranking. Without objectives, it shows the other
 * headline figures.
 */
export function objectivesTable(scorecard: Scorecard, figure: string | null): Html | null {
  const row = scorecard.rows.find((each) => each.figure === figure);
  if (row === undefined) return null;
  return (scorecard.slos.length > 0 ? objectiveOutcomesTable : otherFiguresTable)(
    row,
    cellsByRank(row, scorecard),
    scorecard,
  );
}

/** A table of variants by objectives. Each cell says met or missed, with the value of the worst seed. */
function objectiveOutcomesTable(shown: ScorecardRow, order: readonly ScorecardCell[], scorecard: Scorecard): Html {
  const columns = scorecard.slos.filter(
    (slo, i) => scorecard.slos.findIndex((other) => sloKey(other) === sloKey(slo)) === i,
  );
  // The objective on the ranked figure comes first.
  columns.sort((a, b) => Number(b.figure === shown.figure) - Number(a.figure === shown.figure));
  const shareMissed = (slo: SloOutcome): string => `${slo.failedSeeds.length}/${countJudgedSeeds(slo)}`;
  const partly = scorecard.slos.filter(({ failedSeeds }) => failedSeeds.length > 0).map(shareMissed)[0];
  const outcome = (column: SloOutcome, variant: string): Html => {
    const found = scorecard.slos.find((slo) => slo.variant === variant && sloKey(slo) === sloKey(column));
    if (found === undefined) return html`<td class="muted">${NO_SAMPLE}</td>`;
    const judged = countJudgedSeeds(found);
    if (judged === 0) return html`<td class="muted" title="${found.whyUnjudged ?? ''}">not judged</td>`;
    const missed = found.failedSeeds.length;
    const isPartly = missed > 0 && judged > 1;
    const open = found.unjudgedSeeds.length > 0 ? describeUnjudgedSeeds(found) : '';
    const tone = missed > 0 ? 'bad' : isMetOnEverySeed(found) ? 'good' : '';
    const met = found.metAfterMovesSeeds > 0 ? 'met after the moves' : 'met';
    const text =
      missed > 0
        ? `missed ${formatWorstSloValue(found)}`
        : `${met} ${formatValue(found.worst, found.unit, found.atLeast)}`;
    const share = isPartly && html` <small>${shareMissed(found)}</small>`;
    return html`<td class="${tone}">${text}${share}${open && html`<br><small>${open}</small>`}</td>`;
  };
  const heads = columns.map((slo) => columnHeading(slo.label, formatObjectiveLimits(slo.max, slo.min, slo.unit)));
  const legend = partly && `; ${partly}: missed on ${partly.replace('/', ' of ')} seeds`;
  return html`<div class="scroll" tabindex="0" role="region" aria-label="Objectives">
${variantTable('Objective', heads, order, (variant) => columns.map((column) => outcome(column, variant)))}
${scorecard.seeds.length > 1 && html`<p class="key">Figures of the worst seed${legend}.</p>`}</div>`;
}

/** The other figures that answer the question; shown if the scenario has no objective. */
function otherFiguresTable(shown: ScorecardRow, order: readonly ScorecardCell[], scorecard: Scorecard): Html | null {
  const columns = scorecard.rows
    .filter((row) => row.headline !== null && row.figure !== shown.figure)
    .slice(0, MAX_OTHER_FIGURES);
  if (columns.length === 0) return null;
  const value = (row: ScorecardRow, variant: string) =>
    html`<td>${formatMeanWithSeedCount(cellOf(row, variant), row)}${isBest(row, variant, scorecard) ? ' ★' : ''}</td>`;
  const heads = columns.map(({ label, better }) =>
    columnHeading(label, better === 'neither' ? '' : `${better} is better`),
  );
  return html`<div class="scroll" tabindex="0" role="region" aria-label="Other figures">
${variantTable('Also asked', heads, order, (variant) => columns.map((row) => value(row, variant)))}</div>`;
}

function columnHeading(label: string, hint: string): Html {
  return html`<th>${shorten(label, 60)}<small>${hint}</small></th>`;
}

function variantTable(
  title: string,
  heads: Html[],
  order: readonly ScorecardCell[],
  cellsOf: (variant: string) => Html[],
) {
  const rows = order.map(
    ({ variant }) => html`<tr><th class="text" scope="row">${shorten(variant, 28)}</th>${cellsOf(variant)}</tr>`,
  );
  return html`<table class="objectives"><thead><tr><th class="text">${title}</th>${heads}</tr></thead><tbody>
${rows}</tbody></table>`;
}
