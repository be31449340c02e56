import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { holmCorrection } from './holm.ts';
import { medianWithInterval } from './median.ts';
import { mannWhitneyTest, oneSidedSignedRankTest, signedRankTest } from './rank-tests.ts';

describe("Wilcoxon's signed-rank test", () => {
  it("gives the published probability for Darwin's maize", () => {
    // Heights of 15 pairs of crossed and self-fertilised plants, differences in eighths of an inch.
    const differences = [49, -67, 8, 16, 6, 23, 28, 41, 14, 29, 56, 24, 75, 60, -48];
    expect(signedRankTest(differences)).toBeCloseTo(0.04126, 5);
  });

  it('is the share of all choices of signs that lean up as much, ties included', async () => {
    const few = fc.array(fc.integer({ min: -4, max: 4 }), { minLength: 1, maxLength: 9 });
    await fc.assert(
      fc.property(few, (differences) => {
        expect(oneSidedSignedRankTest(differences)).toBeCloseTo(enumerated(differences), 9);
      }),
      { seed: 1 },
    );
  });

  it('goes over into the normal approximation without a step', () => {
    const lean = (count: number): number[] => Array.from({ length: count }, (_, i) => (i % 5 < 2 ? -1 : 1) * (i + 1));
    expect(oneSidedSignedRankTest(lean(105))).toBeCloseTo(oneSidedSignedRankTest(lean(100)), 2);
  });
});

describe('the test of Mann and Whitney', () => {
  it('comes close to the exact probability of a published example', () => {
    // Hollander and Wolfe (1973), p. 69: permeability of membranes at term and before; exactly 0.2544.
    const term = [0.8, 0.83, 1.89, 1.04, 1.45, 1.38, 1.91, 1.64, 0.73, 1.46];
    const before = [1.15, 0.88, 0.9, 0.74, 1.21];
    expect(mannWhitneyTest(term, before)).toBeCloseTo(0.2446, 3);
    expect(mannWhitneyTest(before, term)).toBeCloseTo(mannWhitneyTest(term, before), 12);
  });

  it('sees no difference where there is none to see', () => {
    expect(mannWhitneyTest([], [1])).toBe(1);
    expect(mannWhitneyTest([2, 2, 2], [2, 2])).toBe(1);
  });
});

describe("Holm's correction", () => {
  it('gives what R gives', () => {
    expect(holmCorrection([0.03, 0.01, 0.04, 0.02]).map((p) => Math.round(p * 1e9) / 1e9)).toEqual([
      0.06, 0.04, 0.06, 0.06,
    ]);
    expect(holmCorrection([0.9, 0.8])).toEqual([1, 1]);
  });
});

/** The reference value comes from enumerating all choices of signs. */
function enumerated(differences: readonly number[]): number {
  const sizes = differences.filter((difference) => difference !== 0).map(Math.abs);
  const rank = (size: number): number =>
    sizes.filter((other) => other < size).length + (sizes.filter((other) => other === size).length + 1) / 2;
  const sumUp = (isUp: (i: number) => boolean): number =>
    sizes.reduce((sum, size, i) => (isUp(i) ? sum + rank(size) : sum), 0);
  const moved = differences.filter((difference) => difference !== 0);
  const observed = sumUp((i) => (moved[i] ?? 0) > 0);
  const choices = Array.from({ length: 2 ** sizes.length }, (_, signs) => sumUp((i) => ((signs >> i) & 1) === 1));
  return choices.filter((sum) => sum >= observed).length / choices.length;
}

describe('the median with its interval', () => {
  it('lies between the order statistics of the published table', () => {
    const upTo = (count: number) => medianWithInterval(Array.from({ length: count }, (_, i) => i + 1));
    expect(upTo(20)).toEqual({ value: 10.5, low: 6, high: 15 });
    expect(upTo(10)).toEqual({ value: 5.5, low: 2, high: 9 });
    expect(upTo(3)).toEqual({ value: 2, low: 1, high: 3 });
  });
});
