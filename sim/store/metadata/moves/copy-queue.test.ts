import { expect, it } from 'vitest';
import { codeOf } from '../../../algorithms/codes/code.ts';
import { Partition } from '../state/partition.ts';
import { CopyQueue } from './copy-queue.ts';

function queueOf(copies: readonly (readonly [to: string, ...sources: string[]])[]): CopyQueue {
  const queue = new CopyQueue();
  for (const [number, [to, ...sources]] of copies.entries())
    queue.add({ partition: new Partition(number, codeOf(1, 2)), replicas: sources, sources, to, bytes: 1 });
  return queue;
}

it('copies with the fewest sources go first, and receivers take turns', () => {
  const queue = queueOf([
    ['x', 'a', 'b'],
    ['x', 'a'],
    ['x', 'a'],
    ['y', 'a'],
  ]);
  expect([...queue.take(() => true)].map(({ partition }) => partition.number)).toEqual([1, 3, 2, 0]);
  expect([queue.size, queue.bytesFor('x')]).toEqual([0, 0]);
});

it('a busy receiver costs one look, however many copies wait for it', () => {
  const queue = queueOf([...Array.from({ length: 1_000 }, () => ['busy', 'a'] as const), ['x', 'busy'], ['x', 'a']]);
  let looks = 0;
  const isFree = (node: string) => ++looks > 0 && node !== 'busy';
  expect([...queue.take(isFree)].map(({ partition }) => partition.number)).toEqual([1_001]);
  expect(looks).toBeLessThan(10);
});
