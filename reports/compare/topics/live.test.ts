import { describe, expect, it } from 'vitest';
import type { RealProcessComparison } from '../../../sim/record/schema.ts';
import { realProcessComparisonSection } from '../../page/sections/live.ts';
import { liveSummary } from './live.ts';

/** By variant: the simulated p99, then the live one of each round. */
function played(
  variants: Record<string, [number, ...(number | null)[]]>,
  unjudged: string[] = [],
): RealProcessComparison {
  const trials = Object.entries(variants).flatMap(([variant, [simulated, ...rounds]]) =>
    rounds.map((live, seed) => ({
      variant,
      seed,
      use: { cores: 2, own: 1, others: 0 },
      figures: [{ id: 'getP99Ms', label: 'Get, p99', kind: 'tail' as const, simulated, live }],
    })),
  );
  return { command: 'live', machine: '2 cores', warmUpMs: 15_000, unjudged, trials };
}

describe('simulated beside live', () => {
  it.each([
    [110, [99, 100, 101], '+10 %', 'within 25 %'],
    [110, [70, 100, 130], '+10 %', 'within 25 %, uncertain'],
    [110, [100], '+10 %', 'within 25 %, uncertain'],
    [50, [99, 100, 101], '−50 %', 'outside 25 %'],
    [100, [100, null], '', 'only simulated or only live, in 1 of 2'],
  ])('judges %d ms against %j', (simulated, live, error, verdict) => {
    expect(liveSummary(played({ a: [simulated, ...live] })).tables[0]?.rows).toMatchObject([
      { live: '100 ms', error, verdict },
    ]);
  });

  it('counts all rounds, also those in which neither world has the figure', () => {
    const comparison = played({ a: [9, null, 9, 9] });
    for (const trial of comparison.trials.slice(1)) trial.figures = [];
    expect(liveSummary(comparison).tables[0]?.rows[0]?.verdict).toBe('only simulated or only live, in 1 of 3');
  });

  it('leads with the choice among several variants, and with the errors of a single one', () => {
    expect(liveSummary(played({ a: [9, 12], b: [3, 3] }))).toMatchObject({
      answer: 'Simulation and real processes choose the same winner on get p99',
      lines: [
        'On get p99, b wins by 3 × in the simulation and by 4 × live. ' +
          'The simulation and the real run agree in 1 of 1 round',
        'The simulation is within its target for 2 of 2 figures measured on real processes',
      ],
    });
    expect(liveSummary(played({ a: [9, 20] }))).toMatchObject({
      answer: 'The simulation is within its target for 0 of 1 figures measured on real processes',
      lines: [],
      order: null,
    });
  });

  it.each<[Parameters<typeof played>[0], RegExp, RegExp]>([
    [{ x: [9, 1], y: [3, 3] }, /different winners on get p99$/, /differs: y wins by 3 × in the .* x wins by 3 × live/],
    [{ x: [9, 3], y: [3, 3.3] }, /agree only in part on get p99$/, /y wins by 3 × .* tie within 1.1 × live$/],
    [{ x: [10, 10], y: [12, 12], z: [40, 40] }, /same winner/, /x and y win by up to 4 ×/],
    [{ x: [7.8, 10.3], y: [7.9, 9] }, /^No figure separates/, /^No figure separates/],
  ])('words the choice of %j', (variants, answer, order) => {
    expect(liveSummary(played(variants))).toMatchObject({
      answer: expect.stringMatching(answer),
      order: expect.stringMatching(order),
    });
  });

  it('says why a figure names no winner', () => {
    expect(liveSummary(played({ x: [9, 9, null], y: [3, 3, 3] }))).toMatchObject({
      answer: 'No winner can be named on get p99',
      order: 'On get p99, the ranking leaves out x: some runs have no value',
    });
  });

  it('keeps its verdicts after steal time in the calibration, with a note', () => {
    const { choices, notes } = liveSummary({ ...played({ x: [9, 9], y: [3, 3] }), stolenInCalibration: 0.18 });
    expect(choices).toHaveLength(1);
    expect(notes.join()).toContain('held back 0.18 cores');
  });

  it('judges nothing on a busy machine', () => {
    const { answer, order, tables } = liveSummary(played({ a: [9, 9], b: [3, 3] }, ['other programs ran']));
    expect(answer).toMatch(/not judged.*other programs ran/);
    expect([order, tables[0]?.rows[0]?.verdict]).toEqual([null, '']);
  });

  it('keeps names as text on the page, and claims no checks', () => {
    const page = realProcessComparisonSection(played({ '<i>': [1, 1], b: [2, 2] }))?.text;
    expect(page).not.toContain('<i>');
    expect(page).toContain('No check of correctness ran');
  });
});
