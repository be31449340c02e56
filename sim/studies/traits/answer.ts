import { asProse } from '../../../reports/answer/answer.ts';
import { formatList, formatNumber, formatSome, shorten } from '../../../reports/answer/format.ts';
import { firstThatFits } from '../../../reports/answer/headline.ts';
import { answerOfStudy, type Study } from '../../../reports/answer/study.ts';
import { html } from '../../../reports/page/html.ts';
import { studyTable } from '../../../reports/page/study.ts';
import { formatTraitValue } from '../../../reports/traits/format.ts';
import type { Grade } from '../../../reports/traits/grade.ts';
import { matrixPage } from '../../../reports/traits/matrix.ts';
import { highest, itemAt } from '../../algorithms/traits/trait.ts';
import { groupBy } from '../../collections.ts';
import { type Notice, notice } from '../../notices/notice.ts';
import { SEEDS } from './measure.ts';
import type { MeasuredCost, TraitsFigures } from './result.ts';
import type { Examination, ExaminedAlgorithm, GradedTrait } from './study.ts';

/** Without `--verbose`, the terminal shows at most this many weak traits of each group. */
const MAX_BRIEF_WEAKNESSES = 2;
/** The smallest growth reported as a memory leak: well above the few kB by which two measurements differ. */
const MIN_LEAK_BYTES = 32_000;

function countGrades({ traits }: Pick<ExaminedAlgorithm, 'traits'>, ...grades: Grade[]): number {
  return traits.filter(({ grade }) => grades.includes(grade)).length;
}

/**
 * The traits that an algorithm does not do well, most serious first: traits that every algorithm should have, then
 * those that most other algorithms have.
 */
export function weaknessesOf(own: ExaminedAlgorithm, others: readonly ExaminedAlgorithm[]): GradedTrait[] {
  const weight = ({ name, grade, scale }: GradedTrait) => {
    const better = others.filter(({ traits }) => traits.some((each) => each.name === name && each.grade === 'well'));
    const share = better.length / Math.max(1, others.length);
    return (grade === 'partly' ? 1 : 2) * (share + (scale.isOptional || grade === 'fails' ? 0.01 : 0.5));
  };
  return own.traits.filter(({ grade }) => grade !== 'well').sort((a, b) => weight(b) - weight(a));
}

/** Two costs on the large cluster: the time of the most frequent call, and the memory held. */
function mainCosts({ costs }: ExaminedAlgorithm): readonly [MeasuredCost, MeasuredCost] {
  return [itemAt(costs, costs.length / 2), itemAt(costs, costs.length - 1)];
}

function formatCost({ value, unit }: MeasuredCost): string {
  if (value === null) return 'not measured';
  return unit === 'bytes' && value < 10_000 ? '< 10 kB' : formatTraitValue(value, unit);
}

function formatTrait({ value, scale }: GradedTrait): string {
  return value === null ? 'fails' : formatTraitValue(value, scale.unit);
}

/** The algorithm for which `read` gives the lowest value; undefined if none was measured. */
function algorithmWithLowest(
  algorithms: readonly ExaminedAlgorithm[],
  read: (algorithm: ExaminedAlgorithm) => number | null | undefined,
) {
  const measured = algorithms.filter((each) => typeof read(each) === 'number');
  return measured.length === 0 ? undefined : highest(measured, (each) => -(read(each) ?? 0));
}

export function traitsStudy({ family, algorithms }: Examination, command: string): Study {
  const [own, ...others] = algorithms;
  const notices: Notice[] = [
    ...algorithms
      .filter(({ kind }) => kind === 'program')
      .map(({ name }) => notice('cost-of-program', 'decisive', { name })),
    ...algorithms.flatMap(({ name, isOwn, traits }) => {
      const [first, ...more] = traits.filter(({ grade }) => grade === 'fails');
      if (!isOwn || first === undefined) return [];
      return notice('failed-runs', 'decisive', { name, runs: 1 + more.length, failure: first.example });
    }),
    ...(family === 'balancer' ? algorithms.filter(({ isOwn }) => isOwn).flatMap(leakNotices) : []),
    notice('traits-method', 'detail', { seeds: SEEDS }),
  ];
  const answer = own?.isOwn ? answerForOwnAlgorithm(own, others) : answerForAllAlgorithms(algorithms);
  const question = own?.isOwn
    ? `What does ${own.name} do well and badly?`
    : `What does each ${family} do well and badly?`;
  return { question, notices, command, ...answer };
}

/**
 * Detects a memory leak. The small cluster's run makes more calls and updates, so only a leak lets it use more memory
 * than the large one.
 */
function leakNotices({ name, costs }: ExaminedAlgorithm): Notice[] {
  const [smallBytes, largeBytes] = costs.filter(({ unit }) => unit === 'bytes').map(({ value }) => value);
  if (smallBytes == null || largeBytes == null || smallBytes < 2 * largeBytes + MIN_LEAK_BYTES) return [];
  return [notice('memory-grows', 'decisive', { name, smallBytes, largeBytes })];
}

function answerForOwnAlgorithm(own: ExaminedAlgorithm, others: readonly ExaminedAlgorithm[]) {
  const weaknesses = weaknessesOf(own, others);
  const [weakest] = weaknesses;
  const well = countGrades(own, 'well');
  const counts = `does ${well} of ${own.traits.length} traits well and ${countGrades(own, 'badly', 'fails')} badly`;
  const theirs = others.map((each) => countGrades(each, 'well'));
  const range = [...new Set([Math.min(...theirs), Math.max(...theirs)])].join(' to ');
  const beside =
    theirs.length === 0
      ? ''
      : `; ${theirs.length > 1 ? `${theirs.length} others do` : `${others[0]?.name} does`} ${range} well`;
  const groups = [...groupBy(own.traits, ({ group }) => group)];
  const rowsOf = (isBrief: boolean) => [
    ...groups.flatMap(([title, traits]) => [
      [`${title}: ${countGrades({ traits }, 'well')} of ${traits.length} done well`, '', ''],
      ...(isBrief ? weaknesses.filter(({ group }) => group === title).slice(0, MAX_BRIEF_WEAKNESSES) : traits).map(
        (trait) => traitRow(trait, own.traits.indexOf(trait), others),
      ),
    ]),
    ...(own.kind === 'program' ? [] : [['Cost', '', '']]),
    ...(isBrief ? mainCosts(own) : own.costs)
      .filter(() => own.kind !== 'program')
      .map((cost) => costRow(cost, own.costs.indexOf(cost), others)),
  ];
  return {
    headline: firstThatFits(`${own.name} ${counts}${beside}`, `${own.name} ${counts}`, `It ${counts}`),
    why: [...(weakest ? [`It is weakest at "${weakest.name}": ${weakest.example}`] : []), ...describeCost(own, others)],
    more: others.filter(({ isOwn }) => isOwn).map((each) => `${each.name} does well on ${countGrades(each, 'well')}`),
    table: { head: ['trait (lower is better)', shorten(own.name, 14), 'best of the others'], rows: rowsOf(false) },
    briefRows: rowsOf(true),
  };
}

function traitRow(trait: GradedTrait, at: number, others: readonly ExaminedAlgorithm[]): string[] {
  const leader = algorithmWithLowest(others, ({ traits }) => traits[at]?.value);
  const best = leader && itemAt(leader.traits, at);
  const rival =
    best === undefined
      ? ''
      : best.grade === 'badly'
        ? 'none has it'
        : `${formatTrait(best)}, ${shorten(leader?.name ?? '', 17)}`;
  return [`  ${trait.name}`, trait.value === null ? 'fails' : `${formatTrait(trait)}, ${trait.grade}`, rival];
}

function costRow(cost: MeasuredCost, at: number, others: readonly ExaminedAlgorithm[]): string[] {
  const leader = algorithmWithLowest(others, ({ costs }) => costs[at]?.value);
  return [
    `  ${cost.name}`,
    formatCost(cost),
    leader ? `${formatCost(itemAt(leader.costs, at))}, ${shorten(leader.name, 17)}` : '',
  ];
}

function describeCost(own: ExaminedAlgorithm, others: readonly ExaminedAlgorithm[]): string[] {
  const [time] = mainCosts(own);
  if (time.value === null || time.timed === undefined) return [];
  const fastest = algorithmWithLowest(others, (each) => mainCosts(each)[0].value);
  const least = fastest && mainCosts(fastest)[0].value;
  const ratio = least ? `, ${formatNumber(time.value / least, 2)} × that of ${fastest.name}` : '';
  return [`The time of ${time.timed.call} among ${time.timed.among} is ${formatCost(time)}${ratio}`];
}

function answerForAllAlgorithms(algorithms: readonly ExaminedAlgorithm[]) {
  const ranked = algorithms.toSorted((a, b) => countGrades(b, 'well') - countGrades(a, 'well'));
  const first = itemAt(ranked, 0);
  const most = countGrades(first, 'well');
  const leaders = ranked.filter((each) => countGrades(each, 'well') === most).map(({ name }) => name);
  const counts = `well on the most traits: ${most} of ${first.traits.length}`;
  const lacked = first.traits.filter((_, at) => ranked.every(({ traits }) => traits[at]?.grade !== 'well'));
  const rows = ranked.map((each) => [
    each.name,
    ...[countGrades(each, 'well'), countGrades(each, 'partly'), countGrades(each, 'badly', 'fails')].map(String),
    ...mainCosts(each).map(formatCost),
  ]);
  return {
    headline: firstThatFits(
      `${formatList(leaders)} ${leaders.length > 1 ? 'do' : 'does'} ${counts}`,
      `${leaders.length} of them do ${counts}`,
    ),
    why: [
      'Traits are trade-offs, so choose by those that you need; the page shows each',
      ...(lacked.length === 0
        ? []
        : [
            `None does well at ${formatSome(
              lacked.map(({ name }) => `"${name}"`),
              3,
            )}`,
          ]),
    ],
    table: { head: ['', 'well', 'partly', 'badly', mainCosts(first)[0].name, 'memory'], rows },
  };
}

/** Renders the traits page: the matrix of grades, and below it each cost with its ratio to the lowest. */
export function traitsPage({ algorithms }: Examination, study: Study): Promise<string> {
  const { headline, why, notes, details } = answerOfStudy(study);
  const own = itemAt(algorithms, 0);
  const selected = own.isOwn ? weaknessesOf(own, algorithms.slice(1))[0]?.name : undefined;
  const cellOf = (cost: MeasuredCost, at: number) => {
    const least = Math.min(...algorithms.map(({ costs }) => costs[at]?.value ?? Infinity));
    return cost.unit === 'ms' && cost.value
      ? `${formatCost(cost)} (${formatNumber(cost.value / least, 2)} ×)`
      : formatCost(cost);
  };
  const half = own.costs.length / 2;
  const costTables = [0, half].map((from) =>
    studyTable({
      head: [
        '',
        ...own.costs
          .slice(from, from + half)
          .map(({ name, timed }) => (timed ? `${timed.call}, ${timed.among}` : name)),
      ],
      rows: algorithms.map(({ name, costs }) => [name, ...costs.map(cellOf).slice(from, from + half)]),
    }),
  );
  const above = html`<p class="answer">${headline}</p><p class="lede">${asProse(why)}</p>
${notes.map(({ text }) => html`<p class="warnings">${asProse([text])}</p>`)}`;
  const below = html`<h2>Cost</h2><p class="look">Times are this machine's. Their ratios to the fastest say more.</p>
${costTables}<h2>Method and limits</h2>${details.map(({ text }) => html`<p>${asProse([text])}</p>`)}
<h2>Repeat it</h2><pre class="study">${study.command}</pre>`;
  return matrixPage(study.question, above, [{ rows: algorithms, selected }], below);
}

/** The figures for `--json`, without the pictures. */
export function traitResult({ family, algorithms }: Examination): TraitsFigures {
  const plain = ({ name, group, grade, value, values, scale, example }: GradedTrait) => {
    const { unit, meaning } = scale;
    return { name, group, grade, value, bySeed: values, unit, meaning, example };
  };
  return { family, algorithms: algorithms.map((each) => ({ ...each, traits: each.traits.map(plain) })) };
}
