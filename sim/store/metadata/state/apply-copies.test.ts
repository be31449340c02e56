import { describe, expect, it } from 'vitest';
import { quorumOf } from '../../../algorithms/cluster-map.ts';
import { itemAt } from '../../../base/collections.ts';
import { options } from '../testdata/random-commands.ts';
import { MetadataMachine } from './apply.ts';
import type { Command, CommandOf } from './commands.ts';

const NODES = ['a', 'b', 'c', 'd'];
const { graceMs } = options.orphans;

/** Two partitions on the first `replication` of four nodes. */
class Log {
  readonly machine: MetadataMachine;
  atMs = 0;
  #revision = 0;

  constructor(replication: number, writeQuorum: number, dataShards = 1) {
    this.machine = new MetadataMachine({ ...options, replication, writeQuorum, dataShards });
    for (const id of NODES) {
      const node = { id, diskId: id, incarnation: 1, zone: id, rack: id, host: id, weight: 1, capacityBytes: 1 };
      this.apply({ kind: 'node.register', atMs: 0, node, knownDisk: '', liveness: 'up' });
    }
    const owners = NODES.slice(0, replication);
    this.apply({ kind: 'map.create', atMs: 0, owners: [owners, owners] });
  }

  apply(command: Command) {
    return this.machine.apply(++this.#revision, command);
  }

  order(replication: number, writeQuorum: number) {
    return this.apply({ kind: 'replication.set', atMs: this.atMs, replication, writeQuorum, epoch: 'any' });
  }

  change(change: Partial<CommandOf<'moves.change'>>) {
    return this.apply({ kind: 'moves.change', atMs: this.atMs, begin: [], end: [], drop: [], ...change });
  }

  begin(partition: number, to: string): void {
    this.change({ begin: [{ transferId: 1, partition, from: 'a', to, cause: 'new-copy', why: '' }] });
  }

  end(): void {
    this.change({ end: [{ transferId: 1, outcome: 'done', why: '', blocks: 0, bytes: 0 }] });
  }

  copy(partition: number, ...receivers: string[]): void {
    for (const to of receivers) {
      this.begin(partition, to);
      this.end();
    }
  }

  /** @returns whether a block that these nodes have acknowledged is committed. */
  commit(partition: number, ...acked: string[]): boolean {
    const id = `b.1.${this.#revision}`;
    const upload = { sizeBytes: 1, blocks: [{ id, partition, sizeBytes: 1, checksum: 1 }], acked: [acked] };
    const write = { atMs: this.atMs, key: id, condition: { kind: 'none' }, token: id } as const;
    return this.apply({ kind: 'object.commit', ...write, ...upload }).kind === 'object.committed';
  }

  takeDown(node: string): void {
    this.apply({ kind: 'nodes.liveness', atMs: 0, changes: [{ node, incarnation: 1, liveness: 'down', why: '' }] });
  }

  /** As gateways see them: `W/N` of each partition. */
  quorums(): string[] {
    const { map } = this.machine.state;
    return map.partitions.map((entry) => `${quorumOf(map, entry)}/${entry.replicas.length}`);
  }

  owners(partition: number): readonly string[] {
    return itemAt(this.machine.state.partitions, partition).replicas;
  }
}

describe('the quorum of a partition', () => {
  it('rises only when it has all its owners', () => {
    const log = new Log(1, 1);
    log.order(3, 2);
    log.copy(0, 'b');
    expect(log.quorums()).toEqual(['1/2', '1/1']);
    log.copy(0, 'c');
    expect(log.quorums()).toEqual(['2/3', '1/1']);
  });

  it('falls only with its trim', () => {
    const log = new Log(3, 2);
    log.order(1, 1);
    log.change({ trim: [{ partition: 0, keep: ['b'] }] });
    expect(log.quorums()).toEqual(['1/1', '2/3']);
    expect([log.commit(0, 'b'), log.commit(1, 'b')]).toEqual([true, false]);
  });

  it('stays when a second order follows the first at once', () => {
    const log = new Log(1, 1);
    log.order(3, 2);
    for (const partition of [0, 1]) log.copy(partition, 'b', 'c');
    log.order(4, 3);
    expect(log.quorums()).toEqual(['2/3', '2/3']);
  });

  it('stays its own when a second order comes in the midst of the first, also in a snapshot', () => {
    const log = new Log(1, 1);
    log.order(3, 2);
    log.copy(0, 'b', 'c');
    log.order(2, 2);
    expect(log.quorums()).toEqual(['2/3', '1/1']);
    log.machine.restore([...log.machine.snapshot()]);
    expect(log.quorums()).toEqual(['2/3', '1/1']);
    log.copy(1, 'b');
    log.change({ trim: [{ partition: 0, keep: ['a', 'c'] }] });
    expect([log.quorums(), log.machine.state.offWidth()]).toEqual([['2/2', '2/2'], []]);
  });

  it('does not rise at a width that it only passes after down and up', () => {
    const log = new Log(3, 3);
    log.order(2, 1);
    log.change({ trim: [{ partition: 0, keep: ['a', 'b'] }] });
    log.order(4, 2);
    log.copy(0, 'c');
    expect(log.quorums()).toEqual(['1/3', '3/3']);
  });
});

it('a commit may use the former quorum for one upload’s time after its own partition has changed', () => {
  const log = new Log(1, 1);
  log.order(2, 2);
  log.copy(0, 'b');
  log.atMs = graceMs - 1;
  expect(log.commit(0, 'a')).toBe(true);
  log.atMs = graceMs;
  log.copy(1, 'b');
  expect([log.commit(0, 'a'), log.commit(0, 'a', 'b'), log.commit(1, 'a')]).toEqual([false, true, true]);
});

describe('a new copy', () => {
  it('is no owner without its blocks, even if their only owner is down', () => {
    const log = new Log(1, 1);
    log.commit(0, 'a');
    log.order(2, 2);
    log.begin(0, 'b');
    log.takeDown('a');
    log.end();
    expect(log.owners(0)).toEqual(['a']);
  });

  it('is no owner if the order was taken back meanwhile', () => {
    const log = new Log(2, 2);
    log.order(3, 2);
    log.begin(0, 'c');
    log.order(2, 2);
    log.end();
    expect(log.owners(0)).toEqual(['a', 'b']);
  });
});

it.each([
  ['a stale owner', ['a', 'c']],
  ['an owner that is down', ['a', 'd']],
  ['too few owners', ['a']],
  ['an owner twice', ['a', 'a']],
])('a trim that would keep %s is skipped', (_, keep) => {
  const log = new Log(4, 2);
  log.commit(0, 'a', 'b', 'd');
  log.takeDown('d');
  log.atMs = options.stragglerGraceMs;
  log.order(2, 2);
  log.change({ trim: [{ partition: 0, keep }] });
  expect(log.owners(0)).toEqual(NODES);
  log.change({ trim: [{ partition: 0, keep: ['a', 'b'] }] });
  expect(log.owners(0)).toEqual(['a', 'b']);
});

it.each([
  [new Log(2, 2), 5, 2, 'copies: found 5, accepted: at most the 4 members'],
  [new Log(2, 2), 3, 4, 'writeQuorum: found 4, accepted: at most copies, 3'],
  [new Log(3, 3, 2), 4, 3, 'two variants, each with its own cluster.code'],
])('order %# is refused, and changes nothing', (log, replication, writeQuorum, detail) => {
  const { map } = log.machine.state;
  expect(log.order(replication, writeQuorum)).toEqual({ kind: 'refused', detail: expect.stringContaining(detail) });
  expect(log.machine.state.map).toBe(map);
});
