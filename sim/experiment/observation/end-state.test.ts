import { describe, expect, it } from 'vitest';
import { parseMetadataConfig } from '../../store/metadata/config.ts';
import { MetadataState } from '../../store/metadata/state/state.ts';
import { accountsFor } from '../../store/metadata/view.ts';
import { collectFinalCheckInputs } from './end-state.ts';

describe('leftover data on data nodes', () => {
  it('is unknown to metadata only if no object, no list of orphans and no partition to be dropped accounts for it', () => {
    const held = (id: string, partition: number, quarantined = false) => ({ id, partition, quarantined, ageMs: 1 });
    const inventory = [
      held('kept', 1),
      held('orphan', 1),
      held('former', 5),
      held('corrupt', 1, true),
      held('lost', 1),
      held('garbage', 1),
      held('misplaced', 2),
    ];
    const state = new MetadataState(parseMetadataConfig({ members: ['metadata-1'], partitions: 8 }));
    for (const { id, partition } of [held('kept', 1), held('garbage', 1), held('misplaced', 2)])
      state.partition(partition)?.add({ id, partition, sizeBytes: 1, checksum: 1 }, [], 0);
    state.partition(1)?.former.set('data-1', 0);
    state.partition(1)?.discard('garbage', 0, '', 1);
    state.partition(5)?.dropping.add('data-1');
    // Metadata has ordered its deletion, which is no excuse for keeping it.
    state.condemned.add('orphan', 0);
    const view = {
      revision: 1,
      accountsFor: accountsFor.bind(undefined, state),
      // The order to drop partition 5 is not written yet.
      backlog: () => ({ repairs: 0, moves: 0, transfers: [], orders: [{ node: 'data-1', waiting: 0 }] }),
    };
    const disk = { usedBytes: 0, files: () => [] };
    const world = {
      node: () => ({ state: 'up', disk }),
      nodes: () => [],
      messages: () => ({ sent: 0, delivered: 0, inFlight: 0, dropped: {} }),
    };
    const dataNode = { inventory: () => inventory, charges: () => undefined };
    const cluster = {
      world,
      dataNodes: new Map([['data-1', dataNode]]),
      leader: { node: 'metadata-1', view },
      gatewayViews: new Map(),
    };
    const kernel = { census: () => ({ scheduled: 0, fired: 0, cancelled: 0, pending: 0 }) };
    const [first] = collectFinalCheckInputs(kernel as never, cluster as never).leftovers.inventories;
    expect(first).toMatchObject({ node: 'data-1', blocks: 7, hasOrders: false });
    expect(first?.unknown.map(({ id }) => id)).toEqual(['orphan', 'lost', 'misplaced']);
  });
});
