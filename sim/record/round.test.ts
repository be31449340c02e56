import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { roundValue } from './round.ts';

const expectDecimalRounding = (value: number) =>
  expect(roundValue(value)).toBe(Number.isInteger(value) ? value : Number(value.toPrecision(6)));

it('rounds as decimal arithmetic does', async () => {
  const values = fc.oneof(fc.double(), fc.double({ min: 1e-10, max: 1e7 }));
  await fc.assert(
    fc.property(values, (value) => void expectDecimalRounding(value)),
    { seed: 1, numRuns: 5_000 },
  );
});

it('does so halfway between two results, and just below a power of ten', () => {
  for (let exponent = -16; exponent <= 1; exponent++)
    for (const digits of [1_000_005, 1_234_565, 2_675_015, 8_345_675, 9_999_994, 9_999_995, 9_999_999])
      expectDecimalRounding(Number(`${digits}e${exponent}`));
});
