import { describe, expect, it } from 'vitest';
import { type MetadataConfig, parseMetadataConfig } from '../config.ts';
import { MisplacedShards } from '../leader/misplaced-shards.ts';
import { UnreadableCopies } from '../leader/unreadable-copies.ts';
import { newNodeRecord } from '../state/node-table.ts';
import { MetadataState } from '../state/state.ts';
import type { FakeDataNode } from '../testdata/planned-data-node.ts';
import { TestCluster } from '../testdata/test-cluster.ts';
import { restoresReads } from './move-check.ts';
import { repairTasks } from './repair-queue.ts';
import { TransferTable } from './transfer-table.ts';

/** Six nodes in as many zones, with one block in each of eight partitions. */
function cluster(config: Partial<MetadataConfig> = {}): TestCluster {
  const made = new TestCluster({ expectedNodes: 6, replaceAfterMs: 10_000, ...config });
  for (let i = 1; i <= 6; i++) made.addNode(`data-${i}`, `z${i}`);
  made.run(2_000);
  for (let partition = 0; partition < 8; partition++) made.put(`k${partition}`, { partition });
  return made;
}

function whole(made: TestCluster): boolean {
  return made.map().partitions.every(({ replicas, joining }, number) => {
    const blocks = [...made.blocks.values()].filter(({ partition }) => partition === number);
    const has = (node: string) => blocks.every(({ id }) => made.nodes.get(node)?.blocks.has(id));
    return joining.length === 0 && replicas.every((node) => made.world.node(node).running && has(node));
  });
}

describe('the repair queue', () => {
  it('puts what has the fewest good copies first, then the oldest', () => {
    const state = new MetadataState(parseMetadataConfig({ members: ['m'], partitions: 4 }));
    for (const id of ['a', 'b', 'c']) {
      const place = { zone: id, rack: 'r', host: id, weight: 1, capacityBytes: 1 };
      state.nodes.put({
        ...newNodeRecord({ id, diskId: 'd', incarnation: 1, ...place }, 'up', 0),
        membership: 'active',
      });
    }
    const lack = (number: number, node: string, block: string, atMs: number) => {
      const partition = state.partition(number);
      if (partition === undefined) throw new Error('no partition');
      partition.replicas = ['a', 'b', 'c'];
      if (!partition.blocks.has(block)) {
        partition.add({ id: block, partition: number, sizeBytes: 1, checksum: 1 }, ['a', 'b', 'c'], 0);
      }
      partition.lacking(node, block, atMs);
    };
    lack(0, 'a', 'x', 50);
    lack(1, 'a', 'y', 40);
    lack(2, 'a', 'z', 90);
    lack(2, 'b', 'z', 95);
    lack(3, 'c', 'w', 200);
    const order = repairTasks(
      { state, unreadable: new UnreadableCopies(state), misplaced: new MisplacedShards(state) },
      100,
    ).map(({ partition, node, remaining }) => `${partition} ${node} ${remaining}`);
    expect(order).toEqual(['2 a 1', '2 b 1', '1 a 2', '0 a 2']);
  });
});

describe('tokens', () => {
  const transfer = (transferId: number, cause: 'repair' | 'load', from: string, to: string) => {
    const rest = {
      kind: 'move',
      partition: transferId,
      state: 'ordered',
      attempts: 1,
      ordered: [],
      detail: '',
    } as const;
    const counts = { commandId: 0, reportedMs: 0, blocks: 0, bytes: 0, earlierBlocks: 0, earlierBytes: 0 };
    return { ...rest, ...counts, transferId, cause, from, to, reads: [from] };
  };

  it('count a transfer once in all and once at either end, and come back when it closes', () => {
    const table = new TransferTable();
    const first = transfer(1, 'repair', 'a', 'b');
    const second = transfer(2, 'load', 'b', 'c');
    table.open(first);
    table.open(second);
    expect([table.repairs, table.moves]).toEqual([1, 1]);
    expect(['a', 'b', 'c'].map((node) => table.load(node))).toEqual([1, 2, 1]);
    table.setReads(first, ['c']);
    expect(['a', 'b', 'c'].map((node) => table.load(node))).toEqual([0, 2, 2]);
    table.close(first);
    table.close(first);
    expect([table.repairs, table.moves]).toEqual([0, 1]);
    expect(['a', 'b', 'c'].map((node) => table.load(node))).toEqual([0, 1, 1]);
  });

  it('keep repairs within the limits, in all and for each node', () => {
    const made = cluster({ transfers: { repairs: 3, perNode: 2 } });
    for (const node of made.nodes.values()) node.lazy = true;
    made.world.crash('data-1', { mode: 'machine' });
    made.run(20_000);
    const joining = made.map().partitions.flatMap((entry) => entry.joining);
    expect(joining).toHaveLength(3);
    for (const id of made.nodes.keys()) expect(joining.filter((one) => one === id).length).toBeLessThanOrEqual(2);
    for (const node of made.nodes.values()) node.lazy = false;
    made.run(120_000);
    expect(whole(made)).toBe(true);
  });
});

describe('a repair', () => {
  it('goes on under the next leader where the last one stopped', () => {
    const made = cluster();
    for (const node of made.nodes.values()) node.lazy = true;
    made.world.crash('data-1', { mode: 'machine' });
    made.run(18_000);
    const begun = made.map().partitions.map(({ joining }) => joining.join());
    expect(begun.join('')).not.toBe('');
    made.world.crash('metadata-1', { mode: 'machine' });
    made.run(500);
    made.world.restart('metadata-1');
    for (const node of made.nodes.values()) node.lazy = false;
    made.run(1_500);
    expect(made.map().partitions.map(({ joining }) => joining.join())).toEqual(begun);
    made.run(60_000);
    expect(whole(made)).toBe(true);
    const ended = made.eventsOf('move-ended');
    expect(ended.every(({ outcome }) => outcome === 'done')).toBe(true);
    expect(new Set(ended.map(({ transferId }) => transferId)).size).toBe(ended.length);
  });

  it('copies from holders only that are known to have a good copy', () => {
    const made = cluster();
    const [first = '', second = '', third = ''] = made.map().partitions[0]?.replicas ?? [];
    const [block] = [...made.blocks.values()].filter(({ partition }) => partition === 0);
    for (const id of [first, second]) {
      const node = made.nodes.get(id);
      node?.blocks.delete(block?.id ?? '');
      if (node !== undefined) node.corrupt = [{ id: block?.id ?? '', partition: 0 }];
    }
    made.run(8_000);
    expect(whole(made)).toBe(true);
    const orders = [first, second].flatMap((id) => made.nodes.get(id)?.received ?? []);
    const sources = orders.flatMap((command) => (command.kind === 'transfer' ? [command.sources] : []));
    expect(sources).toContainEqual([third]);
    expect(sources.flat()[0]).toBe(third);
  });

  it('spreads its sources over those that have a copy', () => {
    const made = cluster({ transfers: { perNode: 2 } });
    for (const node of made.nodes.values()) node.lazy = true;
    made.world.crash('data-1', { mode: 'machine' });
    made.run(17_000);
    const orders = [...made.nodes.values()].flatMap(({ received }) => received);
    const sources = orders.flatMap((command) => (command.kind === 'transfer' ? [command.sources[0]] : []));
    expect(new Set(sources).size).toBeGreaterThan(1);
  });
});

describe('a copy that its node cannot read', () => {
  /** The first `count` owners of partition 0 report its block. */
  function reported(made: TestCluster, count: number) {
    const owners = made.map().partitions[0]?.replicas.flatMap((id) => made.nodes.get(id) ?? []) ?? [];
    const blocks = [...made.blocks.values()].filter(({ partition }) => partition === 0);
    for (const node of owners.slice(0, count)) node.unreadable = blocks;
    return owners;
  }
  const transfersTo = (node?: FakeDataNode) => node?.received.filter(({ kind }) => kind === 'transfer');

  it('is written anew from the other owners, once', () => {
    const made = cluster();
    const [bad, ...others] = reported(made, 1);
    made.run(60_000);
    expect(transfersTo(bad)).toMatchObject([
      { partition: 0, sources: expect.arrayContaining(others.map(({ id }) => id)) },
    ]);
    expect(made.view?.backlog()).toMatchObject({ repairs: 0, transfers: [] });
  });

  it('is not lost, even if no owner can read the block', () => {
    const made = cluster();
    for (const node of reported(made, 3)) node.lazy = true;
    made.run(200_000);
    expect(made.eventsOf('lost')).toEqual([]);
    expect(made.eventsOf('move-ended').map(({ outcome }) => outcome)).toContain('failed');
    expect(made.view?.backlog()?.repairs).toBe(3);
  });

  it('is left alone if no live node could replace it', () => {
    const made = cluster({ replaceAfterMs: 600_000 });
    for (const { id } of reported(made, 0).slice(1)) made.world.crash(id, { mode: 'process' });
    made.run(10_000);
    const [last] = reported(made, 1);
    made.run(10_000);
    expect(transfersTo(last)).toEqual([]);
    expect(made.view?.backlog()?.repairs).toBe(0);
  });

  it('moves to another node if its disk has no room for a second one', () => {
    const made = cluster();
    const [bad] = reported(made, 1);
    if (bad) bad.usedBytes = bad.capacityBytes;
    made.run(10_000);
    expect(made.map().partitions[0]?.replicas).not.toContain(bad?.id);
  });

  it('waits for the repairs of missing copies', () => {
    const made = cluster({ transfers: { repairs: 1 } });
    const [node] = reported(made, 1);
    const other = made.map().partitions.findLastIndex(({ replicas }) => replicas.includes(node?.id ?? ''));
    if (node) node.corrupt = [...made.blocks.values()].filter(({ partition }) => partition === other);
    made.run(10_000);
    expect(made.eventsOf('move-started').map(({ partition }) => partition)).toEqual([other, 0]);
  });

  it('keeps a former owner from dropping its copy', () => {
    const made = cluster();
    const [bad, leaving] = reported(made, 1);
    if (bad) bad.lazy = true;
    made.ask({ kind: 'admin.drain', node: leaving?.id ?? '', epoch: 'any' });
    made.run(20_000);
    expect(made.map().partitions[0]?.replicas).not.toContain(leaving?.id);
    expect(made.view?.hasFormerCopy(0)).toBe(true);
    if (bad) bad.lazy = false;
    made.run(60_000);
    expect(made.view?.hasFormerCopy(0)).toBe(false);
  });
});

describe('a former owner that returns', () => {
  it('with the only copy is an owner again at once', () => {
    const made = cluster({ zoneGuard: { maxFraction: 1 } });
    const [first = '', ...others] = made.map().partitions[0]?.replicas ?? [];
    for (const id of [first, ...others]) made.world.crash(id, { mode: 'process' });
    made.run(60_000);
    expect(made.map().partitions[0]?.replicas).not.toContain(first);
    for (const node of made.nodes.values()) node.lazy = true;
    made.world.restart(first);
    made.run(4_000);
    expect(made.map().partitions[0]?.replicas).toContain(first);
  });
});

describe('the nodes that a transfer may use', () => {
  it('include a former owner only if no live owner serves a block', () => {
    const state = new MetadataState(parseMetadataConfig({ members: ['m'], partitions: 1 }));
    const place = { zone: 'z', rack: 'r', host: 'h', weight: 1, capacityBytes: 1 };
    state.nodes.put(newNodeRecord({ id: 'live', diskId: 'd', incarnation: 1, ...place }, 'up', 0));
    const partition = state.partition(0) ?? expect.unreachable();
    partition.replicas = ['live', 'dead'];
    partition.add({ id: 'x', partition: 0, sizeBytes: 1, checksum: 1 }, partition.replicas, 0);
    const move = { partition: 0, from: 'dead', to: 'former' };
    expect(restoresReads(state, move)).toBe(false);
    partition.lacking('live', 'x', 0);
    expect(restoresReads(state, move)).toBe(true);
  });

  it('include nearly full ones for the replica of a dead node', () => {
    const made = cluster();
    for (const node of made.nodes.values()) node.usedBytes = 0.92 * node.capacityBytes;
    made.run(2_000);
    made.world.crash('data-1', { mode: 'process' });
    made.run(40_000);
    expect(whole(made)).toBe(true);
  });

  it('are none once the limit of moves is reached', () => {
    const made = cluster({ transfers: { moves: 1, perNode: 8 } });
    for (const node of made.nodes.values()) node.lazy = true;
    made.ask({ kind: 'admin.drain', node: 'data-1', epoch: 'any' });
    made.run(3_000);
    expect(made.view?.backlog()?.transfers).toHaveLength(1);
  });
});

describe('a partition that is handed back', () => {
  it('stays in distinct zones', () => {
    const made = new TestCluster({ expectedNodes: 6, replaceAfterMs: 10_000, zoneGuard: { maxFraction: 1 } });
    for (let i = 1; i <= 6; i++) made.addNode(`data-${i}`, `z${i % 3}`);
    made.run(2_000);
    made.put('k', { partition: 0 });
    const owners = made.map().partitions[0]?.replicas ?? [];
    for (const id of owners) made.world.crash(id, { mode: 'process' });
    made.run(60_000);
    for (const node of made.nodes.values()) node.lazy = true;
    const last = [...owners].sort().at(-1) ?? '';
    made.world.restart(last);
    made.run(4_000);
    const now = made.map().partitions[0]?.replicas ?? [];
    expect(now).toContain(last);
    expect(new Set(now.map((id) => made.nodes.get(id)?.zone)).size).toBe(3);
  });
});

describe('the pause after failed transfers', () => {
  it('grows to twice backoffMs, and no further', () => {
    const made = cluster({ transfers: { attempts: 1, silenceMs: 1_000 } });
    const node = made.nodes.get(made.map().partitions[0]?.replicas[0] ?? '');
    if (node === undefined) throw new Error('no owner');
    node.lazy = true;
    node.unreadable = [...made.blocks.values()].filter(({ partition }) => partition === 0);
    made.run(14_000);
    expect(made.eventsOf('move-started')).toHaveLength(2);
    made.run(220_000);
    expect(made.eventsOf('move-started')).toHaveLength(12);
  });
});
