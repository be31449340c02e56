import { join } from 'node:path';
import { judgeTraits, storedValuesOf } from '../../../../reports/gate/judge/traits.ts';
import type { MeasuredTrait } from '../../../../reports/traits/grade.ts';
import { completed } from '../../../algorithms/algorithm.ts';
import { itemAt } from '../../../base/collections.ts';
import type { Family } from '../../../experiment/schema/scenario-schema.ts';
import { HOME } from '../../../installation.ts';
import { failedTraits, measurementsOf } from '../measure.ts';

/** Pairs of healthy and faulty algorithms. */
export const BUGS = join(HOME, 'sim/algorithms/testdata/bugs');

/** Measures one trait of a custom definition or of a shipped algorithm. */
export function measureOne(family: Family, algorithm: string | object, trait: string, firstSeed = 1): MeasuredTrait {
  const name = typeof algorithm === 'string' ? algorithm : completed(algorithm);
  const position = failedTraits(family).findIndex((each) => each.name === trait);
  return itemAt(measurementsOf(family, { name }, firstSeed), position)();
}

/** What the gate says of one trait in a change. */
export function judgeOne(before: MeasuredTrait, now: MeasuredTrait) {
  return judgeTraits(storedValuesOf([before]), [now])[0]?.judgement;
}
