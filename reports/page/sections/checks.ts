import { formatNumber, shorten } from '../../answer/format.ts';
import type { Scorecard } from '../../compare/statistics/scorecard.ts';
import { type Html, html } from '../html.ts';
import { numericColumnHeadings, rowHeading, scrollingTable, tableCell, tableRow, textColumnHeadings } from './table.ts';

/** The tables of checks. Violated checks are shown, and the other checks are folded away. */
export function checksSection(scorecard: Scorecard): Html | null {
  if (scorecard.checks.length === 0) return null;
  const outcomes = [...Map.groupBy(scorecard.checks, ({ id }) => id).values()];
  const broken = (each: Scorecard['checks']): boolean =>
    each.some(({ violatedSeeds, expectedSeeds }) => violatedSeeds.length + expectedSeeds.length > 0);
  const rest = outcomes.filter((each) => !broken(each));
  const held = rest.filter((each) => each.some((check) => check.held > 0)).length;
  const summary = [held > 0 ? `${held} held` : '', rest.length > held ? `${rest.length - held} did not apply` : '']
    .filter(Boolean)
    .join(', ');
  return html`<h3 id="checks">Checks</h3>
${outcomes.some(broken) ? checkTable('Violated checks', outcomes.filter(broken)) : null}
${rest.length > 0 ? html`<details><summary>${summary}</summary>${checkTable('Checks', rest)}</details>` : null}`;
}

function checkTable(name: string, checked: readonly Scorecard['checks'][]): Html {
  const head = [textColumnHeadings('Check', 'Statement', 'Verdict'), numericColumnHeadings('Evaluated')];
  return scrollingTable(name, head, checked.map(checkRow));
}

/** The row of one check, with its outcomes summed over all variants. */
function checkRow(outcomes: Scorecard['checks']): Html {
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
  const violation = shown && [
    html`<br><span class="bad">${shorten(shown.variant)}: ${shorten(shown.detail, 200)}</span>`,
    html`<br><span class="muted">${shown.witness}</span>`,
  ];
  const evaluated = sum((check) => check.evaluated);
  return tableRow(
    rowHeading(shorten(first?.id ?? '', 40), 'text'),
    tableCell([first?.statement, violation], 'long'),
    tableCell(words, `text ${violated > 0 ? 'bad' : held > 0 ? 'good' : 'muted'}`),
    tableCell(`${formatNumber(evaluated, 9)}×`),
  );
}
