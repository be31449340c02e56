import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Rig, type RigOptions } from './testdata/data-node-rig.ts';
import { deleteRequest, type TestBlock, testBlock } from './testdata/test-block.ts';

const blocksOf = (sizes: readonly number[]) => sizes.map((size, i) => testBlock(`c.1.${i}`, Math.min(size, 32), size));

/** Loads the blocks, and returns the ids of those that the node has stored and refused. */
function load(rig: Rig, blocks: readonly TestBlock[], forMs = 1_000) {
  const stored: string[] = [];
  const refused: string[] = [];
  rig.processes.get('data-1')?.load(
    blocks.map(({ ref, bytes }) => ({
      ...ref,
      bytes,
      onLoaded: () => stored.push(ref.id),
      onRefused: () => refused.push(ref.id),
    })),
  );
  rig.run(forMs);
  return { stored, refused };
}

const held = (rig: Rig) => [...(rig.processes.get('data-1')?.inventory() ?? [])];

describe('a bulk load', () => {
  it.each<[string, RigOptions]>([
    ['in one segment', {}],
    ['over the end of a segment', { config: { segmentBytes: 400_000 } }],
    ['until the disk is full', { disk: { capacityBytes: 300_000 } }],
  ])('leaves the same blocks and segments as writes of one block each: %s', async (_, options) => {
    const sizes = fc.array(fc.integer({ min: 1, max: 40_000 }), { minLength: 10, maxLength: 20 });
    await fc.assert(
      fc.property(sizes, (drawn) => {
        const blocks = blocksOf(drawn);
        const loaded = new Rig(options);
        const written = new Rig(options);
        const { stored, refused } = load(loaded, blocks);
        const accepted = blocks.filter((block) => written.add(block).kind === 'block.stored');
        expect(stored).toEqual(accepted.map(({ ref }) => ref.id));
        expect(stored.length + refused.length).toBe(blocks.length);
        expect(loaded.segments()).toEqual(written.segments());
        for (const block of accepted) expect(loaded.read(block)).toMatchObject({ body: { bytes: block.bytes } });
        loaded.restart();
        expect(
          held(loaded)
            .map(({ id }) => id)
            .sort(),
        ).toEqual(stored.sort());
      }),
      { seed: 1, numRuns: 20 },
    );
  });

  it('keeps blocks in order, also where some are deleted or written between two loads', () => {
    const rig = new Rig();
    const blocks = blocksOf([10, 20, 30, 40, 50]);
    load(rig, blocks.slice(0, 2));
    rig.ask(deleteRequest(blocks[0] as TestBlock));
    load(rig, blocks.slice(2, 3));
    rig.add(blocks[3] as TestBlock);
    load(rig, blocks.slice(4));
    expect(held(rig).map(({ sizeBytes }) => sizeBytes)).toEqual([20, 30, 40, 50]);
  });

  it('takes as many disk operations for 500 blocks of one segment as for one', () => {
    const eventsFor = (count: number) => {
      const rig = new Rig();
      load(rig, blocksOf(Array(count).fill(100)));
      return rig.kernel.eventCount;
    };
    expect(eventsFor(500)).toBe(eventsFor(1));
  });

  it('counts as durable only after its sync', () => {
    const rig = new Rig({ disk: { syncMs: 50 } });
    const { stored } = load(rig, blocksOf([10, 20]), 10);
    expect([stored, held(rig).map(({ durable }) => durable)]).toEqual([[], [false, false]]);
    rig.run(200);
    expect([stored.length, held(rig).map(({ durable }) => durable)]).toEqual([2, [true, true]]);
  });

  it('is charged for exactly the blocks that survive where it is torn', () => {
    const rig = new Rig();
    load(rig, blocksOf([900_000, 100, 100, 100]));
    rig.world.crash('data-1', { mode: 'machine' });
    rig.tear((rig.segments()[0]?.lengthBytes ?? 0) - 100);
    rig.world.restart('data-1');
    rig.awaitLease('data-1');
    const [large, small] = held(rig);
    expect(held(rig)).toHaveLength(2);
    expect(rig.segments()[0]?.chargedBytes).toBe((large?.diskBytes ?? 0) + (small?.diskBytes ?? 0));
  });

  it('refuses all blocks of an append that finds the disk filled by others', () => {
    const rig = new Rig({ disk: { capacityBytes: 1_000_000 } });
    const { disk } = rig.node();
    const append = disk.append.bind(disk);
    disk.append = (file, bytes, _charge, ...rest) => append(file, bytes, 2_000_000, ...rest);
    expect(load(rig, blocksOf([100, 200]))).toEqual({ stored: [], refused: ['c.1.0', 'c.1.1'] });
    expect(held(rig)).toEqual([]);
  });
});

it('dead blocks leave only garbage, and each call for a compaction frees one segment that has some', () => {
  const rig = new Rig({ config: { segmentBytes: 40_000, compactionLiveShare: 0 } });
  const node = rig.processes.get('data-1');
  const blocks = blocksOf(Array(17).fill(10_000));
  const isDead = (i: number) => [0, 4, 5, 6].includes(i);
  for (const [i, { ref, bytes }] of blocks.entries()) {
    node?.load([{ ...ref, bytes, isDead: isDead(i), onLoaded() {}, onRefused() {} }]);
    rig.run(100);
  }
  const blocksOnDiskAfterCompaction = () => {
    node?.compactEmptiest();
    rig.run(1_000);
    return Math.floor(rig.diskBytes() / 10_000);
  };
  expect(Array.from({ length: 3 }, blocksOnDiskAfterCompaction)).toEqual([14, 13, 13]);
  expect(rig.events.filter(({ event }) => event.kind === 'compacted')).toHaveLength(2);
  rig.restart();
  expect(held(rig)).toHaveLength(13);
});
