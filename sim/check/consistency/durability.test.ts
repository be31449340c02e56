import { describe, expect, it } from 'vitest';
import { NO_DAMAGE } from '../../record/cluster/injected-damage.ts';
import type { FaultRecord } from '../../record/schema.ts';
import { ABC, checkerFixture, crash } from '../testdata/checker-fixture.ts';

describe('I1 durability', () => {
  it('catches an acknowledged version that is missing, unreadable, older, or other than what was written', () => {
    for (const [found, says] of [
      [{ generation: 0, checksum: 0 }, 'k is missing; last acknowledged: generation 5'],
      [undefined, "k can't be read; last acknowledged: generation 5"],
      [{ generation: 4, checksum: 14 }, 'k is back at generation 4; last acknowledged: generation 5'],
      [
        { generation: 5, checksum: 99 },
        'k, generation 5, has content that was never written; last acknowledged: generation 5',
      ],
      [
        { generation: 6, checksum: 99 },
        'k, generation 6, has content that was never written; last acknowledged: generation 5',
      ],
    ] as const) {
      const { checker, put, verdict } = checkerFixture();
      put(100, 4, 14);
      put(200, 5, 15);
      checker.verifyReadBack('k', found);
      expect(verdict('I1')).toBe(`violated: ${says}`);
    }
  });

  it.each([
    [{ generation: 4, checksum: 0 }, /^held/],
    [{ generation: 0, checksum: 0 }, /^violated: k is missing/],
    [{ generation: 4, checksum: 99 }, /^violated: .* content that was never written/],
  ])('judges an empty object that is read back as %j', (found, expected) => {
    const { checker, put, verdict } = checkerFixture();
    put(100, 4, 0, { sizeBytes: 0 });
    checker.verifyReadBack('k', found);
    expect(verdict('I1')).toMatch(expected);
  });

  it('accepts what a write of unknown outcome may have done, and catches a deleted key that came back', () => {
    const { checker, put, remove, verdict } = checkerFixture();
    put(100, 1, 11, { key: 'a' });
    put(200, 0, 12, { key: 'a', status: 'unknown' });
    checker.verifyReadBack('a', { generation: 2, checksum: 12 });
    put(100, 3, 13, { key: 'b' });
    remove(200, 0, { key: 'b', status: 'unknown' });
    checker.verifyReadBack('b', { generation: 0, checksum: 0 });
    expect(checker.keysToVerify()).toEqual(['a', 'b']);
    put(300, 4, 14, { key: 'c' });
    remove(400, 5, { key: 'c' });
    checker.verifyReadBack('c', { generation: 4, checksum: 14 });
    expect(verdict('I1')).toBe('violated: c is back at generation 4; last acknowledged: deleted by generation 5');
  });

  it('excuses a loss only where W replicas were destroyed and the loss was reported', () => {
    for (const { destroyed, reported, expected } of [
      { destroyed: ['a'], reported: true, expected: 'violated' },
      { destroyed: ['a', 'b'], reported: false, expected: 'violated' },
      { destroyed: ['a', 'b'], reported: true, expected: 'held' },
    ]) {
      const { checker, put, map, finish } = checkerFixture();
      map(0, 1, [ABC, ABC]);
      put(100, 1, 11);
      for (const node of destroyed) checker.diskDestroyed(node, 200);
      if (reported) checker.onEvent('metadata-0', { kind: 'lost', id: 'x', partition: 1 }, 300);
      checker.verifyReadBack('k', undefined);
      expect(finish().get('I1')?.verdict).toBe(expected);
    }
  });

  it.each([
    [false, 'held'],
    [true, 'violated'],
  ])('believes that a destroyed replica is restored only if its node has registered: %s', (registered, expected) => {
    const { checker, put, map, finish } = checkerFixture();
    map(0, 1, [ABC, ABC]);
    put(100, 1, 11);
    checker.diskDestroyed('a', 200);
    if (registered) checker.onEvent('a', { kind: 'lease', untilMs: 5_000 }, 250);
    checker.onEvent('metadata-0', { kind: 'replica', partition: 1, node: 'a', complete: true }, 300);
    checker.diskDestroyed('b', 400);
    checker.onEvent('metadata-0', { kind: 'lost', id: 'x', partition: 1 }, 500);
    checker.verifyReadBack('k', undefined);
    expect(finish().get('I1')?.verdict).toBe(expected);
  });

  it.each([
    ['before the wiped disk is restored', 220, 'held'],
    ['afterwards', 400, 'violated'],
  ])('adds a node that dies %s to that disk', (_, deadMs, expected) => {
    const { checker, put, map, finish } = checkerFixture();
    map(0, 1, [ABC, ABC]);
    put(100, 1, 11);
    checker.diskDestroyed('a', 200);
    checker.onEvent('a', { kind: 'lease', untilMs: 5_000 }, 210);
    checker.onEvent('metadata-0', { kind: 'replica', partition: 1, node: 'a', complete: true }, 300);
    checker.nodeState('b', 'down', deadMs);
    checker.onEvent('metadata-0', { kind: 'lost', id: 'k', partition: 1 }, 500);
    checker.verifyReadBack('k', undefined, 'absent');
    expect(finish().get('I1')?.verdict).toBe(expected);
  });

  it.each([
    ['all copies of its block', { id: 'k', damaged: ABC, spared: [] }, 'held'],
    ['another block', { id: 'other', damaged: ABC, spared: [] }, 'violated'],
    ['all copies but one', { id: 'k', damaged: ['a', 'b'], spared: ['c'] }, 'violated'],
    ['the only copy that the store kept', { id: 'k', damaged: ['a'], spared: [] }, 'violated'],
  ])('judges an unreadable key after rot in %s, whatever the store reports', (_, { id, damaged, spared }, expected) => {
    const block = { partition: 1, id, damaged: new Set(damaged), spared: new Set(spared) };
    const { checker, put, map, finish } = checkerFixture({
      damage: { ...NO_DAMAGE, blocksIn: () => [block] },
    });
    map(0, 1, [ABC, ABC]);
    put(100, 1, 11);
    for (const node of ABC)
      checker.onEvent('metadata-0', { kind: 'replica', partition: 1, node, complete: false }, 200);
    checker.onEvent('metadata-0', { kind: 'lost', id: 'k', partition: 1 }, 300);
    checker.verifyReadBack('k', undefined, 'corrupt');
    expect(finish().get('I1')?.verdict).toBe(expected);
  });

  it.each([
    ['for-good', false, 'held'],
    ['for-good', true, 'violated'],
    ['always', false, 'violated'],
  ] as const)('counts replaced disks only if they never read again: %s, mended: %s', (failure, readAgain, expected) => {
    const failingDisks = new Map(['a', 'b'].map((id) => [id, failure]));
    const { checker, put, map, finish } = checkerFixture({ damage: { ...NO_DAMAGE, failingDisks } });
    map(0, 1, [ABC, ABC]);
    put(100, 1, 11);
    map(200, 2, [ABC, ['b', 'c', 'd']]);
    if (readAgain) failingDisks.clear();
    checker.verifyReadBack('k', undefined, 'absent');
    expect(finish().get('I1')?.verdict).toBe(expected);
  });

  it.each([
    [false, 'not-judged'],
    [true, 'violated'],
  ])('puts a failed read down to failing disks, unless the store has given the block up: %s', (isGivenUp, expected) => {
    const failingDisks = new Map(ABC.map((id) => [id, 'always'] as const));
    const { checker, put, map, finish } = checkerFixture({ damage: { ...NO_DAMAGE, failingDisks } });
    map(0, 1, [ABC, ABC]);
    put(100, 1, 11);
    if (isGivenUp) checker.onEvent('metadata-0', { kind: 'lost', id: 'k', partition: 1 }, 300);
    checker.verifyReadBack('k', undefined, 'unreadable');
    expect(finish().get('I1')?.verdict).toBe(expected);
  });

  it.each([
    [['a', 'b'], 'not-judged'],
    [['a'], 'violated'],
  ])('puts a failed read down to bad sectors only if they are under W copies: %s', (nodes, expected) => {
    const block = {
      partition: 1,
      id: 'k',
      damaged: new Set(nodes),
      unreadable: new Set(nodes),
      spared: new Set(['c']),
    };
    const { checker, put, map, finish } = checkerFixture({
      damage: { ...NO_DAMAGE, blocksIn: () => [block], blockAt: () => block },
    });
    map(0, 1, [ABC, ABC]);
    put(100, 1, 11);
    checker.verifyReadBack('k', undefined, 'bad-gateway');
    expect(finish().get('I1')?.verdict).toBe(expected);
  });

  it('looks for the lost blocks of a copy in the partitions of its source, and waits until the end for the report', () => {
    for (const [op, expected] of [
      ['copy', 'held'],
      ['put', 'violated'],
    ] as const) {
      const { checker, put, map, finish } = checkerFixture({
        blocksOf: () => [{ id: 'x', partition: op === 'copy' ? 1 : 0, sizeBytes: 1 }],
      });
      map(0, 1, [ABC, ABC]);
      put(100, 1, op === 'copy' ? 0 : 11, { key: '0k', op });
      for (const node of ['a', 'b']) checker.diskDestroyed(node, 200);
      checker.verifyReadBack('0k', undefined, 'absent');
      checker.onEvent('metadata-0', { kind: 'lost', id: 'x', partition: 1 }, 300);
      expect(finish().get('I1')?.verdict).toBe(expected);
    }
  });

  it('looks for every block of a large object in its own partition', () => {
    for (const [partitions, expected] of [
      [[0, 1], 'held'],
      [[0], 'violated'],
    ] as const) {
      const { checker, put, map, finish } = checkerFixture({
        blocksOf: () => partitions.map((partition) => ({ id: `k/${partition}`, partition, sizeBytes: 100 })),
      });
      map(0, 1, [
        ['c', 'd'],
        ['a', 'b'],
      ]);
      put(100, 1, 11, { key: 'k' });
      for (const node of ['a', 'b']) checker.diskDestroyed(node, 200);
      checker.onEvent('metadata-0', { kind: 'lost', id: 'x', partition: 1 }, 300);
      checker.verifyReadBack('k', undefined, 'bad-gateway');
      expect(finish().get('I1')?.verdict).toBe(expected);
    }
  });

  it('does not count a missing answer as a loss', () => {
    const silent = (stop: readonly string[], error: string, faults: readonly FaultRecord[] = []) => {
      const { checker, put, remove, map, finish } = checkerFixture();
      map(0, 1, [ABC, ABC]);
      put(100, 1, 11);
      put(100, 2, 12, { key: 'gone' });
      remove(200, 3, { key: 'gone' });
      for (const id of stop) checker.nodeState(id, 'down', 300);
      checker.verifyReadBack('k', undefined, error);
      checker.verifyReadBack('gone', { generation: 0, checksum: 0 });
      const results = finish({ faults, faultsPlanned: faults.length });
      const lost = results.get('I1');
      const silence = results.get('I8-answers');
      return [`${lost?.verdict}: ${lost?.detail}`, `${silence?.verdict}: ${silence?.detail}`];
    };
    const unjudged = (why: string) => [
      `not-judged: 1 keys read back; 1 keys can't be judged: nobody answered (${why})`,
      `held: 1 keys could not be read: ${why}`,
    ];
    const isolated = { ...crash, kind: 'isolate', targets: ['gateway-0'], endMs: null };
    expect(silent(['gateway-0'], 'refused')).toEqual(unjudged('no gateway can be reached'));
    expect(silent([], 'timeout', [isolated])).toEqual(unjudged('no gateway can be reached'));
    expect(silent(['metadata-0', 'metadata-1'], 'metadata-unavailable')).toEqual(
      unjudged('no majority of metadata can be reached'),
    );
    const full = { ...crash, kind: 'full-disk', targets: ['metadata-0', 'metadata-1'], endMs: null };
    expect(silent([], 'unavailable', [full])).toEqual(unjudged('no majority of metadata can write to its disks'));
    expect(silent(['a', 'b'], 'bad-gateway')).toEqual(unjudged("a, b can't be reached"));
    for (const error of ['timeout', 'unavailable'])
      expect(silent([], error)).toEqual([
        `not-judged: 1 keys read back; 1 keys can't be judged: nobody answered (${error})`,
        `violated: a read of k got no answer (${error})`,
      ]);
  });

  it('counts an answer without the key as a loss, whichever nodes are gone', () => {
    for (const [stop, error] of [
      [['a', 'b'], 'absent'],
      [['gateway-0'], 'corrupt'],
      [['a'], 'bad-gateway'],
      [[], 'bad-gateway'],
    ] as const) {
      const { checker, put, map, verdict } = checkerFixture();
      map(0, 1, [ABC, ABC]);
      put(100, 1, 11);
      for (const id of stop) checker.nodeState(id, 'down', 300);
      checker.verifyReadBack('k', undefined, error);
      expect(verdict('I1')).toBe(`violated: k can't be read (${error}); last acknowledged: generation 1`);
    }
  });

  it.each([
    { kind: 'decision', by: 'inventory', subject: 'partition 0 on a', chose: 'condemn', why: '', rejected: [] },
    { kind: 'block-removed', id: 'another', partition: 0, why: 'orphan' },
  ] as const)('counts the time of orphans from when the last one was found: $kind', (found) => {
    const judged = (foundMs: number) => {
      const { checker, map, verdict } = checkerFixture({ orphanWithinMs: 10_000 });
      map(0, 1, [ABC, ABC]);
      checker.onEvent('a', found, foundMs);
      const orphan = { id: 'orphan', partition: 1, ageMs: 50_000 };
      const work = { leader: 'metadata-0', repairs: 0, moves: 0, transfers: 0 };
      const inventories = [{ node: 'a', blocks: 1, unknown: [orphan], hasOrders: false }];
      return verdict('I8-leftovers', { leftovers: { work, inventories } });
    };
    expect(judged(190_000)).toContain('held');
    expect(judged(189_999)).toContain('violated: 200 s: a holds block orphan of partition 1 for 50 s');
  });

  it('knows versions that existed before the first operation', () => {
    const { checker, verdict } = checkerFixture();
    checker.preload('k', 3, 13);
    checker.verifyReadBack('k', { generation: 2, checksum: 12 });
    expect(verdict('I1')).toContain('k is back at generation 2');
  });
});
