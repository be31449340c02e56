import { expect, it } from 'vitest';
import { isFarWorseIn } from './wide-gaps.ts';

it.each([
  ['getP99Ms', [30, 30, 30], [20, 20, 20], true],
  ['getP99Ms', [29, 29, 29], [20, 20, 20], false],
  ['getP99Ms', [90, 90, 19], [20, 20, 20], false],
  ['getP99Ms', [90, null, null], [20, 20, 20], false],
  ['getP99Ms', [0.9], [0.2], false],
  ['availability', [0.99], [0.999], true],
  ['availability', [0.9995], [1], false],
  ['fullestDisk', [0.79], [0.51], true],
  ['fullestDisk', [0.09], [0.05], false],
])('in %s, %j against %j is far worse: %s', (figure, ours, theirs, wanted) => {
  expect(isFarWorseIn(figure, ours, theirs)).toBe(wanted);
});
