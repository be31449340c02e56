import { expect, it } from 'vitest';
import type { MeasuredTrait, TraitValues } from '../../traits/grade.ts';
import { judgeTrait } from './traits.ts';

const SCALE = { meaning: '', unit: 'fraction', allowance: 0.02, good: 0.1, poor: 0.5 } as const;
const NOISE = [0.03, 0.2, 0.08, 0.15, 0.01, 0.12, 0.25, 0.05];
const steady = (value: number) => NOISE.map(() => value);
const shifted = (by: number) => NOISE.map((value) => value + by);

function judge(before: TraitValues, values: TraitValues, scale: Partial<MeasuredTrait['scale']> = {}) {
  return judgeTrait(before, { name: 'a trait', scale: { ...SCALE, ...scale }, values, example: '' });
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
])('judges %s', (_what, before, now, judgement) => {
  expect(judge(before, now)).toBe(judgement);
});

it('does not count an optional trait that the old version never had', () => {
  expect(judge(steady(0.6), steady(0.9), { isOptional: true })).toBe('same');
  expect(judge(steady(0.4), steady(0.9), { isOptional: true })).toBe('regressed');
  expect(judge(steady(0.6), steady(0.9))).toBe('regressed');
});

it('takes the allowance of a ratio as a part of its value', () => {
  expect(judge(steady(10), steady(10.1), { unit: 'ratio' })).toBe('same');
  expect(judge(steady(1), steady(1.1), { unit: 'ratio' })).toBe('regressed');
});
