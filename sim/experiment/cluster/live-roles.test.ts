import { describe, expect, it } from 'vitest';
import { partitionOf } from '../../algorithms/hashes/hash.ts';
import type { StoreEvent } from '../../store/events.ts';
import { DynamicTargetResolver } from './live-roles.ts';

function election(term: number, leader: string): StoreEvent {
  return { kind: 'election', term, leader };
}

describe('dynamic targets among data nodes', () => {
  const served = { kind: 'served' };
  const map = (epoch: number, replicas: readonly string[][]) => ({
    kind: 'epoch',
    map: { epoch, replication: 2, nodes: [], partitions: replicas.map((nodes) => ({ replicas: nodes, joining: [] })) },
  });

  it('hottest: the node with the most recent answers', () => {
    const roles = new DynamicTargetResolver();
    expect(roles.resolve('hottest')).toEqual([]);
    for (let i = 0; i < 5_000; i++) roles.onEvent('data-1', served);
    expect(roles.resolve('hottest')).toEqual(['data-1']);
    for (let i = 0; i < 3_000; i++) roles.onEvent(i % 3 === 0 ? 'data-1' : 'data-2', served);
    expect(roles.resolve('hottest')).toEqual(['data-2']);
  });

  it('replicas of a key or a partition, by the newest map', () => {
    const roles = new DynamicTargetResolver();
    expect(roles.resolve('replicas-of:k')).toEqual([]);
    roles.onEvent('metadata-1', map(2, [['data-1'], ['data-2']]));
    roles.onEvent('metadata-2', map(1, [['data-8'], ['data-9']]));
    expect([0, 1, 2].map((partition) => roles.resolve(`partition:${partition}`))).toEqual([['data-1'], ['data-2'], []]);
    const keys = ['a', 'b', 'c:1', 'd', 'e', 'f', 'g'];
    for (const key of keys) {
      expect(roles.resolve(`replicas-of:${key}`)).toEqual(roles.resolve(`partition:${partitionOf(key, 2)}`));
    }
  });
});

describe('the current metadata leader', () => {
  it('is the winner of the highest term, in any order of events', () => {
    const roles = new DynamicTargetResolver();
    expect(roles.resolve('leader')).toEqual([]);
    roles.onEvent('metadata-1', election(2, 'metadata-2'));
    roles.onEvent('metadata-1', election(3, 'metadata-3'));
    roles.onEvent('metadata-1', election(1, 'metadata-1'));
    expect(roles.resolve('leader')).toEqual(['metadata-3']);
  });
});
