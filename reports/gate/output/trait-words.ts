import { commandLine } from '../../../sim/installation.ts';
import { countWithNoun, formatNumber } from '../../answer/format.ts';
import { formatTraitValue } from '../../traits/format.ts';
import { ALL_COSTS, type GateReport, isCost, type JudgedTrait } from '../result.ts';

/** Formats a trait's value, such as `83 %`, or returns `fails` if the algorithm failed. */
function formatValueOrFailure(value: number | null, { unit }: JudgedTrait): string {
  return value === null ? 'fails' : formatTraitValue(value, unit);
}

function formatEarlierValue(row: JudgedTrait): string {
  if (row.judgement === 'new') return 'not in the baseline';
  return row.hadNoSample ? 'no sample' : formatValueOrFailure(row.base, row);
}

export function formatValues(row: JudgedTrait): string {
  return `${formatEarlierValue(row)} → ${formatValueOrFailure(row.head, row)}`;
}

/** Describes a trait with its old and its new value. */
export function describeTraitChange(row: JudgedTrait): string {
  const { algorithm, trait, base, head, meaning } = row;
  const factor = isCost(row) && base && head ? `(${formatNumber(head / base, 2)} ×)` : meaning;
  return `${algorithm}: "${trait}": ${formatValues(row)}${head === null || factor === '' ? '' : ` ${factor}`}`;
}

/** Describes a trait's change and an example of it, in one sentence. */
export function describeTrait(row: JudgedTrait): string {
  return [describeTraitChange(row), row.example].filter(Boolean).join('; ');
}

export function traitsWithJudgement({ traits = [] }: Pick<GateReport, 'traits'>, judgement: JudgedTrait['judgement']) {
  return traits.filter((row) => row.judgement === judgement);
}

/**
 * Picks the traits to print and summarises all in sentences. One bug often makes many traits of a group
 * regress, so by default each group shows only its largest change of each judgement.
 */
export function summariseTraits(result: Pick<GateReport, 'traits'>, hasEveryTrait = false) {
  const shown: JudgedTrait[] = [];
  const sentences: string[] = [];
  for (const traits of Map.groupBy(
    result.traits ?? [],
    (row) => `${row.scenario} ${row.variant} ${row.family}`,
  ).values()) {
    const counts: string[] = [];
    for (const judgement of ['regressed', 'noted', 'accepted', 'improved', 'new', 'same'] as const) {
      const rows = traitsWithJudgement({ traits }, judgement);
      const distinct = rows.filter((row) => row.head !== null || row === rows.find(({ head }) => head === null));
      if (judgement !== 'same') shown.push(...(hasEveryTrait ? distinct : firstOfEachGroup(distinct)));
      if (rows.length > 0) counts.push(`${rows.length} ${JUDGEMENT_LABELS[judgement]}`);
    }
    const costs = traits.filter(isCost).length;
    const all =
      countWithNoun(traits.length - costs, 'trait') + (costs > 0 ? ` and ${countWithNoun(costs, 'cost')}` : '');
    sentences.push(`${traits[0]?.algorithm} has ${all}: ${counts.join(', ')}`, ...weighChanges({ traits }));
  }
  return { shown, sentences, advice: adviceOnTraits(result) };
}

/** Rows come with the largest change first. Times form one group, and memory another. */
export function firstOfEachGroup(rows: readonly JudgedTrait[]): JudgedTrait[] {
  return [...Map.groupBy(rows, ({ group, unit }) => group ?? unit).values()].flatMap((group) => group.slice(0, 1));
}

/** Sets what got worse in one algorithm against what got better. */
export function weighChanges(result: Pick<GateReport, 'traits'>): string[] {
  const [gain] = traitsWithJudgement(result, 'improved');
  const [loss] = traitsWithJudgement(result, 'regressed');
  if (gain !== undefined && loss !== undefined)
    return [`"${loss.trait}" got worse, but "${gain.trait}" got better (${formatValues(gain)})`];
  if (!traitsWithJudgement(result, 'noted').some((row) => row.isOutweighed)) return [];
  return ['the change raises the grade of a trait, so slight losses are only notes'];
}

const JUDGEMENT_LABELS = {
  regressed: 'regressed',
  noted: 'worse',
  accepted: 'accepted',
  improved: 'improved',
  new: 'new',
  same: 'the same',
};

/** @param asCode - Marks what the reader is to type. */
export function adviceOnTraits(result: Pick<GateReport, 'traits'>, asCode = (text: string) => text): string[] {
  if (traitsWithJudgement(result, 'noted').some((row) => !row.isOutweighed))
    return ['they fail no gate until the configuration (evenkeel.config.json) has "traits": true'];
  const regressed = traitsWithJudgement(result, 'regressed');
  const command = asCode(`${commandLine('gate', 'gate')} accept --reason "…"`);
  const accepting = `run ${command} and commit the baseline`;
  if (regressed.length === 0)
    return traitsWithJudgement(result, 'new').length === 0 ? [] : [`to have the new traits judged, ${accepting}`];
  const costs = regressed.filter(isCost);
  const excepting = (rows: readonly JudgedTrait[]) => `name it in the configuration: ${asCode(exceptionOf(rows))}`;
  if (costs.length === regressed.length) return [`if a change is intended, ${excepting(costs)}`];
  // A baseline holds no costs.
  if (costs.length > 0) return [`if a change is intended, ${accepting}; for its cost, ${excepting(costs)}`];
  const otherwise = regressed.length > MAX_NAMED ? '' : `, or ${excepting(regressed)}`;
  return [`if a change is intended, ${accepting}${otherwise}`];
}

/** The longest list of exceptions that is advised. */
const MAX_NAMED = 3;

function exceptionOf(rows: readonly JudgedTrait[]): string {
  const names = rows.length > MAX_NAMED ? [ALL_COSTS] : [...new Set(rows.map(({ trait }) => trait))];
  return `"traits": { "except": ["${names.join('", "')}"] }`;
}
