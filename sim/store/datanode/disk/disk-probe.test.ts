import { describe, expect, it } from 'vitest';
import type { DiskOperation } from '../../../simulator/disk/disk-operation.ts';
import { Rig } from '../testdata/data-node-rig.ts';
import { ReadFailure } from '../testdata/disk-overlays.ts';
import { isBlock, testBlock } from '../testdata/test-block.ts';

const FIRST = testBlock('c.1.0.');

/** A node with some blocks, whose first read has just failed. */
function failing(blocks: number, fails: (operation: DiskOperation) => boolean) {
  const rig = new Rig({ config: { scrub: 'off' } });
  for (let n = 0; n < blocks; n++) rig.add(testBlock(`c.1.${n}.`));
  const overlay = { apply: (operation: DiskOperation) => fails(operation) && new ReadFailure().apply(operation) };
  rig.node().disk.overlays.add(overlay);
  expect(rig.read(FIRST)).toMatchObject({ refusal: 'io-error' });
  return { rig, recover: () => rig.node().disk.overlays.remove(overlay) };
}

describe('a disk that fails reads', () => {
  it.each([1, 20])('ends the process if it reads none of %d blocks for unreadableMs, and keeps them', (blocks) => {
    const { rig, recover } = failing(blocks, () => true);
    rig.run(59_000);
    expect(rig.node().state).toBe('up');
    rig.run(2_000);
    expect(rig.node().state).toBe('down');
    recover();
    rig.restart();
    expect(isBlock(rig.read(FIRST), FIRST)).toBe(true);
  });

  it('is not dead while it answers one read in twenty', () => {
    let reads = 0;
    const { rig } = failing(20, ({ kind }) => kind === 'read' && ++reads % 20 !== 0);
    for (let n = 0; n < 20; n++) {
      rig.read(FIRST);
      rig.run(10_000);
    }
    expect(rig.node().state).toBe('up');
  });

  it.each([
    [4, 'up'],
    [5, 'down'],
  ])('in its whole log of %d blocks, but nowhere else, leaves the node %s', (blocks, state) => {
    const { rig } = failing(blocks, ({ fileName }) => fileName.startsWith('segment-'));
    rig.run(100_000);
    expect(rig.node().state).toBe(state);
  });

  it('in one block, however often, is not even suspect', () => {
    const { rig, recover } = failing(20, () => true);
    recover();
    rig.node().disk.overlays.add(new ReadFailure(FIRST.ref.id));
    for (let n = 0; n < 100; n++) {
      rig.read(FIRST);
      rig.run(1_000);
    }
    expect(rig.metadata.lastBeat()).toMatchObject({ diskErrors: 101, diskFailing: false });
  });
});
