import { expect, it } from 'vitest';
import { comparing } from '../../testdata/comparing.ts';
import { buildScorecard } from '../statistics/scorecard.ts';
import { describeConsistentGap } from './cell-text.ts';
import { decide } from './decide.ts';

it.each([
  [[0.99, 0.02, 0.98, 0.97, 0.05, 0.99], 'worse on 6 of 6 seeds'],
  [[1, 0.02, 0.98, 0.97, 0.05, 0.99], undefined],
  [[0.99999, 0.999, 0.99999, 0.99999, 0.99999, 0.99999], undefined],
])('counts the seeds of a collapse, and claims nothing by it: %j', (b, expected) => {
  const { comparison, records } = comparing({ availability: { a: [1, 1, 1, 1, 1, 1], b } });
  const scorecard = buildScorecard(comparison, records);
  expect(scorecard.rows.flatMap((row) => row.cells.map((cell) => describeConsistentGap(cell, row)))).toEqual([
    undefined,
    expected,
  ]);
  expect(decide(scorecard).claims).toEqual([]);
});

it('counts the seeds of a price that the baseline pays', () => {
  const { comparison, records } = comparing(
    { putP99Ms: { a: [10, 10.1, 9.9], b: [50, 51, 49] }, getP99Ms: { a: [13, 20, 14], b: [12.8, 12.8, 12.8] } },
    { answeredBy: ['putP99Ms', 'getP99Ms'] },
  );
  const scorecard = buildScorecard(comparison, records);
  expect(decide(scorecard).caveats).toMatchObject([{ kind: 'price', variant: 'a', costs: [{ figure: 'getP99Ms' }] }]);
  const counts = scorecard.rows.flatMap((row) => row.cells.flatMap((cell) => describeConsistentGap(cell, row) ?? []));
  expect(counts).toEqual(['better on 3 of 3 seeds']);
});
