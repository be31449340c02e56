import { expect, it } from 'vitest';
import { itemAt } from '../../../base/collections.ts';
import { parseMetadataConfig } from '../config.ts';
import { mayCommit } from './apply-partitions.ts';
import { newNodeRecord } from './node-table.ts';
import { MetadataState } from './state.ts';

it.each([
  ['down', ['x'], true],
  ['down', [], false],
  ['up', ['x'], false],
] as const)('a hand-over without a block, from a node that is %s, with %j unreadable: %s', (liveness, ids, may) => {
  const state = new MetadataState(parseMetadataConfig({ members: ['m'], partitions: 1, replication: 2 }));
  for (const id of ['from', 'other', 'to']) {
    const node = { id, diskId: id, incarnation: 1, zone: id, rack: 'r', host: id, weight: 1, capacityBytes: 1 };
    state.nodes.put({ ...newNodeRecord(node, 'up', 0), ...(id === 'from' && { liveness }) });
  }
  const partition = itemAt(state.partitions, 0);
  partition.replicas = ['from', 'other'];
  partition.add({ id: 'x', partition: 0, sizeBytes: 1, checksum: 0 }, partition.replicas, 0);
  partition.beginMove('from', 'to', 0);
  expect(mayCommit(state, { transferId: 1, partition: 0, from: 'from', to: 'to', cause: 'repair', why: '' }, ids)).toBe(
    may,
  );
});
