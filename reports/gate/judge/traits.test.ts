import { describe, expect, it } from 'vitest';
import type { MeasuredTrait, TraitScale, TraitValues } from '../../traits/grade.ts';
import { judgeTraits, judgeValues, storedValuesOf, type TraitChange } from './traits.ts';

const SCALE = { meaning: '', unit: 'fraction', allowance: 0.02, good: 0.1, poor: 0.5 } as const;
const NOISE = [0.03, 0.2, 0.08, 0.15, 0.01, 0.12, 0.25, 0.05];
const steady = (value: number) => NOISE.map(() => value);
const shifted = (by: number) => NOISE.map((value) => value + by);

function judge(before: TraitValues, values: TraitValues, scale: Partial<TraitScale> = {}) {
  return judgeValues(before, values, { ...SCALE, ...scale });
}

it.each<[string, TraitValues, TraitValues, string]>([
  ['equal values', NOISE, NOISE, 'same'],
  ['the same luck in another order', NOISE, NOISE.toReversed(), 'same'],
  ['a sure change within the allowance', steady(0), steady(0.02), 'same'],
  ['a sure change beyond it', steady(0), steady(0.03), 'regressed'],
  ['a small change on every seed, under noise', NOISE, shifted(0.03), 'regressed'],
  ['the same change where seeds do not pair up', NOISE, shifted(0.03).toReversed(), 'same'],
  ['a large change where seeds do not pair up', NOISE, shifted(0.2).toReversed(), 'regressed'],
  ['one unlucky seed', steady(0), steady(0).with(3, 0.9), 'same'],
  ['a gain', shifted(0.2), NOISE, 'improved'],
  ['a run that now fails', NOISE, null, 'regressed'],
  ['a run that failed before, too', null, null, 'same'],
  ['a run that no longer fails', null, NOISE, 'improved'],
  ['fewer samples than before', steady(0), [0.4, 0.41, 0.42], 'regressed'],
  ['a first sample that is done well', [], steady(0.08), 'same'],
  ['a first sample that is not', [], steady(0.3), 'regressed'],
])('judges %s', (_what, before, now, judgement) => {
  expect(judge(before, now)).toBe(judgement);
});

it('does not count an optional trait that the old version never had', () => {
  expect(judge(steady(0.6), steady(0.9), { isOptional: true })).toBe('same');
  expect(judge(steady(0.4), steady(0.9), { isOptional: true })).toBe('regressed');
  expect(judge([], steady(0.9), { isOptional: true })).toBe('same');
  expect(judge(steady(0.6), steady(0.9))).toBe('regressed');
});

it('takes the allowance of a ratio as a part of its value', () => {
  expect(judge(steady(10), steady(10.1), { unit: 'ratio' })).toBe('same');
  expect(judge(steady(1), steady(1.1), { unit: 'ratio' })).toBe('regressed');
});

describe('a change', () => {
  /** Each trait has one value for each start; undefined stands for no sample. */
  type Version = Record<string, readonly (number | undefined)[]>;

  const traitsOf = (version: Version) =>
    Object.entries(version).map(([name, means]): MeasuredTrait => {
      const starts = means.map((mean, at) => ({
        name: `from start ${at + 1}`,
        values: mean === undefined ? [] : steady(mean),
        example: 'it did so',
      }));
      return { name, group: 'Shares', isAttempted: true, scale: SCALE, starts };
    });
  const rowsOf = (before: Version, now: Version, costs?: TraitChange[]) =>
    judgeTraits(storedValuesOf(traitsOf(before)), traitsOf(now), costs);

  it.each<[string, Version, Version, string | undefined]>([
    ['is still done well beside a raised grade', { a: [0], b: [0.6] }, { a: [0.08], b: [0.3] }, 'noted'],
    ['is still done well beside a gain within a grade', { a: [0], b: [0.4] }, { a: [0.08], b: [0.2] }, 'regressed'],
    ['is beside a grade that rose within the allowance', { a: [0], b: [0.11] }, { a: [0.08], b: [0.1] }, 'regressed'],
    ['is beside a trait that lost its sample', { a: [0], b: [0.6] }, { a: [0.08], b: [undefined] }, 'regressed'],
    ['loses its grade beside a raised one', { a: [0], b: [0.6] }, { a: [0.2], b: [0] }, 'regressed'],
    ['loses its grade from one start only', { a: [0, 0], b: [0.6] }, { a: [0.09, 0.2], b: [0] }, 'regressed'],
    ['becomes like another start', { a: [0.3, 0.2] }, { a: [0.3, 0.3] }, 'regressed'],
    ['does so beside a raised grade', { a: [0.3, 0.2], b: [0.6] }, { a: [0.3, 0.3], b: [0] }, 'noted'],
    ['gains from one start what it loses from another', { a: [0.4, 0] }, { a: [0.2, 0.2] }, 'regressed'],
    ['is not in the baseline', { b: [0] }, { a: [0.9], b: [0] }, 'new'],
    ['is still done well beside a new one', { a: [0] }, { a: [0.08], b: [0] }, 'regressed'],
    ['has a new start', { a: [0] }, { a: [0, 0.9] }, 'same'],
    ['has no sample now', { a: [0.3] }, { a: [undefined] }, undefined],
  ])('judges a trait that %s', (_what, before, now, judgement) => {
    expect(rowsOf(before, now).find(({ trait }) => trait === 'a')?.judgement).toBe(judgement);
  });

  it('names the start in its example only if the starts differ', () => {
    expect(rowsOf({ a: [0, 0], b: [0, 0] }, { a: [0, 0.9], b: [0.3, 0.4] })).toMatchObject([
      { trait: 'a', start: 'from start 2', base: 0, example: 'from start 2, it did so' },
      { trait: 'b', start: 'from start 2', base: 0, example: 'it did so' },
    ]);
  });

  it.each([
    ['ms', 0.9, 0, 'noted'],
    ['ms', 0.9, 0.6, 'regressed'],
    ['ms', 1.1, 0, 'regressed'],
    ['ms', null, 0, 'regressed'],
    ['bytes', 0.9, 0, 'regressed'],
  ] as const)('judges a cost in %s of %j, when a trait goes from 0.6 to %j', (unit, head, value, judgement) => {
    const cost = { trait: 'cost', unit, meaning: '', judgement: 'regressed', base: 0.1, head, example: '' } as const;
    expect(rowsOf({ a: [0.6] }, { a: [value] }, [cost]).at(-1)?.judgement).toBe(judgement);
  });
});
