import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { metadataNode } from './metadata-node.ts';
import { cluster, zonesOf } from './testdata/small-cluster.ts';
import { TestCluster } from './testdata/test-cluster.ts';

describe('settings', () => {
  it.each([
    [{ replaceAfterMs: 6_000 }, 'replaceAfterMs: found 6000, accepted: at least twice downAfterMs, 10000'],
    [{ leaseMs: 2_000 }, 'leaseMs: found 2000, accepted: at least 3 heartbeats, 3000'],
    [{ partitions: 100 }, 'partitions: found 100, accepted: a power of two'],
    [{ members: ['a', 'b'] }, 'members: found 2, accepted: 1, 3 or 5 members'],
    [{ members: ['a', 'b', 'a'] }, 'members: found a, b, a, accepted: distinct names'],
    [{ heartbeatMs: 0 }, 'heartbeatMs: found 0, accepted: more than 0'],
    [{ placement: { name: 'rign' } }, 'did you mean "ring"'],
    [{ rebalancer: { name: 'placement-targt' } }, 'did you mean "placement-target"'],
    [{ capacity: { nearFull: 0.95, noBackfill: 0.9 } }, 'nearFull ≤ noBackfill ≤ readOnly'],
  ])('refuses %j, naming the field', (wrong, message) => {
    expect(() => metadataNode({ members: ['m'], ...wrong })).toThrow(message);
  });
});

describe('the first map', () => {
  it('is made when the expected nodes have registered, in distinct zones; before, requests are turned away', () => {
    const made = new TestCluster({ expectedNodes: 3 });
    made.addNode('data-1', 'a');
    made.addNode('data-2', 'b');
    made.run(3_000);
    expect(made.ask({ kind: 'map.get', knownEpoch: 0 })).toMatchObject({ kind: 'metadata.unavailable' });
    made.addNode('data-3', 'c');
    made.run(1_000);
    const map = made.map();
    expect(map.epoch).toBe(1);
    expect(map.nodes.map((node) => node.membership)).toEqual(['active', 'active', 'active']);
    expect(map.partitions.map(({ replicas }) => zonesOf(made, replicas))).toEqual(Array(8).fill(3));
    // A process that asked before the first map existed is notified of it.
    expect(made.client.notices).toContainEqual({ kind: 'map.changed', epoch: 1 });
  });

  it('is kept over a restart of the metadata node', () => {
    const made = cluster();
    const before = made.map();
    made.world.crash('metadata-1', { mode: 'machine' });
    made.run(1_000);
    made.world.restart('metadata-1');
    made.run(3_000);
    expect(made.map()).toEqual(before);
    expect(made.eventsOf('election')).toMatchObject([{ term: 1 }, { term: 2 }]);
  });
});

describe('whatever crashes', () => {
  it('an acknowledged commit is found again, at every crash of the metadata node', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1, maxLength: 5 }),
        fc.nat(1_000),
        (waits, seed) => {
          const made = new TestCluster({ expectedNodes: 3, snapshotBytes: 2_048 }, `crash-${seed}`);
          for (const [id, zone] of [
            ['data-1', 'a'],
            ['data-2', 'b'],
            ['data-3', 'c'],
          ] as const)
            made.addNode(id, zone);
          made.run(2_000);
          const sent = new Map<string, number>();
          for (const [round, wait] of waits.entries()) {
            for (let i = 0; i < 10; i++) sent.set(`${round}-${i}`, made.send(made.write(`${round}-${i}`).request));
            made.run(wait / 10);
            made.world.crash('metadata-1', { mode: 'machine' });
            made.world.restart('metadata-1');
            made.run(1_000);
          }
          for (const [key, tag] of sent) {
            const answer = made.answer(tag);
            if (typeof answer !== 'object' || answer.kind !== 'object.committed') continue;
            expect(made.ask({ kind: 'object.lookup', key })).toMatchObject({
              version: { key, generation: answer.generation },
            });
          }
        },
      ),
      { seed: 1, numRuns: 25 },
    );
  });

  it('runs with the same seed have the same events', () => {
    const history = () => {
      const made = cluster({ replaceAfterMs: 10_000 });
      for (let partition = 0; partition < 8; partition++) made.put(`k${partition}`, { partition });
      made.world.crash('data-3', { mode: 'machine' });
      made.run(20_000);
      made.addNode('data-5', 'c');
      made.run(20_000);
      return JSON.stringify(made.events);
    };
    expect(history()).toBe(history());
  });
});
