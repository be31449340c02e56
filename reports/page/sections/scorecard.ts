import { groupBy } from '../../../sim/collections.ts';
import { counted, formatList, formatNumber, formatValue, inSentence, shorten } from '../../answer/format.ts';
import { formatDifference, formatMean } from '../../compare/decision/cell-text.ts';
import { findDecidingRow } from '../../compare/decision/deciding-figure.ts';
import { withColumns } from '../../compare/decision/standings.ts';
import { describeVerdict } from '../../compare/decision/verdict.ts';
import { describeUndecided } from '../../compare/race.ts';
import { describeStates } from '../../compare/statistics/run-states.ts';
import {
  differsFromBaseline,
  isBest,
  type Scorecard,
  type ScorecardCell,
  type ScorecardRow,
} from '../../compare/statistics/scorecard.ts';
import { type Html, html } from '../html.ts';

/** The number of figures that are shown unfolded; those that answer the question come first. */
const OPEN_FIGURES = 5;

/** The scorecard section. Its verdict covers all variants, while its tables show only the variants in `columns`. */
export function scorecardSection(
  whole: Scorecard,
  answer: string,
  columns: readonly string[],
  chart: Html | null,
): Html {
  const card = withColumns(whole, columns);
  const answering = findDecidingRow(whole)?.figure;
  const informative = whole.rows.filter(isInformative).map(({ figure }) => figure);
  const rows = card.rows
    .filter(({ figure }) => informative.includes(figure))
    .sort((a, b) => Number(b.figure === answering) - Number(a.figure === answering));
  const folded = rows.slice(OPEN_FIGURES);
  return html`<h2>Scorecard</h2><p class="look">${answer}.</p>
${card.variants.length === 1 ? null : html`<ul class="verdict" aria-label="Verdict">${[...describeVerdict(whole), ...describeUndecided(whole)].map((text) => html`<li>${text}.</li>`)}</ul>`}
${figureTable('Scorecard', html`${stateRow(card)}${rows.slice(0, OPEN_FIGURES).map((row) => figureRow(row, card))}`, card)}
${
  folded.length === 0
    ? omittedFiguresNote(whole)
    : html`<details><summary>${folded.length} more figures</summary>${figureTable('More figures', html`${folded.map((row) => figureRow(row, card))}`, card)}${omittedFiguresNote(whole)}</details>`
}
<details><summary>How to read it</summary><p class="look">${explainScorecard(card)}</p></details>
${chart}
${checksSection(card)}`;
}

function figureTable(label: string, rows: Html, { variants, baseline }: Scorecard): Html {
  return html`<div class="scroll sticky" tabindex="0" role="region" aria-label="${label}">
<table class="scorecard stacks"><thead><tr><th class="text">Figure</th>
${variants.map((name) => html`<th title="${shorten(name, 200)}">${shorten(name, 28)}${variants.length > 1 && name === baseline ? html`<br><span class="muted">baseline</span>` : null}</th>`)}
</tr></thead><tbody>${rows}</tbody></table></div>`;
}

function explainScorecard(card: Scorecard): string {
  const n = card.seeds.length;
  if (card.variants.length === 1)
    return n > 1 ? `Mean over ${n} seeds; below it the range.` : 'One variant, one seed: values without an interval.';
  if (n === 1)
    return 'One seed: differences to the baseline have no interval, so none is marked and nothing is said to be best.';
  return `Mean over ${card.dropped.length > 0 ? 'up to ' : ''}${n} seeds; below it the difference to ${shorten(card.baseline)} with its 95 % interval (Student’s t on the pairs of a seed), and on how many seeds it was better or worse. Significant differences are coloured. A grey one may be chance even if its interval excludes 0, given the number of comparisons. A star marks a variant that did its job and beats every other.`;
}

/**
 * Whether a figure gets a table row. Figures that are equal for all variants, or have no sample, are summarised in a
 * sentence.
 */
function isInformative(row: ScorecardRow): boolean {
  const means = row.cells.map((cell) => cell.mean);
  if (means.every((mean) => mean === null)) return false;
  return means.length === 1 || row.headline !== null || new Set(means).size > 1 || row.cells.some(differsFromBaseline);
}

function omittedFiguresNote(card: Scorecard): Html | null {
  const rest = card.rows.filter((row) => !isInformative(row));
  const empty = rest
    .filter((row) => row.cells.every((cell) => cell.mean === null))
    .map(({ label, cells }) => `${inSentence(label)}${cells[0]?.why ? ` (${cells[0].why})` : ''}`);
  const same = rest
    .filter((row) => row.cells.some((cell) => cell.mean !== null))
    .map((row) => `${inSentence(row.label)} ${formatMean(row.cells[0], row.unit)}`);
  if (rest.length === 0) return null;
  return html`<p class="look">${same.length > 0 ? `The same under every variant: ${formatList(same)}. ` : ''}${empty.length > 0 ? `No sample in any run: ${formatList(empty)}.` : ''}</p>`;
}

function stateRow({ states }: Scorecard): Html | null {
  if (states.length === 0) return null;
  return html`<tr><th class="text" scope="row" title="runState">Run state after the faults<small>“metastable” means no recovery</small></th>${states.map(
    (outcome) =>
      html`<td data-of="${shorten(outcome.variant, 28)}"><span class="value">${describeStates(outcome)}</span></td>`,
  )}</tr>`;
}

function figureRow(row: ScorecardRow, card: Scorecard): Html {
  const direction = row.better === 'neither' ? null : html`<small>${row.better} is better</small>`;
  return html`<tr><th class="text" scope="row" title="${shorten(row.figure, 200)}">${shorten(row.label, 60)}${direction}</th>${row.cells.map((cell) => figureCell(cell, row, card))}</tr>`;
}

function figureCell(cell: ScorecardCell, row: ScorecardRow, card: Scorecard): Html {
  const classes = [
    isBest(row, cell.variant, card) ? 'best' : '',
    cell.judgement === 'better' || cell.judgement === 'worse' ? cell.judgement : '',
  ]
    .filter(Boolean)
    .join(' ');
  const partial =
    cell.samples > 0 && cell.samples < card.seeds.length
      ? html`<span class="delta">${cell.samples < cell.trials ? `a sample on ${cell.samples} of ${cell.trials} seeds` : `ran ${counted(cell.trials, 'seed')}`}</span>`
      : null;
  const why =
    cell.why && (cell.mean === null || row.headline !== null) ? html`<span class="delta why">${cell.why}</span>` : null;
  const difference = formatDifference(cell, row);
  const range =
    card.variants.length === 1 && cell.samples > 1
      ? html`<span class="delta">${formatValue(cell.least, row.unit)} to ${formatValue(cell.most, row.unit)}</span>`
      : null;
  return html`<td class="${classes}" data-of="${shorten(cell.variant, 28)}"><span class="value">${formatMean(cell, row.unit)}${isBest(row, cell.variant, card) ? ' ★' : ''}</span>${
    difference === '' ? null : html`<span class="delta">${difference}</span>${seedTally(cell, row)}`
  }${range}${partial}${why}</td>`;
}

function seedTally(cell: ScorecardCell, row: ScorecardRow): Html | null {
  const { difference } = cell;
  if (!difference || row.better === 'neither' || difference.pairs < 2 || difference.equal === difference.pairs)
    return null;
  const count = cell.losses > cell.wins ? `worse on ${cell.losses}` : `better on ${cell.wins}`;
  return html`<span class="delta tally">${count} of ${difference.pairs} seeds</span>`;
}

/** The tables of checks. Violated checks are shown, and the other checks are folded away. */
function checksSection(card: Scorecard): Html | null {
  if (card.checks.length === 0) return null;
  const outcomes = [...groupBy(card.checks, ({ id }) => id).values()];
  const broken = (each: Scorecard['checks']): boolean =>
    each.some(({ violatedSeeds, expectedSeeds }) => violatedSeeds.length + expectedSeeds.length > 0);
  const rest = outcomes.filter((each) => !broken(each));
  const held = rest.filter((each) => each.some((check) => check.held > 0)).length;
  const summary = [held > 0 ? `${held} held` : '', rest.length > held ? `${rest.length - held} did not apply` : '']
    .filter(Boolean)
    .join(', ');
  return html`<h3 id="checks">Checks</h3>${outcomes.some(broken) ? checkTable('Violated checks', outcomes.filter(broken)) : null}
${rest.length > 0 ? html`<details><summary>${summary}</summary>${checkTable('Checks', rest)}</details>` : null}`;
}

function checkTable(name: string, checked: readonly Scorecard['checks'][]): Html {
  return html`<div class="scroll" tabindex="0" role="region" aria-label="${name}"><table><thead><tr><th class="text">Check</th><th class="text">Statement</th><th class="text">Verdict</th><th>Evaluated</th></tr></thead><tbody>
${checked.map((outcomes) => {
  const sum = (count: (check: Scorecard['checks'][number]) => number): number =>
    outcomes.reduce((total, check) => total + count(check), 0);
  const violated = sum((check) => check.violatedSeeds.length);
  const held = sum((check) => check.held);
  const expected = sum((check) => check.expectedSeeds.length);
  const unjudged = sum((check) => check.unjudgedSeeds.length);
  const words = [
    violated > 0 ? `violated in ${violated} trials` : '',
    expected > 0 ? `violated in ${expected}, as expected` : '',
    held > 0 ? `held in ${held}` : '',
    unjudged > 0 ? `not judged in ${unjudged}` : '',
  ]
    .filter(Boolean)
    .join(', ');
  const [first] = outcomes;
  const shown = outcomes.find((check) => check.witness !== '');
  return html`<tr><th class="text" scope="row">${shorten(first?.id ?? '', 40)}</th><td class="long">${first?.statement ?? ''}${shown === undefined ? null : html`<br><span class="bad">${shorten(shown.variant)}: ${shorten(shown.detail, 200)}</span><br><span class="muted">${shown.witness}</span>`}</td><td class="text ${violated > 0 ? 'bad' : held > 0 ? 'good' : 'muted'}">${words}</td><td>${formatNumber(
    sum((check) => check.evaluated),
    9,
  )}×</td></tr>`;
})}</tbody></table></div>`;
}
