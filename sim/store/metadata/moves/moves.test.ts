import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { PlannedMove, RebalancerDefinition } from '../../../algorithms/rebalancers/rebalancer.ts';
import { cluster } from '../testdata/small-cluster.ts';

describe('rebalancing', () => {
  it('fills a new node with its share, one replica of a partition at a time, and drops the old copies', () => {
    const made = cluster();
    for (let partition = 0; partition < 8; partition++) made.put(`k${partition}`, { partition });
    made.addNode('data-5', 'a');
    made.run(60_000);
    const map = made.map();
    const own = map.partitions.filter((entry) => entry.replicas.includes('data-5')).length;
    expect(own).toBeGreaterThan(0);
    expect(map.nodes.find((node) => node.id === 'data-5')?.membership).toBe('active');
    expect(made.eventsOf('move-ended').every((event) => event['outcome'] === 'done')).toBe(true);
    const drops = [...made.nodes.values()]
      .flatMap((node) => node.received)
      .filter((command) => command.kind === 'drop-partition');
    expect(drops).toHaveLength(made.eventsOf('move-started').length);
    for (const [number, { replicas }] of map.partitions.entries()) {
      for (const id of replicas) expect(made.nodes.get(id)?.blocks.has(`b${number + 1}`)).toBe(true);
    }
  });

  it('drains a node: all of it moves away first, then it has left', () => {
    const made = cluster();
    for (let partition = 0; partition < 8; partition++) made.put(`k${partition}`, { partition });
    expect(made.ask({ kind: 'admin.drain', node: 'data-3', epoch: 99 })).toMatchObject({ kind: 'admin.refused' });
    expect(made.ask({ kind: 'admin.drain', node: 'data-3', epoch: 'any' })).toMatchObject({ kind: 'admin.done' });
    expect(made.ask({ kind: 'admin.drain', node: 'data-4', epoch: 'any' })).toMatchObject({
      detail: expect.stringContaining('2 members would remain'),
    });
    made.run(40_000);
    const map = made.map();
    expect(map.nodes.find((node) => node.id === 'data-3')?.membership).toBe('left');
    expect(map.partitions.some((entry) => entry.replicas.includes('data-3'))).toBe(false);
    expect(made.eventsOf('move-started').every((event) => event['cause'] === 'drain')).toBe(true);
  });

  it('copies what was committed during a move in a further round', () => {
    const made = cluster();
    made.put('k0');
    const added = made.addNode('data-5', 'a');
    added.lazy = true;
    made.run(10_000);
    const partition = made.map().partitions.findIndex((entry) => entry.joining.includes('data-5'));
    expect(partition).toBeGreaterThanOrEqual(-1);
    for (let i = 0; i < 5; i++) {
      for (let number = 0; number < 8; number++) {
        const entry = made.map().partitions[number];
        made.put(`late-${number}-${i}`, { partition: number, on: entry?.replicas ?? [] });
      }
    }
    added.lazy = false;
    made.run(90_000);
    const { partitions } = made.map();
    expect(partitions.some((entry) => entry.replicas.includes('data-5'))).toBe(true);
    for (const { replicas } of partitions) expect(new Set(replicas).size).toBe(3);
  });

  it('gives a full node nothing, and says why', () => {
    const made = cluster();
    const full = made.addNode('data-5', 'a', { capacityBytes: 1_000 });
    full.usedBytes = 950;
    made.run(20_000);
    expect(made.map().partitions.some((entry) => entry.replicas.includes('data-5'))).toBe(false);
    expect(made.eventsOf('decision')).toContainEqual(
      expect.objectContaining({ by: 'capacity', subject: 'data-5', chose: 'read-only' }),
    );
  });
});

describe('an invalid plan', () => {
  /** The refusals for a custom rebalancer's plan on four nodes. */
  function refusals(
    planOf: (owners: readonly string[], foreign: string) => readonly PlannedMove[],
  ): readonly unknown[] {
    const about = { summary: '-', source: '-', complexity: '-', weakness: '-' };
    const stubborn: RebalancerDefinition<unknown> = {
      name: 'stubborn',
      ...about,
      options: z.strictObject({}),
      create: () => ({
        plan: ({ partitions, nodes }) => {
          const owners = partitions[0]?.replicas ?? [];
          return planOf(owners, nodes.find((node) => !owners.includes(node.id))?.id ?? '');
        },
      }),
    };
    const made = cluster({ rebalancer: { name: stubborn } });
    for (let partition = 0; partition < 8; partition++) made.put(`k${partition}`, { partition });
    made.run(5_000);
    return made
      .eventsOf('decision')
      .filter((event) => event['by'] === 'rebalance' && event['chose'] === 'refuse')
      .map((event) => event['why'])
      .filter((why) => !String(why).endsWith('has not reported its usage yet'));
  }

  const base = { partition: 0, cause: 'join', why: '' } as const;

  it('is refused with the reason', () => {
    expect(refusals(([from = '']) => [{ ...base, from, to: 'nobody' }])).toEqual(['nobody is not known']);
    expect(refusals(([from = '', to = '']) => [{ ...base, from, to }])).toEqual([
      expect.stringMatching(/^it would lower redundancy: .* owns partition 0 already$/),
    ]);
    expect(refusals((_, to) => [{ ...base, from: to, to }])).toEqual([
      expect.stringMatching(/does not own partition 0$/),
    ]);
    expect(refusals(([from = ''], to) => [{ ...base, partition: 99, from, to }])).toEqual([
      'partition 99 does not exist',
    ]);
    expect(refusals(([from = ''], to) => [{ ...base, from, to }])).toEqual([
      'it would lower redundancy: 2 zones instead of 3',
    ]);
    const raising = refusals((owners, to) => owners.slice(2).map((from) => ({ ...base, cause: 'load', from, to })));
    expect(raising).toEqual([expect.stringMatching(/^the plan would raise the fullest node from|^it would lower/)]);
  });
});
