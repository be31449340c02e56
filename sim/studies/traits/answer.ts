import { formatList, formatNumber, formatShortList, shorten } from '../../../reports/answer/format.ts';
import { firstFittingHeadline } from '../../../reports/answer/headline.ts';
import { line } from '../../../reports/answer/lines.ts';
import type { StudyReport } from '../../../reports/answer/study.ts';
import { describeTraitValue, exampleOf, formatTraitValue } from '../../../reports/traits/format.ts';
import {
  gradedStarts,
  type MeasuredTrait,
  type TraitVerdict,
  traitVerdictOf,
  worstStart,
} from '../../../reports/traits/grade.ts';
import { highest } from '../../algorithms/traits/trait.ts';
import { itemAt } from '../../base/collections.ts';
import { type Notice, notice } from '../../notices/notice.ts';
import type { MeasuredCost, TraitFigure, TraitsFigures } from './result.ts';
import type { Examination, ExaminedAlgorithm } from './study.ts';
import { bestAt, type GroupSummary, groupsOf, type Weakness, weaknessesOf } from './weaknesses.ts';

/** The smallest growth reported as a memory leak: well above the few kB by which two measurements differ. */
const MIN_LEAK_BYTES = 32_000;

function countTraits({ traits }: ExaminedAlgorithm, ...verdicts: TraitVerdict[]): number {
  return traits.filter((trait) => verdicts.includes(traitVerdictOf(trait))).length;
}

/** Two costs on the large cluster: the time of the most frequent call, and the memory held. */
function mainCosts({ costs }: ExaminedAlgorithm): readonly [MeasuredCost, MeasuredCost] {
  return [itemAt(costs, costs.length / 2), itemAt(costs, costs.length - 1)];
}

export function formatCost({ value, unit }: MeasuredCost): string {
  if (value === null) return 'not measured';
  return unit === 'bytes' && value < 10_000 ? '< 10 kB' : formatTraitValue(value, unit);
}

/** The algorithm for which `read` gives the lowest value; undefined if none was measured. */
function algorithmWithLowest(
  algorithms: readonly ExaminedAlgorithm[],
  read: (algorithm: ExaminedAlgorithm) => number | null | undefined,
) {
  const measured = algorithms.filter((each) => typeof read(each) === 'number');
  return measured.length === 0 ? undefined : highest(measured, (each) => -(read(each) ?? 0));
}

export function traitsStudy({ family, algorithms }: Examination, command: string): StudyReport {
  const [own, ...others] = algorithms;
  const notices: Notice[] = [
    ...algorithms
      .filter(({ kind }) => kind === 'program')
      .map(({ name }) => notice('cost-of-program', 'decisive', { name })),
    ...algorithms.flatMap(({ name, isOwn, traits }) => {
      const [first, ...more] = traits.map(worstStart).filter((start) => start?.grade === 'fails');
      if (!isOwn || first === undefined) return [];
      return notice('failed-runs', 'decisive', { name, runs: 1 + more.length, failure: first.example });
    }),
    ...(family === 'balancer' ? algorithms.filter(({ isOwn }) => isOwn).flatMap(leakNotices) : []),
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
  const groups = groupsOf(own);
  const worstOf = ({ title }: GroupSummary) => weaknesses.find(({ trait }) => trait.group === title)?.trait ?? [];
  const rowsOf = (traitsOf: (group: GroupSummary) => readonly MeasuredTrait[], costs: readonly MeasuredCost[]) => [
    ...groups.flatMap((group) => [
      [`${group.title}: ${describeGroup(group)}`, '', ''],
      ...traitsOf(group).flatMap((trait) => traitRows(trait, others)),
    ]),
    ...(own.kind === 'program'
      ? []
      : [['Cost', '', ''], ...costs.map((cost) => costRow(cost, own.costs.indexOf(cost), others))]),
  ];
  const ignored = listGroups(groups.filter(({ isAttempted }) => !isAttempted));
  const mastered = listGroups(groups.filter(isMastered));
  return {
    headline: weakest ? describeWeakest(own.name, weakest) : describeFlawless(own.name, ignored),
    lines: [
      ...(weakest ? [line('harm', describeExample(weakest))] : []),
      ...(weakest && mastered ? [line('result', `it does well on every trait about ${mastered}`)] : []),
      ...(weakest && ignored ? [line('result', `it ignores ${ignored}`)] : []),
      ...describeCost(own, others).map((text) => line('price', text)),
    ],
    more: others.filter(({ isOwn }) => isOwn).map((each) => `${each.name} does well on ${countTraits(each, 'well')}`),
    table: {
      head: ['trait (lower is better)', shorten(own.name, 14), 'best of the others'],
      rows: rowsOf(({ traits }) => traits, own.costs),
    },
    briefRows: rowsOf((group) => [worstOf(group)].flat(), mainCosts(own)),
  };
}

function isMastered({ isAttempted, traits, well }: GroupSummary): boolean {
  return isAttempted && well === traits.length;
}

function listGroups(groups: readonly GroupSummary[]): string {
  return groups.length === 0 ? '' : formatList(groups.map(({ title }) => title.toLowerCase()));
}

function describeGroup({ isAttempted, applying, well }: GroupSummary): string {
  if (!isAttempted) return 'not attempted';
  return applying === 0 ? 'does not apply' : `${well} of ${applying} done well`;
}

function describeWeakest(name: string, { trait, start: { value } }: Weakness): string {
  const flaw = `${value === null ? 'fails' : 'is weakest at'} "${trait.name}"`;
  const cost = value === null ? '' : `: ${describeTraitValue(value, trait.scale)}`;
  return firstFittingHeadline(`${name} ${flaw}${cost}`, `It ${flaw}${cost}`, `${name} ${flaw}`, `It ${flaw}`);
}

function describeFlawless(name: string, ignored: string): string {
  const verdict = ignored === '' ? 'does well on every trait' : `ignores ${ignored}, and shows no other flaw`;
  return firstFittingHeadline(`${name} ${verdict}`, `It ${verdict}`);
}

function describeExample({ trait, start }: Weakness): string {
  return `${start.value === null ? 'its run ended so' : 'on a typical seed'}: ${exampleOf(trait, start)}`;
}

/** The trait with its verdict, and below it the value with what it measures. */
function traitRows(trait: MeasuredTrait, others: readonly ExaminedAlgorithm[]): string[][] {
  const value = worstStart(trait)?.value ?? null;
  const best = bestAt(trait, others);
  const leader = best?.grade === 'badly' ? undefined : best;
  const title = [`  ${trait.name}`, traitVerdictOf(trait), shorten(leader?.name ?? (best ? 'none has it' : ''), 25)];
  if (value === null) return [title];
  const theirs = leader ? formatTraitValue(leader.value, trait.scale.unit) : '';
  return [title, [`    ${describeTraitValue(value, trait.scale)}`, '', theirs]];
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
  return [`the time of ${time.timed.call} among ${time.timed.among} is ${formatCost(time)}${ratio}`];
}

function answerForAllAlgorithms(algorithms: readonly ExaminedAlgorithm[]) {
  const ranked = algorithms.toSorted((a, b) => countTraits(b, 'well') - countTraits(a, 'well'));
  const first = itemAt(ranked, 0);
  const most = countTraits(first, 'well');
  const leaders = ranked.filter((each) => countTraits(each, 'well') === most).map(({ name }) => name);
  const counts = `well on the most traits: ${most} of ${first.traits.length}`;
  const lacked = first.traits.filter(
    (trait, at) =>
      traitVerdictOf(trait) !== 'does not apply' &&
      ranked.every(({ traits }) => traitVerdictOf(itemAt(traits, at)) !== 'well'),
  );
  const names = lacked.map(({ name }) => `"${name}"`);
  const rows = ranked.map((each) => [
    each.name,
    ...[countTraits(each, 'well'), countTraits(each, 'partly'), countTraits(each, 'badly', 'fails')].map(String),
    String(countTraits(each, 'not attempted')),
    ...mainCosts(each).map(formatCost),
  ]);
  return {
    headline: firstFittingHeadline(
      `${formatList(leaders)} ${leaders.length > 1 ? 'do' : 'does'} ${counts}`,
      `${leaders.length} of them do ${counts}`,
    ),
    lines: [
      line('doubt', 'traits are trade-offs, so choose by those that you need; the page shows each'),
      ...(names.length === 0 ? [] : [line('result', `no algorithm does well at ${formatShortList(names, 3)}`)]),
    ],
    table: {
      head: ['', 'well', 'partly', 'badly', 'not attempted', `time of ${mainCosts(first)[0].timed?.call}`, 'memory'],
      rows,
    },
  };
}

/** The figures for `--json`, without the pictures. */
export function traitResult({ family, algorithms }: Examination): TraitsFigures {
  return { family, algorithms: algorithms.map((each) => ({ ...each, traits: each.traits.flatMap(traitFigures) })) };
}

function traitFigures(trait: MeasuredTrait): TraitFigure[] {
  const worst = worstStart(trait);
  if (worst === undefined) return [];
  const { name, group, scale } = trait;
  const { grade, value, values: bySeed } = worst;
  const byStart = Object.fromEntries(gradedStarts(trait).map((start) => [start.name, start.value]));
  const { unit, meaning } = scale;
  return [{ name, group, grade, value, bySeed, unit, meaning, example: exampleOf(trait, worst), byStart }];
}
