import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { ServingChange } from '../../algorithms/cluster-map.ts';
import type { PlannedMove, RebalancerDefinition, RebalanceView } from '../../algorithms/rebalancers/rebalancer.ts';
import { TestCluster } from './testdata/test-cluster.ts';

/** The plan of the test rebalancer, which tests set. */
interface Wish {
  plan: (view: RebalanceView) => readonly PlannedMove[];
  serve: (view: RebalanceView) => readonly ServingChange[];
}

/** Five nodes in one zone, two partitions with some blocks each. */
function cluster() {
  const wish: Wish = { plan: () => [], serve: () => [] };
  const own: RebalancerDefinition<unknown> = {
    name: 'own',
    summary: '-',
    source: '-',
    complexity: '-',
    weakness: '-',
    options: z.strictObject({}),
    create: () => ({ plan: (view) => wish.plan(view), serve: (view) => wish.serve(view) }),
  };
  const config = {
    expectedNodes: 5,
    partitions: 2,
    transfers: { clientP99LimitMs: 250 },
    rebalancer: { name: own },
    settleMs: 1,
    dropGraceMs: 2_000,
  };
  const made = new TestCluster(config);
  for (let i = 1; i <= 5; i++) made.addNode(`data-${i}`, 'a');
  made.run(3_000);
  for (let i = 0; i < 6; i++) made.put(`k${i}`, { partition: i % 2 });
  const entry = () => made.map().partitions[0] ?? { replicas: [], joining: [] };
  const free = () => [1, 2, 3, 4, 5].map((i) => `data-${i}`).filter((id) => !entry().replicas.includes(id));
  return { made, wish, entry, free };
}

function reader(from: string | undefined, to: string | undefined): PlannedMove {
  return { partition: 0, from: from ?? '', to: to ?? '', cause: 'heat', asReader: true, why: 'many ask for it' };
}

describe('a reader', () => {
  it('is filled, serves beside the replicas, and loses its copy when it is retired', () => {
    const { made, wish, entry, free } = cluster();
    const { replicas } = entry();
    const [to = ''] = free();
    wish.plan = ({ partitions }) => (partitions[0]?.readers?.length === 0 ? [reader(replicas[0], to)] : []);
    made.run(5_000);
    expect(entry()).toEqual({ replicas, joining: [], readers: [to] });
    const held = [...made.blocks.values()].filter(({ partition }) => partition === 0).map(({ id }) => id);
    expect([...(made.nodes.get(to)?.blocks ?? [])]).toEqual(expect.arrayContaining(held));
    wish.plan = () => [];
    wish.serve = ({ partitions }) =>
      (partitions[0]?.readers ?? []).map((node) => ({ kind: 'retire', partition: 0, node, why: 'nobody asks' }));
    made.run(8_000);
    expect(entry()).toEqual({ replicas, joining: [] });
    expect(made.nodes.get(to)?.received.filter(({ kind }) => kind === 'drop-partition')).toHaveLength(1);
  });

  it('is filled while the clients’ p99 holds other moves back', () => {
    const { made, wish, entry, free } = cluster();
    const suffer = (seconds: number) => {
      for (let i = 0; i < seconds; i++) {
        made.ask({ kind: 'health.report', windowMs: 1_000, getP99Ms: 900, gets: 500, nodes: [], controlBytes: 0 });
        made.run(1_000);
      }
    };
    suffer(1);
    const { replicas } = entry();
    const [first = ''] = free();
    const move = { partition: 0, from: replicas[0] ?? '', to: first, cause: 'load', why: 'a test' } as const;
    wish.plan = ({ partitions }) => (partitions[0]?.readers?.length === 0 ? [reader(replicas[0], first)] : [move]);
    suffer(8);
    expect(entry()).toEqual({ replicas, joining: [], readers: [first] });
    wish.plan = ({ partitions }) => (partitions[0]?.replicas.includes(first) ? [] : [move]);
    made.run(12_000);
    expect(entry().replicas).toContain(first);
  });

  it('is let go when its node goes down, and can become a replica without a copy', () => {
    const { made, wish, entry, free } = cluster();
    const { replicas } = entry();
    const [first = '', second = ''] = free();
    wish.plan = ({ partitions }) => {
      const readers = partitions[0]?.readers ?? [];
      return readers.length < 2 ? [reader(replicas[0], readers.includes(first) ? second : first)] : [];
    };
    made.run(8_000);
    expect(entry().readers).toEqual([first, second]);
    wish.plan = () => [];
    made.world.crash(second, { mode: 'machine' });
    made.run(8_000);
    expect(entry().readers).toEqual([first]);
    const transfers = () => made.nodes.get(first)?.received.filter(({ kind }) => kind === 'transfer').length;
    const before = transfers();
    const move = { partition: 0, from: replicas[0] ?? '', to: first, cause: 'load', why: 'a test' } as const;
    wish.plan = ({ partitions }) => (partitions[0]?.replicas.includes(first) ? [] : [move]);
    made.run(5_000);
    expect(entry()).toEqual({ replicas: [first, ...replicas.slice(1)], joining: [] });
    expect(transfers()).toBe(before);
  });
});

describe('the replica that reads prefer', () => {
  it('comes first in the map, and nothing is copied', () => {
    const { made, wish, entry } = cluster();
    const [a = '', b = '', c = ''] = entry().replicas;
    wish.serve = ({ partitions }) =>
      partitions[0]?.replicas[0] === c ? [] : [{ kind: 'prefer', partition: 0, node: c, why: 'a test' }];
    made.run(2_000);
    expect(entry().replicas).toEqual([c, a, b]);
    expect(made.eventsOf('move-started')).toEqual([]);
  });
});

describe('the traffic in the view of a rebalancer', () => {
  it('is that of the heartbeats, replica by replica', () => {
    const { made, wish, entry } = cluster();
    const reported = { partition: 0, requestsPerS: 40, bytesPerS: 4_000, writtenBytesPerS: 0, topKeyPerS: 30 };
    const [first = ''] = entry().replicas;
    const node = made.nodes.get(first);
    if (node !== undefined) node.traffic = [reported];
    let seen: RebalanceView | undefined;
    wish.plan = (view) => {
      seen = view;
      return [];
    };
    made.run(3_000);
    expect(seen?.partitions[0]?.traffic?.map(({ requestsPerS }) => requestsPerS)).toEqual([40, 0, 0]);
    expect(seen?.partitions[1]?.traffic?.every(({ requestsPerS }) => requestsPerS === 0)).toBe(true);
  });
});
