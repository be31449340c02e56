import { describe, expect, it } from 'vitest';
import { completed } from '../../../algorithms/algorithm.ts';
import type { CustomPlacement } from '../../../algorithms/placements/placement.ts';
import type { CustomRebalancer } from '../../../algorithms/rebalancers/rebalancer.ts';
import { rebalancers } from '../../../algorithms/rebalancers/registry.ts';
import type { MetadataConfig } from '../config.ts';
import { cluster, crash, decisions } from '../testdata/six-nodes.ts';
import { zonesOf } from '../testdata/small-cluster.ts';
import type { TestCluster } from '../testdata/test-cluster.ts';

const ABOUT = { name: 'own', summary: '', source: '', complexity: '', weakness: '' };
const ONE_AT_A_TIME = { transfers: { moves: 1 } };

function start(replication: number, config: Partial<MetadataConfig> = {}): TestCluster {
  return cluster({ replication, writeQuorum: Math.min(2, replication), ...config });
}

function order(made: TestCluster, copies: number) {
  return made.ask({ kind: 'admin.replication', copies, epoch: 'any' });
}

function stateOf(made: TestCluster) {
  const reply = made.ask({ kind: 'admin.status' });
  if (typeof reply === 'string' || reply.kind !== 'admin.state') throw new Error(JSON.stringify(reply));
  return reply;
}

function planOf(made: TestCluster) {
  const reply = made.ask({ kind: 'admin.plan' });
  if (typeof reply === 'string' || reply.kind !== 'admin.planned') throw new Error(JSON.stringify(reply));
  return reply;
}

const owners = (made: TestCluster) => made.map().partitions.map(({ replicas }) => replicas);
const sorted = (lists: readonly (readonly string[])[] = []) => lists.map((list) => list.toSorted());
const causes = (made: TestCluster) => made.eventsOf('move-started').map(({ cause }) => cause);
const stored = (made: TestCluster) => [...made.nodes.values()].reduce((sum, { blocks }) => sum + blocks.size, 0);

function expectAtTarget(made: TestCluster, copies: number): void {
  expect(stateOf(made).copies).toMatchObject({ replication: copies, partitionsBelow: 0, partitionsAbove: 0 });
  expect(sorted(owners(made))).toEqual(sorted(made.view?.targets()));
  expect(made.view?.hasMovesLeft()).toBe(false);
}

describe('a change of the number of copies', () => {
  it.each([
    [1, 3],
    [2, 4],
    [3, 2],
    [3, 1],
  ])('from %d to %d ends at the target, and moves nothing but the new copies', (from, to) => {
    const made = start(from);
    expect(order(made, to)).toMatchObject({ kind: 'admin.done' });
    made.run(40_000);
    expectAtTarget(made, to);
    expect(causes(made)).toEqual(Array(8 * Math.max(0, to - from)).fill('new-copy'));
    expect(stored(made)).toBe(8 * to);
  });

  it.each([...rebalancers.keys()])('ends in distinct zones under the rebalancer %s', (name) => {
    const made = start(2, { rebalancer: { name } });
    for (const copies of [3, 2]) {
      order(made, copies);
      made.run(30_000);
      const spread = owners(made).map((nodes) => [nodes.length, zonesOf(made, nodes)]);
      expect(spread).toEqual(Array(8).fill([copies, copies]));
    }
  });

  it.each([
    [1, 3, 2],
    [2, 3, 2],
    [2, 4, 3],
  ])('from %d to %d, and in its midst to %d, ends at the last', (from, first, last) => {
    const made = start(from, ONE_AT_A_TIME);
    order(made, first);
    made.run(8_000);
    expect(new Set(owners(made).map(({ length }) => length)).size).toBeGreaterThan(1);
    order(made, last);
    made.run(60_000);
    expectAtTarget(made, last);
    expect(stored(made)).toBe(8 * last);
  });

  it('that is taken back before the drops copies nothing', () => {
    const made = start(3, { ...ONE_AT_A_TIME, dropGraceMs: 2_000, settleMs: 3_000 });
    order(made, 2);
    made.run(3_500);
    expect(stateOf(made).copies).toMatchObject({ replication: 2, partitionsAbove: 0 });
    order(made, 3);
    made.run(20_000);
    expectAtTarget(made, 3);
    expect(made.eventsOf('move-ended').map(({ bytes }) => bytes)).toEqual(Array(8).fill(0));
  });

  it('goes on under a new leader', () => {
    const made = start(1, ONE_AT_A_TIME);
    order(made, 3);
    made.run(8_000);
    crash(made, 'metadata-1');
    made.world.start('metadata-1');
    made.run(60_000);
    expectAtTarget(made, 3);
    expect(new Set(causes(made))).toEqual(new Set(['new-copy']));
  });

  it('shows in the plan and in the status, and lacks no copy', () => {
    const made = start(2);
    made.ask({ kind: 'admin.pause', what: 'rebalance', paused: true, epoch: 'any' });
    order(made, 3);
    made.run(2_000);
    const held = 'paused by an operator';
    expect(planOf(made).moves).toMatchObject(Array(8).fill({ cause: 'new-copy', bytes: 1_000, held }));
    expect(stateOf(made)).toMatchObject({
      partitionsLacking: [8, 0, 0, 0],
      copies: { replication: 3, writeQuorum: 2, partitionsBelow: 8, waitsFor: held, olderMembers: [] },
    });
  });
});

describe('beside a change', () => {
  it('a drain goes first', () => {
    const made = start(2, ONE_AT_A_TIME);
    const [[node = ''] = []] = owners(made);
    const owned = owners(made).filter((nodes) => nodes.includes(node)).length;
    order(made, 3);
    made.ask({ kind: 'admin.drain', node, epoch: 'any' });
    made.run(60_000);
    expect(causes(made)).toEqual([...Array(owned).fill('drain'), ...Array(8).fill('new-copy')]);
    expectAtTarget(made, 3);
  });

  it('a repair runs although the change is paused', () => {
    const made = start(2, { replaceAfterMs: 15_000 });
    const [[node = ''] = []] = owners(made);
    made.ask({ kind: 'admin.pause', what: 'rebalance', paused: true, epoch: 'any' });
    order(made, 3);
    crash(made, node);
    made.run(40_000);
    expect(owners(made).flat()).not.toContain(node);
    expect(new Set(causes(made))).toEqual(new Set(['repair']));
  });

  it('a rebalancer that counts on N owners sees N, and is never refused', () => {
    const widths = new Set<number>();
    const own: CustomRebalancer = {
      ...ABOUT,
      create: () => ({
        plan: ({ partitions, replication }) =>
          partitions.flatMap(({ number, replicas, joining, target }) => {
            widths.add(replicas.length - replication);
            const from = replicas.find((node) => !target.includes(node));
            const to = target.find((node) => !replicas.includes(node));
            if (joining.length > 0 || from === undefined || to === undefined) return [];
            return { partition: number, from, to, cause: 'leave', why: '' } as const;
          }),
      }),
    };
    const made = start(1, { ...ONE_AT_A_TIME, rebalancer: { name: completed(own) } });
    order(made, 3);
    made.ask({ kind: 'admin.drain', node: 'data-1', epoch: 'any' });
    made.run(60_000);
    expectAtTarget(made, 3);
    order(made, 2);
    made.run(10_000);
    expectAtTarget(made, 2);
    expect([...widths]).toEqual([0]);
    expect(decisions(made, 'rebalance').filter(({ chose }) => chose === 'refuse')).toEqual([]);
  });
});

describe('a change waits, and says so once,', () => {
  it('for room, and then goes on', () => {
    const made = start(2);
    for (const node of made.nodes.values()) node.usedBytes = 0.92 * node.capacityBytes;
    made.run(2_000);
    order(made, 3);
    made.run(10_000);
    const why = 'no healthy node in another zone has room for one more copy';
    expect(decisions(made, 'capacity').filter(({ chose }) => chose === 'wait')).toMatchObject([{ why }]);
    expect(stateOf(made).copies).toMatchObject({ partitionsBelow: 8, waitsFor: why });
    expect(planOf(made).moves).toMatchObject(Array(8).fill({ held: why }));
    for (const node of made.nodes.values()) node.usedBytes = 0;
    made.run(30_000);
    expect(stateOf(made).copies).toMatchObject({ partitionsBelow: 0, waitsFor: '' });
  });

  it('for the only owner, which is down', () => {
    const made = start(1);
    const [[node = ''] = []] = owners(made);
    crash(made, node);
    made.run(20_000);
    order(made, 2);
    made.run(20_000);
    const why = `too few owners are up and complete: ${node} is down`;
    expect(decisions(made, 'placement').filter((each) => each['why'] === why)).toHaveLength(1);
    made.world.start(node);
    made.run(60_000);
    expectAtTarget(made, 2);
  });

  it('to trim, until enough owners are up', () => {
    const made = start(3);
    const [[first = '', second = ''] = []] = owners(made);
    crash(made, first, second);
    made.run(20_000);
    order(made, 2);
    made.run(5_000);
    expect(owners(made)[0]).toHaveLength(3);
    expect(stateOf(made).copies?.waitsFor).toMatch(/^too few owners are up and complete: data-\d is down$/);
    made.world.start(first);
    made.run(30_000);
    expect(owners(made)[0]).toHaveLength(2);
    expect(owners(made)[0]).not.toContain(second);
  });
});

it('a new copy passes over a full node, to another in its zone', () => {
  const made = start(2);
  const [held = []] = owners(made);
  const full = [...made.nodes.values()].find(({ id }) => zonesOf(made, [...held, id]) === 3);
  if (full !== undefined) full.usedBytes = 0.92 * full.capacityBytes;
  made.run(2_000);
  order(made, 3);
  made.run(30_000);
  expect(owners(made).map((nodes) => zonesOf(made, nodes))).toEqual(Array(8).fill(3));
  expect(made.eventsOf('move-started').map(({ to }) => to)).not.toContain(full?.id);
});

describe('a placement', () => {
  it.each(['directory', 'swift-ring'])('with a table, %s, gets a column for the new copy', (name) => {
    const size = name === 'directory' ? { partitions: 8 } : { partPower: 3 };
    const made = start(2, { placement: { name, options: { ...size, replicas: 2 } } });
    order(made, 3);
    made.run(40_000);
    const ended = owners(made);
    expect([...made.nodes.values()].map(({ blocks }) => blocks.size)).toEqual(Array(6).fill(4));
    crash(made, 'metadata-1');
    made.world.start('metadata-1');
    made.run(20_000);
    expect(owners(made)).toEqual(ended);
    expectAtTarget(made, 3);
  });

  it.each(['copysets', 'tiered-replication'])('of sets, %s, refuses copies beyond them', (name) => {
    const made = start(2, { placement: { name, options: { replicas: 2 } } });
    const detail = expect.stringContaining(`placement "${name}": replicas: found 2, accepted: at least the 3 copies`);
    expect(order(made, 3)).toMatchObject({ kind: 'admin.refused', detail });
    expect(order(made, 1)).toMatchObject({ kind: 'admin.done' });
  });

  const pairs = (fails: boolean): CustomPlacement => ({
    ...ABOUT,
    create: (nodes) => ({
      replicas(_partition, count) {
        if (fails && count !== 2) throw new TypeError('only pairs');
        return { nodes: nodes.slice(0, 2).map(({ id }) => id) };
      },
    }),
  });

  it.each([
    [false, 'it gives partition 0 to data-1, data-2'],
    [true, 'it fails: only pairs'],
  ])('that was written for one number refuses another (it throws: %s)', (fails, why) => {
    const made = start(2, { placement: { name: completed(pairs(fails)) } });
    expect(order(made, 3)).toMatchObject({ kind: 'admin.refused', detail: expect.stringContaining(why) });
    expect(made.map().replication).toBe(2);
  });

  it('that shares a zone on purpose gets its way without a second move', () => {
    const inOneZone: CustomPlacement = {
      ...ABOUT,
      setsDomains: () => true,
      create: () => ({ replicas: (_, count) => ({ nodes: ['data-1', 'data-4'].slice(0, count) }) }),
    };
    const made = start(1, { placement: { name: completed(inOneZone) } });
    order(made, 2);
    made.run(30_000);
    expectAtTarget(made, 2);
    expect(causes(made)).toEqual(Array(8).fill('new-copy'));
  });
});
