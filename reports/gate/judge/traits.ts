import { meanOf } from '../../../sim/collections.ts';
import { ln, log1p } from '../../../sim/math.ts';
import { studentPValue } from '../../statistics/student.ts';
import { gradeOf, type MeasuredTrait, type TraitValues } from '../../traits/grade.ts';

/**
 * The one-sided significance level for a change of exactly the allowance. An unchanged algorithm fails far less often.
 */
const SIGNIFICANCE_LEVEL = 0.001;

/**
 * Compares a trait with its values in an earlier version. An optional trait that the earlier version lacked cannot
 * regress.
 */
export function judgeTrait(before: TraitValues, now: MeasuredTrait): 'same' | 'improved' | 'regressed' {
  const { scale, values } = now;
  if (before === null) return values === null ? 'same' : 'improved';
  if (values === null) return 'regressed';
  const has = (side: TraitValues) => !scale.isOptional || gradeOf({ scale, values: side }) !== 'badly';
  if (has(before) && isSignificantlyWorse(values, before, scale)) return 'regressed';
  return has(values) && isSignificantlyWorse(before, values, scale) ? 'improved' : 'same';
}

/**
 * Whether `worse` exceeds `better` by significantly more than the allowance. Either a paired or a two-sample t-test
 * suffices, because seeds pair up only while both versions use the same random draws and hashes.
 */
function isSignificantlyWorse(
  worse: readonly number[],
  better: readonly number[],
  { unit, allowance }: MeasuredTrait['scale'],
) {
  const [high = [], low = []] = [worse, better].map((values) => (unit === 'ratio' ? values.map(ln) : values));
  const differences = high.map((value, i) => value - (low[i] ?? value));
  const meanDifference = meanOf(differences);
  if (meanDifference === null) return false;
  const excess = meanDifference - (unit === 'ratio' ? log1p(allowance) : allowance);
  const seeds = differences.length;
  const isSignificant = (variance: number, degrees: number) =>
    studentPValue(excess / Math.sqrt(variance / seeds), degrees) / 2 <= SIGNIFICANCE_LEVEL;
  if (!(excess > 1e-9)) return false;
  return (
    isSignificant(varianceOf(differences), seeds - 1) ||
    isSignificant(varianceOf(high) + varianceOf(low), 2 * seeds - 2)
  );
}

function varianceOf(values: readonly number[]): number {
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  return values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0) / (values.length - 1);
}
