import { describe, expect, it } from 'vitest';
import { TestCluster } from './testdata/test-cluster.ts';

const ZONES = { 'data-1': 'a', 'data-2': 'b', 'data-3': 'c' };

/** A cluster that holds an object, whose only metadata node has lost its disk. */
function forgetful(): TestCluster {
  const made = new TestCluster({ orphans: { graceMs: 5_000, mismatchMs: 1_000, everyMs: 5_000 } });
  for (const [id, zone] of Object.entries(ZONES)) made.addNode(id, zone);
  made.run(2_000);
  expect(made.put('k')).toMatchObject({ kind: 'object.committed' });
  made.world.crash('metadata-1', { mode: 'machine' });
  made.world.wipeDisk('metadata-1');
  return made;
}

function holders(made: TestCluster): readonly string[] {
  return [...made.nodes.values()].filter(({ blocks }) => blocks.has('b1')).map(({ id }) => id);
}

describe('a metadata service of one that has lost its disk', () => {
  it('bootstraps no second cluster, and says why', () => {
    const made = forgetful();
    made.world.restart('metadata-1');
    made.run(20_000);
    expect(made.ask({ kind: 'object.lookup', key: 'k' })).toBe('refused');
    expect(made.eventsOf('process-ended').at(-1)).toMatchObject({
      cause: 'abort',
      reason: expect.stringMatching(/^metadata log: found an empty disk, accepted: the one that metadata-1 had before/),
    });
    expect(holders(made)).toHaveLength(3);
  });

  it('on a blank machine does not adopt the nodes of the old cluster, so nothing is deleted', () => {
    const made = forgetful();
    const { cluster } = made.nodes.get('data-1') ?? {};
    // Another machine of the same name, which was never started.
    made.world.node('metadata-1').incarnation = 0;
    made.world.restart('metadata-1');
    made.run(10_000);
    // The key may exist in the old cluster, so "missing" would be a wrong answer.
    for (const question of [
      { kind: 'object.lookup', key: 'k' },
      { kind: 'object.list', prefix: '', after: '', limit: 9 },
      { kind: 'map.get', knownEpoch: 0 },
    ] as const)
      expect(made.ask(question)).toMatchObject({ kind: 'metadata.unavailable' });
    for (const [id, zone] of Object.entries(ZONES)) made.addNode(`new-${id}`, zone);
    made.run(60_000);
    const map = made.map();
    expect(map.nodes.map(({ id }) => id)).toEqual(['new-data-1', 'new-data-2', 'new-data-3']);
    expect(made.nodes.get('new-data-1')?.cluster).not.toBe(cluster);
    for (const id of Object.keys(ZONES)) {
      const { refusals = [] } = made.nodes.get(id) ?? {};
      expect(refusals.at(-1)).toMatch(new RegExp(`^cluster: found ${cluster} on the disk of ${id}, accepted: `));
    }
    expect(holders(made)).toEqual(Object.keys(ZONES));
  });
});
