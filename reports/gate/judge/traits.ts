import { meanOf } from '../../../sim/base/collections.ts';
import { ln, log1p } from '../../../sim/base/math.ts';
import { studentPValue } from '../../statistics/student.ts';
import {
  GRADES,
  gradeOf,
  type MeasuredStart,
  type MeasuredTrait,
  type TraitScale,
  type TraitValues,
} from '../../traits/grade.ts';
import type { JudgedTrait } from '../result.ts';

/**
 * The one-sided significance level for a change of exactly the allowance. An unchanged algorithm fails far less often.
 */
const SIGNIFICANCE_LEVEL = 0.001;

/** A fix often has to do work that its bug left out. A call may take up to this long for it. */
const MAX_OUTWEIGHED_CALL_MS = 1;

/** An algorithm's values by trait and start, as a baseline stores them. */
export type StoredValues = Readonly<Record<string, TraitValues>>;

/** A judged trait or cost, without the place where the algorithm is used. */
export type TraitChange = Omit<JudgedTrait, 'scenario' | 'variant' | 'family' | 'algorithm'>;

type Judgement = 'same' | 'improved' | 'regressed';

interface StartChange {
  readonly start: MeasuredStart;
  /** Undefined if the trait or the start was added after the earlier values were stored. */
  readonly before: TraitValues | undefined;
  readonly judgement: Judgement | 'new';
  /** How far the mean has moved, as a part of the value that counts as bad. */
  readonly size: number;
  readonly raisesGrade: boolean;
  /** Whether the trait is still done well, or no worse than the earlier version did from another start. */
  readonly isTolerable: boolean;
}

export function storageKey(trait: MeasuredTrait, start: MeasuredStart): string {
  return `${trait.name}, ${start.name}`;
}

export function storedValuesOf(traits: readonly MeasuredTrait[]): StoredValues {
  return Object.fromEntries(
    traits.flatMap((trait) => trait.starts.map((each) => [storageKey(trait, each), each.values])),
  );
}

/**
 * Judges each trait from each start, the largest change first, and then lists the costs.
 *
 * A bug can score better than its fix: a rebalancer that moves too little finishes early. So if the change raises the
 * grade of a trait, it outweighs a worse trait that is still done well, and a slower call that is still short. It also
 * outweighs a start that has only become like another: a bug at that start had hidden a weakness that is not new.
 */
export function judgeTraits(
  before: StoredValues,
  now: readonly MeasuredTrait[],
  costs: readonly TraitChange[] = [],
): TraitChange[] {
  const traits = now.map((trait) => ({ trait, changes: startChanges(before, trait) }));
  const raisesGrade = traits.some(({ changes }) => changes.some((change) => change.raisesGrade));
  const outweigh = (row: TraitChange, isSlight: boolean): TraitChange =>
    raisesGrade && isSlight && row.judgement === 'regressed' ? { ...row, judgement: 'noted', isOutweighed: true } : row;
  const rows = traits.flatMap(({ trait, changes }) => {
    const [main] = changes.toSorted((a, b) => urgencyOf(b) - urgencyOf(a) || b.size - a.size);
    return main === undefined ? [] : { size: main.size, row: outweigh(rowOf(trait, main, changes), main.isTolerable) };
  });
  return [
    ...rows.sort((a, b) => b.size - a.size).map(({ row }) => row),
    ...costs.map((row) => outweigh(row, row.unit === 'ms' && row.head !== null && row.head < MAX_OUTWEIGHED_CALL_MS)),
  ];
}

/** A trait is reported by its most urgent start. */
function urgencyOf({ judgement, isTolerable }: StartChange): number {
  if (judgement === 'regressed') return isTolerable ? 2 : 3;
  if (judgement === 'new') return -1;
  return judgement === 'improved' ? 1 : 0;
}

/** Leaves out the starts that give no sample now. */
function startChanges(stored: StoredValues, trait: MeasuredTrait): StartChange[] {
  const { scale } = trait;
  const earlierValues = trait.starts.map((start) => stored[storageKey(trait, start)]);
  return trait.starts.flatMap((start, at): StartChange | [] => {
    const before = earlierValues[at];
    const grade = gradeOf(scale, start.values);
    if (grade === undefined) return [];
    if (before === undefined)
      return { start, before, judgement: 'new', size: 0, raisesGrade: false, isTolerable: true };
    const earlier = gradeOf(scale, before);
    const judgement = judgeValues(before, start.values, scale);
    const distance = Math.abs((meanOf(start.values ?? []) ?? 0) - (meanOf(before ?? []) ?? 0));
    return {
      start,
      before,
      judgement,
      size: before === null || start.values === null ? Number.MAX_VALUE : distance / scale.poor,
      // A mean may cross a limit by chance, so the gain has to be significant too.
      raisesGrade: judgement === 'improved' && earlier !== undefined && GRADES.indexOf(grade) < GRADES.indexOf(earlier),
      isTolerable: grade === 'well' || earlierValues.some((values) => isNoWorse(start.values, values, scale)),
    };
  });
}

function isNoWorse(values: TraitValues, others: TraitValues | undefined, { unit, allowance }: TraitScale): boolean {
  const mean = meanOf(values ?? []);
  const limit = meanOf(others ?? []);
  return mean !== null && limit !== null && mean <= limit + allowance * (unit === 'ratio' ? limit : 1);
}

function rowOf(trait: MeasuredTrait, main: StartChange, all: readonly StartChange[]): TraitChange {
  const { start, before, judgement } = main;
  const isGeneral = all.every((change) => change.judgement === judgement);
  return {
    trait: trait.name,
    group: trait.group,
    start: start.name,
    unit: trait.scale.unit,
    meaning: trait.scale.meaning,
    judgement,
    base: meanOf(before ?? []),
    head: meanOf(start.values ?? []),
    ...(before?.length === 0 && { hadNoSample: true }),
    example: isGeneral ? start.example : `${start.name}, ${start.example}`,
  };
}

/**
 * Compares the values of one start with those of an earlier version. An optional trait that the earlier version did
 * not show cannot regress. Where that version gave no sample, the new one only has to do well.
 */
export function judgeValues(before: TraitValues, values: TraitValues, scale: TraitScale): Judgement {
  if (before === null) return values === null ? 'same' : 'improved';
  if (values === null) return 'regressed';
  const has = (side: readonly number[]) => !scale.isOptional || (side.length > 0 && gradeOf(scale, side) !== 'badly');
  const limit = before.length > 0 ? before : values.map(() => scale.good);
  if (has(before) && isSignificantlyWorse(values, limit, scale)) return 'regressed';
  return has(values) && isSignificantlyWorse(before, values, scale) ? 'improved' : 'same';
}

/**
 * Whether `worse` exceeds `better` by significantly more than the allowance. Either a paired or a two-sample t-test
 * suffices, because seeds pair up only while both versions use the same random draws and hashes.
 */
function isSignificantlyWorse(worse: readonly number[], better: readonly number[], { unit, allowance }: TraitScale) {
  if (worse.length < 2 || better.length < 2) return false;
  const [high = [], low = []] = [worse, better].map((values) => (unit === 'ratio' ? values.map(ln) : values));
  const excess = (meanOf(high) ?? 0) - (meanOf(low) ?? 0) - (unit === 'ratio' ? log1p(allowance) : allowance);
  if (!(excess > 1e-9)) return false;
  const isSignificant = (varianceOfMean: number, degrees: number) =>
    studentPValue(excess / Math.sqrt(varianceOfMean), degrees) / 2 <= SIGNIFICANCE_LEVEL;
  const differences = high.map((value, i) => value - (low[i] ?? value));
  return (
    (high.length === low.length && isSignificant(varianceOf(differences) / high.length, high.length - 1)) ||
    isSignificant(varianceOf(high) / high.length + varianceOf(low) / low.length, high.length + low.length - 2)
  );
}

function varianceOf(values: readonly number[]): number {
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  return values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0) / (values.length - 1);
}
