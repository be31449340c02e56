import { sentencesAsParagraph } from '../../../reports/answer/answer.ts';
import { formatNumber } from '../../../reports/answer/format.ts';
import { answerOfStudy, type StudyReport } from '../../../reports/answer/study.ts';
import { answerLinesHtml } from '../../../reports/page/first-screen/lines.ts';
import { type Html, html } from '../../../reports/page/html.ts';
import { studyTable } from '../../../reports/page/study-table.ts';
import { formatTraitValue } from '../../../reports/traits/format.ts';
import { traitMatrix } from '../../../reports/traits/matrix.ts';
import { type Flaw, flawList, traitsDocument } from '../../../reports/traits/page.ts';
import { itemAt } from '../../base/collections.ts';
import { formatCost } from './answer.ts';
import { SEEDS } from './measure.ts';
import type { MeasuredCost } from './result.ts';
import type { Examination, ExaminedAlgorithm } from './study.ts';
import { bestAt, weaknessesOf } from './weaknesses.ts';

const METHOD =
  `Each value is the mean of ${SEEDS} short runs that drive the algorithm without the store, from its worst initial ` +
  'state. The values show how the algorithm behaves. To see what your clients would notice, run compare.';

/** The answer, the worst traits of the user's algorithm, the matrix of all grades, and the costs. */
export function traitsPage({ algorithms }: Examination, study: StudyReport, index?: string): Promise<string> {
  const { headline, lines, notes, details } = answerOfStudy(study);
  const own = itemAt(algorithms, 0);
  const flaws = own.isOwn ? flawsOf(own, algorithms.slice(1)) : [];
  const body = html`<p class="answer">${headline}</p>${answerLinesHtml(lines)}
${notes.map(({ text }) => html`<p class="warnings">${sentencesAsParagraph([text])}</p>`)}
${flawList(`The worst traits of ${own.name}`, flaws)}${traitMatrix('All traits', algorithms, flaws[0]?.trait.name)}
<section><h2>Cost</h2><p class="look">Times are this machine's. Their ratios to the fastest say more.</p>
${costTables(algorithms)}</section>
<section><h2>Method and limits</h2><p>${METHOD}</p>
${details.map(({ text }) => html`<p>${sentencesAsParagraph([text])}</p>`)}
<h2>Repeat it</h2><pre class="study">${study.command}</pre></section>`;
  return traitsDocument(study.question, body, index);
}

function flawsOf(own: ExaminedAlgorithm, others: readonly ExaminedAlgorithm[]): Flaw[] {
  return weaknessesOf(own, others).map(({ trait, start }) => {
    const best = bestAt(trait, others);
    const comparison =
      best && `Best of the others: ${best.name}, with ${formatTraitValue(best.value, trait.scale.unit)}`;
    return { trait, start, comparison: comparison ?? '' };
  });
}

/** One table for the small cluster and one for the large. Each time has its ratio to the lowest. */
function costTables(algorithms: readonly ExaminedAlgorithm[]): Html[] {
  const cellOf = (cost: MeasuredCost, at: number) => {
    const least = Math.min(...algorithms.map(({ costs }) => costs[at]?.value ?? Infinity));
    return cost.unit === 'ms' && cost.value
      ? `${formatCost(cost)} (${formatNumber(cost.value / least, 2)} ×)`
      : formatCost(cost);
  };
  const titles = itemAt(algorithms, 0).costs.map(({ name, timed }) => (timed ? `${timed.call}, ${timed.among}` : name));
  const half = titles.length / 2;
  return [0, half].map((from) =>
    studyTable({
      head: ['', ...titles.slice(from, from + half)],
      rows: algorithms.map(({ name, costs }) => [name, ...costs.map(cellOf).slice(from, from + half)]),
    }),
  );
}
