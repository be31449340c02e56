import { expect, it } from 'vitest';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { comparing } from '../../testdata/comparing.ts';
import { comparingLong } from '../../testdata/comparing-long.ts';
import { answerComparison } from '../answer.ts';
import { buildScorecard } from './scorecard.ts';

it.each([
  [[1, 2], true],
  [[2], false],
])('says that data does not fit if full disks hold an ordinary run’s moves on the seeds %j', (seeds, isSure) => {
  const { comparison, records } = comparing({ getP99Ms: { a: [1, 1] } });
  const workLeft: RunRecord['workLeft'] = { kind: 'due', heldBy: ['capacity.noBackfill'], why: '' };
  const held = records.map((record) => (seeds.includes(record.seed) ? { ...record, workLeft } : record));
  expect(answerComparison({ comparison, records: held }).problems).toEqual([
    { kind: 'no-room', isSure, isMisfit: true },
  ]);
});

it.each([
  [false, 0.99, []],
  [true, 0.5, ['b']],
  [true, 0.99, ['a', 'b']],
])('rules out a full disk only if a variant overfills one: overfilled %s, own fill %f', (isOver, fill, unfit) => {
  const { comparison, records } = comparingLong('rebalancer', 'join', { getP99Ms: { a: [1], b: [1] } });
  const filled = records.map((record) => {
    const after = record.variant.name === 'a' ? fill : 0.99;
    const before = record.variant.name === 'b' && isOver ? 1.1 : 0.5;
    const disks = [{ id: 'a', name: 'a', host: 'a', before, after }];
    const assumed = { ...record.longRun.assumed, listing: undefined };
    return { ...record, longRun: { ...record.longRun, assumed, disks } };
  });
  const { fit } = buildScorecard(comparison, filled).fitness;
  expect(['a', 'b'].filter((variant) => !fit.includes(variant))).toEqual(unfit);
});
