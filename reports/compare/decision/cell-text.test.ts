import { expect, it } from 'vitest';
import { comparing } from '../../testdata/comparing.ts';
import { buildScorecard } from '../statistics/scorecard.ts';
import { describeConsistentGap, formatDifference } from './cell-text.ts';
import { decide } from './decide.ts';

it.each([
  [[0.49, 0.02, 0.48, 0.47, 0.05, 0.49], '−33 % on 6 of 6 seeds'],
  [[0.5, 0.02, 0.48, 0.47, 0.05, 0.49], undefined],
  [[0.49999, 0.499, 0.49999, 0.49999, 0.49999, 0.49999], undefined],
])('counts the seeds of a collapse, and claims nothing by it: %j', (b, expected) => {
  const { comparison, records } = comparing({ availability: { a: Array(6).fill(0.5), b } });
  const scorecard = buildScorecard(comparison, records);
  expect(scorecard.rows.flatMap((row) => row.cells.map((cell) => describeConsistentGap(cell, row)))).toEqual([
    undefined,
    expected,
  ]);
  expect(decide(scorecard).claims).toEqual([]);
});

it.each([
  [[50, 52], true],
  [[5, 6], true],
  [[90, 160], false],
  [[3_000, 900_000], false],
])('gives the interval of %j against 100 only if it tells something', (b, hasInterval) => {
  const { comparison, records } = comparing({ getP99Ms: { a: [100, 100], b } });
  const texts = buildScorecard(comparison, records).rows.flatMap((row) =>
    row.cells.map((cell) => formatDifference(cell, row)),
  );
  expect(texts[1]).toMatch(hasInterval ? /%\s\[.+]$/ : /[%×]$/);
});

it('counts the seeds of a price that the baseline pays', () => {
  const { comparison, records } = comparing(
    { putP99Ms: { a: [10, 10.1, 9.9], b: [50, 51, 49] }, getP99Ms: { a: [13, 20, 14], b: [12.8, 12.8, 12.8] } },
    { answeredBy: ['putP99Ms', 'getP99Ms'] },
  );
  const scorecard = buildScorecard(comparison, records);
  expect(decide(scorecard).caveats).toMatchObject([{ kind: 'price', variant: 'a', costs: [{ figure: 'getP99Ms' }] }]);
  const counts = scorecard.rows.flatMap((row) => row.cells.flatMap((cell) => describeConsistentGap(cell, row) ?? []));
  expect(counts).toEqual(['−18 % on 3 of 3 seeds']);
});
