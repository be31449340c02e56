import { expect, it } from 'vitest';
import { parseMetadataConfig } from '../config.ts';
import { newNodeRecord } from '../state/node-table.ts';
import { MetadataState } from '../state/state.ts';
import { PlacementTargets } from './placement-targets.ts';

it('targets that were reached are not once a member is replaced, though the map stays the same', () => {
  const settings = parseMetadataConfig({ members: ['m'], partitions: 16 });
  const state = new MetadataState(settings);
  const record = (id: string) =>
    newNodeRecord(
      { id, diskId: id, incarnation: 1, zone: id, rack: id, host: id, weight: 1, capacityBytes: 1 },
      'up',
      0,
    );
  for (const id of ['a', 'b', 'c', 'd']) state.nodes.put(record(id));
  const targets = new PlacementTargets(settings, state);
  for (const partition of state.partitions) partition.replicas = targets.current()[partition.number] ?? [];
  state.restoreMap(1);
  expect(targets.areReached()).toBe(true);

  state.nodes.put({ ...record('d'), replaced: true });
  state.revision += 1;
  expect(targets.areReached()).toBe(false);
});
