import { describe, expect, it } from 'vitest';
import type { LoggedEvent } from './divergence.ts';
import { findFork } from './fork.ts';

const read = (backend: string, latencyMs: number): LoggedEvent[] => [
  { atMs: 1_200 + latencyMs / 2, node: backend, event: { kind: 'served', partition: 4 } },
  { atMs: 1_200 + latencyMs, node: 'gateway-1', event: { kind: 'attempt', partition: 4, backend, latencyMs } },
];
const atMetadata = (atMs: number, event: LoggedEvent['event']) => [{ atMs, node: 'metadata-1', event }];
const move = (chose: string, why: string) =>
  atMetadata(3_000, { kind: 'decision', by: 'rebalance', subject: 'partition 7', chose, why });

describe('the fork of two revisions', () => {
  it('is the pick, not the answer that first shows it', () => {
    expect(findFork(read('data-2', 4.1), read('data-3', 9.7))).toEqual({
      atMs: 1_200,
      before: '1.2 s, gateway-1 pick: partition 4, backend data-2',
      now: '1.2 s, gateway-1 pick: partition 4, backend data-3',
      family: 'balancer',
    });
  });

  it('blames no algorithm for a slower node', () => {
    expect(findFork(read('data-2', 4), read('data-2', 8))).toMatchObject({ atMs: 1_202, family: undefined });
    expect(findFork(read('data-2', 4), read('data-2', 4))).toBeUndefined();
  });

  it('keeps the difference in sight, however long or deep the event', () => {
    const long = 'and so on '.repeat(50);
    expect(findFork(move('a → b', long), move('a → c', long))).toMatchObject({
      now: '3 s, metadata-1 decision: partition 7, chose a → c',
      family: 'rebalancer',
    });
    const { now } = findFork(move('a → b', `${long}1.1 ${long}`), move('a → b', `${long}1.3 ${long}`)) ?? {};
    expect(now).toContain('why … and so on 1.3');
    expect(now).toHaveLength(90);
    const map = (id: string) => atMetadata(-900, { kind: 'epoch', map: { partitions: [{ replicas: ['a', id] }] } });
    expect(findFork(map('b'), map('c'))).toMatchObject({
      now: '−0.9 s, metadata-1 epoch: map.partitions.0.replicas.1 c',
      family: 'placement',
    });
  });
});
