import { describe, expect, it } from 'vitest';
import { Rig } from './testdata/data-node-rig.ts';
import { ReadFailure } from './testdata/disk-overlays.ts';
import { testBlock } from './testdata/test-block.ts';

describe('a block that is here, but that the disk does not read', () => {
  it.each([
    ['stays while the error may pass', 0, { state: 'failed', copiedBlocks: 0 }, false],
    ['is written anew once it has long been unreadable', 3, { state: 'done', copiedBlocks: 1 }, true],
  ])('%s', (_, failedReads, report, isRewritten) => {
    const rig = new Rig({ nodes: 2, config: { unreadableMs: 1_000, segmentBytes: 4_096, scrub: 'off' } });
    const block = testBlock('c.1.1.');
    for (const node of ['data-1', 'data-2']) rig.add(block, node);
    // A restart verifies only the newest segments.
    for (let n = 0; n < 4; n++) rig.add(testBlock(`c.2.${n}.`, 40, 5_000));
    rig.restart();
    rig.node().disk.overlays.add(new ReadFailure('c.1.1.'));
    for (let n = 0; n < failedReads; n++) {
      rig.read(block);
      rig.run(1_000);
    }
    const accepted = rig.storeEvents('block-accepted').length;
    rig.metadata.commands.push({
      kind: 'transfer',
      commandId: 1,
      transferId: 5,
      partition: 7,
      cause: 'repair',
      blocks: [block.ref],
      sources: ['data-2'],
      bytesPerSecond: 1e9,
      fillTo: 1,
    });
    rig.run(5_000);
    const reports = rig.metadata.beats.flatMap(({ id, transfers }) => (id === 'data-1' ? transfers : []));
    expect(reports.at(-1)).toMatchObject(report);
    expect(rig.storeEvents('block-accepted').length > accepted).toBe(isRewritten);
  });
});
