import seedrandom from 'seedrandom';
import { expect, it } from 'vitest';
import { decide } from '../../reports/compare/decision/decide.ts';
import { buildScorecard } from '../../reports/compare/statistics/scorecard.ts';
import { comparingLong, withOutlays } from '../../reports/testdata/comparing-long.ts';
import { mapValues, recordOf } from '../base/collections.ts';
import { brokenLawsOfAdvice } from './laws-of-advice.ts';

/** The levels that a variant can have in each figure. Availability is drawn as the share that fails. */
const LEVELS = {
  availability: [0, 0, 0, 0.02],
  getP99Ms: [50, 55, 200],
  getP99AfterMs: [30, 30, 32, 300],
  ownedPeakToMean: [1.02, 1.15, 1.8],
  bytesMoved: [1e12, 1.3e12, 4e12],
  timeToBalanceMs: [1e7, 2e7, 4e8],
};

function draw(seed: number) {
  const random = seedrandom(`advice ${seed}`);
  const pick = <T>(all: readonly T[]) => all[Math.floor(all.length * random())] as T;
  const variants = [...'abcd'].slice(0, pick([2, 3, 4]));
  const measured = mapValues(LEVELS, (levels, figure) =>
    recordOf(variants, () => {
      const level = pick(levels);
      const values = Array.from({ length: 5 }, () => level * (1 + 0.04 * random()));
      return figure === 'availability' ? values.map((failed) => 1 - failed) : values;
    }),
  );
  const bytesMovedOverLeast = mapValues(measured['bytesMoved'] ?? {}, (values) => values.map((bytes) => bytes / 1e12));
  const setting = pick(['placement', 'backfillRate', 'data.count', 'code']);
  const outlays = recordOf(variants, () => ({
    dataNodes: setting === 'data.count' ? pick([6, 9, 12]) : 6,
    copies: setting === 'code' ? pick([2, 3]) : 3,
  }));
  const slo = pick([[], [{ figure: 'getP99Ms', max: 100 }]]);
  return withOutlays(comparingLong(setting, 'join', { ...measured, bytesMovedOverLeast }), outlays, slo);
}

const DRAWN = Array.from({ length: 400 }, (_, seed) => {
  const { comparison, records } = draw(seed);
  return { seed, records, decision: decide(buildScorecard(comparison, records)) };
});

it('finds no broken law in the advice on drawn figures', () => {
  expect(DRAWN.filter(({ decision }) => decision.best.length > 0).length).toBeGreaterThan(200);
  expect(
    DRAWN.flatMap(({ seed, decision, records }) =>
      brokenLawsOfAdvice(decision, records).map((law) => `${seed} ${law}`),
    ),
  ).toEqual([]);
});

it('finds each law broken by advice that takes the first variant and tells no price', () => {
  const broken = DRAWN.flatMap(({ seed, decision, records }) =>
    brokenLawsOfAdvice({ ...decision, best: ['a'], caveats: [], figure: seed % 2 ? 'bytesMoved' : 'cov' }, records),
  ).join('\n');
  for (const law of ['by its layout', 'untold price', 'less safe', 'more nodes', 'misses an', 'nobody feels'])
    expect(broken).toContain(law);
});
