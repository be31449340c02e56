import { expect, it } from 'vitest';
import type { DecisionRecord } from '../../../sim/record/schema.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { didMovesOutlastTraffic, finalDecisionIfIdle } from '../statistics/rebalancing.ts';

const rest = {
  atMs: 9_000,
  by: 'rebalance',
  subject: 'balance',
  chose: 'move nothing',
  why: 'every node is within 5 replicas of its share',
  rejected: [{ option: 'data-1', why: '62 replicas, 1.3 fewer than its share' }],
};
const move = { atMs: 5_000, by: 'rebalance', subject: 'partition 7', chose: 'a → b', why: 'a is full', rejected: [] };
const other = { atMs: 9_500, by: 'metadata', subject: 'term 2', chose: 'm', why: 'elected leader', rejected: [] };

function endedWith(entries: DecisionRecord[], omitted = 0): DecisionRecord | null {
  return finalDecisionIfIdle({ ...syntheticRecord('p2c', 1), decisions: { entries, omitted } });
}

it('finds why a rebalancer came to rest, whatever others decided afterwards', () => {
  expect(endedWith([move, rest, other])).toBe(rest);
});

it('says why the remaining moves are held back', () => {
  const held = { ...rest, chose: 'hold back 4 of 4 moves', why: 'b would be full' };
  expect(endedWith([move, held])).toBe(held);
});

it('says nothing of one that was still moving, or whose last decisions the record left out', () => {
  expect(endedWith([rest, move])).toBeNull();
  expect(endedWith([move, rest], 3)).toBeNull();
  expect(endedWith([])).toBeNull();
});

it('sees a repair of which more than a tenth ran after the traffic', () => {
  const record = syntheticRecord('p2c', 1);
  const figures = { bytesMoved: { label: '', unit: 'bytes', better: 'lower', value: 100 } } as const;
  const isLate = (movedBytes = {}, faults = record.faults) =>
    didMovesOutlastTraffic({ ...record, faults, figures, ledger: { ...record.ledger, entries: [], movedBytes } });
  expect([{}, { repair: [40, 40] }, { repair: [50, 45] }].map((during) => isLate(during))).toEqual([true, true, false]);
  expect(isLate({}, [])).toBe(false);
});
