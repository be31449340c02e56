import { describe, expect, it } from 'vitest';
import { type Code, codeOf } from '../../algorithms/codes/code.ts';
import type { NodeId } from '../../host.ts';
import { ModelledStore, PUTS } from '../testdata/modelled-store.ts';

const SETTLE_MS = 30_000;

/** A store with one partition, whose first owner is `node`. */
class OnePartition extends ModelledStore {
  readonly node: NodeId;

  constructor(code: Code, ofMetadata: object = {}) {
    super(code, PUTS, { partitions: 1, replaceAfterMs: 10_000, dropGraceMs: 2_000, ...ofMetadata });
    this.node = this.owners()[0] ?? '';
  }

  owners(): readonly NodeId[] {
    return this.status().map.partitions[0]?.replicas ?? [];
  }

  crash(nodes: readonly NodeId[]): void {
    for (const id of nodes) this.world.crash(id, { mode: 'process' });
    this.run(6_000);
  }

  start(nodes: readonly NodeId[], thenMs = SETTLE_MS): void {
    for (const id of nodes) this.world.start(id);
    this.run(thenMs);
  }

  wipe(nodes: readonly NodeId[]): void {
    this.crash(nodes);
    for (const id of nodes) this.world.wipeDisk(id);
    this.start(nodes, 5_000);
  }

  drain(): void {
    expect(this.ask({ kind: 'admin.drain', node: this.node, epoch: 'any' })?.kind).toBe('admin.done');
  }

  runUntil(isReached: () => boolean): void {
    for (let steps = 0; !isReached(); steps++, this.run(50)) if (steps > 2_000) throw new Error('never reached');
  }

  choices(): string[] {
    return this.events.flatMap((event) => (event.kind === 'decision' && event.by === 'inventory' ? event.chose : []));
  }
}

/** A store whose drained node has left while it was down, so its disk still has the partition. */
function afterLeaving(code = codeOf(1, 1), ofMetadata: object = {}): OnePartition {
  const store = new OnePartition(code, ofMetadata);
  store.crash([store.node]);
  store.drain();
  store.run(SETTLE_MS);
  expect(store.statusOf(store.node)?.membership).toBe('left');
  return store;
}

describe('an old disk that is put back after its partition has moved away', () => {
  it.each([
    ['one copy', codeOf(1, 0)],
    ['two copies', codeOf(1, 1)],
  ])('gives back the lost objects, but no deleted one, under %s', (_, code) => {
    const store = new OnePartition(code);
    const oldDisk = store.world.imageOf(store.node);
    store.wipe(store.owners());
    store.ask({ kind: 'admin.weight', node: store.node, weight: 0.001, epoch: 'any' });
    store.run(SETTLE_MS);
    store.write([[3, null]]);
    expect([store.status().lostBlocks, store.owners().includes(store.node)]).toEqual([PUTS.length - 1, false]);
    store.crash([store.node]);
    store.world.swapDisk(oldDisk, 'original');
    store.start([store.node]);
    store.verify();
    expect(store.status().lostBlocks).toBe(0);
  });
});

describe('old disks whose nodes have taken other positions of the stripe', () => {
  /** Puts the disks of a 2+1 stripe into other owners, as `order` says; null is an empty disk. */
  function withShards(order: readonly (number | null)[], thenMs = SETTLE_MS): OnePartition {
    const store = new OnePartition(codeOf(2, 1));
    const owners = store.owners();
    store.crash(owners);
    const images = owners.map((id) => store.world.imageOf(id));
    for (const [position, id] of owners.entries()) {
      const image = images[order[position] ?? -1];
      if (image === undefined) store.world.wipeDisk(id);
      else store.world.swapDisk({ ...image, id }, 'original');
    }
    store.start(owners, thenMs);
    return store;
  }

  it.each([
    ['one of the last two shards is misplaced', [null, 0, 2]],
    ['the last two shards have changed places', [1, 0, null]],
    ['all shards are misplaced', [1, 2, 0]],
  ])('give back every object if %s', (_, order) => {
    const store = withShards(order);
    store.verify();
    expect(store.status()).toMatchObject({ lostBlocks: 0, partitionsLacking: [1, 0, 0, 0] });
  });

  it('keep a misplaced shard that is too little by itself', () => {
    const store = withShards([null, 0, null]);
    expect(store.status().lostBlocks).toBe(PUTS.length);
    expect(store.events.filter(({ kind }) => kind === 'block-removed' || kind === 'copied')).toEqual([]);
  });
});

describe('a former owner of a partition with lost blocks', () => {
  it.each([
    ['two copies', codeOf(1, 1), 0],
    ['2+1, with the last shards of those blocks', codeOf(2, 1), 1],
  ])('leaves, keeps its files, and is not adopted and dropped in a circle under %s', (_, code, survivors) => {
    const store = new OnePartition(code);
    store.wipe(store.owners().slice(survivors));
    store.write([[100, 100]]);
    store.drain();
    store.run(SETTLE_MS);
    expect([store.statusOf(store.node)?.membership, store.choices()]).toEqual(['left', ['leave alone']]);
    expect(store.events.filter(({ kind }) => kind === 'block-removed')).toEqual([]);
  });

  it('gives its shards back if their new owner loses them', () => {
    const store = new OnePartition(codeOf(2, 1));
    const [, second = '', third = ''] = store.owners();
    const oldDisk = store.world.imageOf(second);
    store.wipe([second, third]);
    store.drain();
    store.run(SETTLE_MS);
    store.wipe(store.owners().slice(0, 1));
    store.crash([second]);
    store.world.swapDisk(oldDisk, 'original');
    store.start([second]);
    store.verify();
  });
});

describe('a node that has left and starts again', () => {
  it('drops its copy unseen if the owners are whole', () => {
    const store = afterLeaving();
    store.start([store.node]);
    expect(store.choices()).toEqual(['drop']);
  });

  it('gives back lost blocks, and counts as draining until the owners have them', () => {
    const store = afterLeaving();
    store.wipe(store.owners());
    store.start([store.node], 0);
    store.runUntil(() => store.status().lostBlocks === 0);
    expect(store.statusOf(store.node)?.membership).toBe('draining');
    store.run(SETTLE_MS);
    expect(store.statusOf(store.node)?.membership).toBe('left');
    store.crash([store.node]);
    store.verify();
  });

  it('gives back a shard that the others need', () => {
    const store = afterLeaving(codeOf(2, 1));
    store.wipe(store.owners().slice(0, 2));
    expect(store.status().lostBlocks).toBe(PUTS.length);
    store.start([store.node]);
    store.verify();
  });

  it('keeps its copy while the owners are down', () => {
    const store = afterLeaving();
    const owners = store.owners();
    store.crash(owners);
    store.start([store.node]);
    store.wipe(owners);
    store.run(SETTLE_MS);
    store.verify();
  });

  it('is found down if it stops with blocks that only it has, and these count as lost again', () => {
    const store = afterLeaving();
    store.wipe(store.owners());
    store.ask({ kind: 'admin.pause', what: 'repair', paused: true, epoch: 'any' });
    store.start([store.node]);
    expect(store.status().lostBlocks).toBe(0);
    store.crash([store.node]);
    store.run(SETTLE_MS);
    expect(store.statusOf(store.node)).toMatchObject({ liveness: 'down', membership: 'draining' });
    expect(store.status().lostBlocks).toBe(PUTS.length);
  });

  it('has left again if it stops after the owners have their blocks', () => {
    const store = afterLeaving(codeOf(1, 1), { dropGraceMs: 20_000 });
    store.wipe(store.owners());
    store.start([store.node], 10_000);
    store.crash([store.node]);
    expect(store.statusOf(store.node)?.membership).toBe('draining');
    store.run(SETTLE_MS);
    expect(store.statusOf(store.node)?.membership).toBe('left');
  });
});

describe('a former owner that is down', () => {
  function afterMove(change: (store: OnePartition) => void, dropGraceMs: number): OnePartition {
    const store = new OnePartition(codeOf(1, 0), { dropGraceMs });
    change(store);
    store.runUntil(() => !store.owners().includes(store.node));
    return store;
  }

  it('does not leave while the new owner is down too', () => {
    const store = afterMove((made) => made.drain(), 60_000);
    store.crash(store.owners());
    store.crash([store.node]);
    expect(store.statusOf(store.node)).toMatchObject({ liveness: 'down', membership: 'draining' });
  });

  it('does not carry out a drop that was decided before blocks were lost', () => {
    const lighten = (store: OnePartition) =>
      store.ask({ kind: 'admin.weight', node: store.node, weight: 0.001, epoch: 'any' });
    const store = afterMove(lighten, 200);
    store.crash([store.node]);
    store.wipe(store.owners());
    expect(store.status().lostBlocks).toBe(PUTS.length);
    store.start([store.node]);
    store.verify();
  });

  it('does not carry out a drop while all owners are down, since their disks may be dead', () => {
    const store = new OnePartition(codeOf(1, 1), { dropGraceMs: 200, replaceAfterMs: 60_000 });
    store.ask({ kind: 'admin.weight', node: store.node, weight: 0.001, epoch: 'any' });
    store.runUntil(() => !store.owners().includes(store.node));
    const owners = store.owners();
    store.crash([store.node]);
    store.crash(owners);
    for (const id of owners) store.world.wipeDisk(id);
    store.start([store.node], 5_000);
    store.start(owners);
    store.verify();
  });
});
