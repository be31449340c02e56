import { expect, it } from 'vitest';
import { comparing } from '../../testdata/comparing.ts';
import { scorecard } from '../statistics/scorecard.ts';
import { describeConsistentLoss } from './cell-text.ts';
import { decide } from './decide.ts';

it.each([
  [[0.99, 0.02, 0.98, 0.97, 0.05, 0.99], 'worse on 6 of 6 seeds'],
  [[1, 0.02, 0.98, 0.97, 0.05, 0.99], undefined],
  [[0.99999, 0.999, 0.99999, 0.99999, 0.99999, 0.99999], undefined],
])('counts the seeds of a collapse, and claims nothing by it: %j', (b, expected) => {
  const { comparison, records } = comparing({ availability: { a: [1, 1, 1, 1, 1, 1], b } });
  const card = scorecard(comparison, records);
  expect(card.rows.flatMap((row) => row.cells.map((cell) => describeConsistentLoss(cell, row)))).toEqual([
    undefined,
    expected,
  ]);
  expect(decide(card).claims).toEqual([]);
});
