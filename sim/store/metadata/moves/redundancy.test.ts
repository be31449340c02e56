import { describe, expect, it } from 'vitest';
import { cluster, zonesOf } from '../testdata/small-cluster.ts';
import { TestCluster } from '../testdata/test-cluster.ts';

describe('repair', () => {
  it('refills an owner that missed a write, after the grace for stragglers', () => {
    const made = cluster();
    const owners = made.map().partitions[0]?.replicas ?? [];
    const { block, request } = made.write('k', { on: owners.slice(0, 2) });
    made.ask(request);
    made.run(1_000);
    expect(made.eventsOf('replica')).toEqual([]);
    made.run(6_000);
    expect(made.nodes.get(owners[2] ?? '')?.blocks.has(block.id)).toBe(true);
    expect(made.eventsOf('replica').map((event) => event['complete'])).toEqual([false, true]);
    expect(made.eventsOf('move-ended')).toMatchObject([{ outcome: 'done', bytes: 1_000 }]);
  });

  it('does nothing when the straggler is confirmed in time', () => {
    const made = cluster();
    const owners = made.map().partitions[0]?.replicas ?? [];
    const { block, request } = made.write('k', { on: owners.slice(0, 2) });
    made.ask(request);
    made.ask({ kind: 'blocks.confirmed', confirmed: [{ id: block.id, partition: 0, node: owners[2] ?? '' }] });
    made.run(6_000);
    expect(made.eventsOf('move-started')).toEqual([]);
  });

  it('replaces a corrupt copy', () => {
    const made = cluster();
    const { block, request } = made.write('k');
    made.ask(request);
    const victim = made.nodes.get(made.map().partitions[0]?.replicas[1] ?? '');
    victim?.blocks.delete(block.id);
    if (victim !== undefined) victim.corrupt = [{ id: block.id, partition: 0 }];
    made.run(6_000);
    expect(victim?.blocks.has(block.id)).toBe(true);
  });

  it('rebuilds the replicas of a lost node elsewhere after T2, not before, and keeps the zones apart', () => {
    const made = cluster({ replaceAfterMs: 20_000 });
    for (let partition = 0; partition < 8; partition++) made.put(`k${partition}`, { partition });
    const epoch = made.map().epoch;
    made.world.crash('data-3', { mode: 'machine' });
    made.run(15_000);
    expect(made.map().nodes.find((node) => node.id === 'data-3')).toMatchObject({
      liveness: 'down',
      membership: 'active',
    });
    expect(made.eventsOf('move-started')).toEqual([]);
    made.run(30_000);
    const map = made.map();
    expect(map.epoch).toBeGreaterThan(epoch);
    for (const [number, { replicas, joining }] of map.partitions.entries()) {
      expect(replicas).not.toContain('data-3');
      expect(joining).toEqual([]);
      expect(zonesOf(made, replicas)).toBe(3);
      for (const id of replicas) expect(made.nodes.get(id)?.blocks.has(`b${number + 1}`)).toBe(true);
    }
    expect(made.eventsOf('move-started').every((event) => event['cause'] === 'repair')).toBe(true);
  });

  it('closes every reported period of reduced redundancy, even if the replica is removed', () => {
    const made = cluster({ replaceAfterMs: 10_000 });
    made.world.crash('data-3', { mode: 'machine' });
    for (let partition = 0; partition < 8; partition++) made.put(`k${partition}`, { partition });
    made.run(5_000);
    const open = () => {
      const last = new Map(
        made.eventsOf('replica').map((event) => [`${event['partition']} ${event['node']}`, event['complete']]),
      );
      return [...last.values()].filter((complete) => complete === false).length;
    };
    expect(open()).toBeGreaterThan(0);
    made.world.crash('metadata-1', { mode: 'process' });
    made.world.restart('metadata-1');
    made.run(30_000);
    expect(open()).toBe(0);
  });

  it('is cancelled when the node returns before the copy is done', () => {
    const made = cluster({ replaceAfterMs: 10_000 });
    for (let partition = 0; partition < 8; partition++) made.put(`k${partition}`, { partition });
    const owners = made.map().partitions.map((entry) => entry.replicas);
    for (const node of made.nodes.values()) node.lazy = true;
    made.world.crash('data-3', { mode: 'process' });
    made.run(20_000);
    expect(made.eventsOf('move-started').length).toBeGreaterThan(0);
    made.world.restart('data-3');
    made.run(5_000);
    expect(made.eventsOf('move-ended').some((event) => event['outcome'] === 'cancelled')).toBe(true);
    expect(made.map().partitions.map((entry) => entry.joining)).toEqual(Array(8).fill([]));
    expect(made.map().partitions.map((entry) => entry.replicas)).toEqual(owners);
  });

  it('never gives up a whole zone by itself', () => {
    const made = new TestCluster({ expectedNodes: 6, replaceAfterMs: 10_000 });
    for (let i = 1; i <= 6; i++) made.addNode(`data-${i}`, ['a', 'b', 'c'][i % 3] ?? '');
    made.run(2_000);
    made.put('k');
    made.world.crash('data-1', { mode: 'machine' });
    made.world.crash('data-4', { mode: 'machine' });
    made.run(60_000);
    expect(made.eventsOf('move-started')).toEqual([]);
    const refusals = made.eventsOf('decision').filter((event) => event['by'] === 'replacement');
    expect(refusals.map((event) => event['why'])).toEqual([
      'all 2 nodes of zone b are down',
      'all 2 nodes of zone b are down',
    ]);
  });

  it('refills a node that comes back with an empty disk', () => {
    const made = cluster();
    const { block, request } = made.write('k');
    made.ask(request);
    const id = made.map().partitions[0]?.replicas[0] ?? '';
    const node = made.nodes.get(id);
    made.world.crash(id, { mode: 'machine' });
    node?.blocks.clear();
    if (node !== undefined) node.diskId = 'disk-2';
    made.run(6_000);
    made.world.restart(id);
    made.run(8_000);
    expect(node?.blocks.has(block.id)).toBe(true);
  });

  it('states a loss once, and tries no more', () => {
    const made = cluster();
    const owners = made.map().partitions[0]?.replicas ?? [];
    const { block, request } = made.write('k');
    made.ask(request);
    for (const id of owners) {
      const node = made.nodes.get(id);
      made.world.crash(id, { mode: 'machine' });
      node?.blocks.clear();
      if (node !== undefined) node.diskId = 'disk-2';
    }
    made.run(6_000);
    for (const id of owners) made.world.restart(id);
    made.run(30_000);
    expect(made.eventsOf('lost')).toEqual([{ kind: 'lost', id: block.id, partition: 0, holders: [], heldBy: [] }]);
    expect(made.eventsOf('move-started')).toEqual([]);
  });
});
