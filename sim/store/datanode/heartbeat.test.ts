import { expect, it } from 'vitest';
import { Rig } from './testdata/data-node-rig.ts';
import { testBlock } from './testdata/test-block.ts';

it('charges the network for each entry of a heartbeat', () => {
  const rig = new Rig();
  rig.run(2_000);
  const empty = rig.metadata.lastBeat();
  rig.add(testBlock('c.1.1'));
  rig.run(2_000);
  const { digests, traffic = [], controlBytes } = rig.metadata.lastBeat();
  expect(digests).toHaveLength(1);
  expect(controlBytes).toBe(Number(empty.controlBytes) + 16 * (1 + traffic.length));
});
