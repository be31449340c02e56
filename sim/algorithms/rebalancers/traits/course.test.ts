import { expect, it } from 'vitest';
import type { PlannedMove, RebalanceView } from '../rebalancer.ts';
import { Course, USUAL_ROUNDS } from './course.ts';

const node = { zone: 'z', rack: 'r', weight: 1, membership: 'active', accepts: true, capacityBytes: 1e12 } as const;
const VIEW: RebalanceView = {
  nowMs: 0,
  replication: 1,
  nodes: ['a', 'b'].map((id) => ({ ...node, id, host: id, usedBytes: id === 'a' ? 32 : 0 })),
  partitions: Array.from({ length: 32 }, (_, number) => ({
    number,
    replicas: ['a'],
    joining: [],
    target: ['b'],
    bytes: 1,
    movedMs: -Infinity,
  })),
};

/** Moves the first partition that is on one of these nodes to the other node, one at a time. */
function oneByOne(...sources: string[]) {
  const plan = ({ partitions }: RebalanceView): PlannedMove[] => {
    const next = partitions.find(({ replicas }) => sources.includes(replicas[0] ?? ''));
    if (next === undefined || partitions.some(({ joining }) => joining.length > 0)) return [];
    const [from = ''] = next.replicas;
    return [{ partition: next.number, from, to: from === 'a' ? 'b' : 'a', cause: 'drain', why: '' }];
  };
  return new Course({ plan }, VIEW);
}

it('lets a slow rebalancer finish', () => {
  const { hasEnded, moves } = oneByOne('a');
  expect([hasEnded, moves.length]).toEqual([true, 32]);
});

it('gives no more rounds to one that has stopped making progress', () => {
  const plan = ({ partitions }: RebalanceView): PlannedMove[] =>
    partitions
      .filter(({ replicas, joining }) => replicas[0] === 'a' && joining.length === 0)
      .map(({ number }) => ({
        partition: number,
        from: 'a',
        to: 'b',
        cause: 'drain',
        why: '',
        notBeforeMs: number * 1e9,
      }));
  expect(new Course({ plan }, VIEW).views).toHaveLength(USUAL_ROUNDS);
});

it('gives no more rounds to one that moves a replica to and fro', () => {
  const { hasEnded, views } = oneByOne('a', 'b');
  expect([hasEnded, views.length]).toEqual([false, USUAL_ROUNDS]);
});
