import { createHash } from 'node:crypto';
import stdExp from '@stdlib/math-base-special-exp';
import { expect, it } from 'vitest';
import * as exported from './math.ts';

const math = { ...exported };
const ARGUMENTS = Float64Array.from({ length: 2_000 }, (_, i) => ((i + 1) * (i + 1)) / 100_003);
const NAMES = ['atan', 'cbrt', 'cos', 'exp', 'expm1', 'ln', 'log1p', 'log2', 'pow', 'sin'] as const;

it.each(NAMES)('%s is within the last bits of the built-in function', (name) => {
  const errors = ARGUMENTS.map((x) => Math.abs(math[name](x, 1.7) / Math[name === 'ln' ? 'log' : name](x, 1.7) - 1));
  expect(Math.max(...errors)).toBeLessThanOrEqual(2 * Number.EPSILON);
});

it('gives whole logarithms of powers of two, by which numbers of partitions are checked', () => {
  for (let bits = 0; bits <= 30; bits++) expect(math.log2(1 << bits)).toBe(bits);
});

it('gives the bits of stdlib for exp, on both sides of each shortcut', () => {
  const sizes = [0, Number.NaN, Infinity, ...Array.from({ length: 50_000 }, (_, i) => 1e-10 * 1.0006 ** i)];
  expect(sizes.flatMap((size) => [size, -size]).filter((x) => !Object.is(math.exp(x), stdExp(x)))).toEqual([]);
});

it('keeps every bit, or else fingerprints change', () => {
  const hash = createHash('sha256');
  for (const name of NAMES) hash.update(ARGUMENTS.map((x) => math[name](x, 1.7)).join());
  expect(hash.digest('hex').slice(0, 16)).toMatchInlineSnapshot(`"8daed9534cec360d"`);
});
