import { expect, it } from 'vitest';
import { winnersAcrossSweep } from './sweep-winners.ts';

const axis = {
  values: ['1', '2', '3'],
  lines: ['a', 'b'].map((name) => ({ name, variants: [`${name}1`, `${name}2`, `${name}3`] })),
};
const ALL = axis.lines.flatMap(({ variants }) => variants);
const winners = (pairs: string[], fit = ALL) =>
  winnersAcrossSweep(axis, { apart: pairs.map((pair) => ({ better: pair.slice(0, 2), worse: pair.slice(3) })) }, fit);

it('names the winner at each value where it is significant', () => {
  expect(winners(['a1>b1', 'b3>a3', 'a2>b1'])).toEqual([
    { line: 'a', values: ['1'] },
    { line: 'b', values: ['3'] },
  ]);
});

it('names nobody if one variant wins wherever any does', () => {
  expect(winners(['a1>b1', 'a3>a1'])).toEqual([]);
});

it('passes over a variant that missed an objective', () => {
  const fit = ALL.filter((variant) => variant !== 'a2');
  expect(winners(['a1>b1', 'a2>b2'], fit).at(-1)).toEqual({ line: 'b', values: ['2'] });
});
