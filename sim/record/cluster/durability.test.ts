import { describe, expect, it } from 'vitest';
import { input, map, stage } from '../testdata/recorder-stage.ts';

describe('redundancy', () => {
  it('follows redundancy: crash, loss, repair', () => {
    const { recorder, at, finish } = stage();
    at(
      0,
      'metadata-0',
      map(1, [
        ['data-0', 'data-1'],
        ['data-1', 'data-2'],
        ['data-2', 'data-3'],
        ['data-3', 'data-0'],
      ]),
    );
    recorder.nodeState('data-1', 'down', 2_200);
    recorder.nodeState('data-2', 'paused', 3_100);
    recorder.nodeState('data-2', 'up', 3_900);
    at(
      6_500,
      'metadata-0',
      map(2, [
        ['data-0', 'data-3'],
        ['data-0', 'data-2'],
        ['data-2', 'data-3'],
        ['data-3', 'data-0'],
      ]),
    );
    at(7_200, 'metadata-0', { kind: 'replica', partition: 3, node: 'data-0', complete: false });
    at(7_400, 'metadata-0', { kind: 'replica', partition: 3, node: 'data-0', complete: true });
    const { durability, figures, epochs } = finish();
    expect(durability.underReplicated).toEqual([0, 0, 2, 3, 2, 2, 2, 1, 0, 0]);
    expect(durability.unavailable).toEqual([0, 0, 0, 1, 0, 0, 0, 0, 0, 0]);
    expect(durability.spans).toEqual([
      { level: 'under-replicated', startMs: 2_200, endMs: 6_500, peakPartitions: 3 },
      { level: 'unavailable', startMs: 3_100, endMs: 3_900, peakPartitions: 1 },
      { level: 'under-replicated', startMs: 7_200, endMs: 7_400, peakPartitions: 1 },
    ]);
    expect(figures['timeToFullRedundancyMs']?.value).toBe(4_300);
    expect(figures['underReplicatedSeconds']?.value).toBe(4.5);
    expect(figures['unavailableSeconds']?.value).toBe(0.8);
    expect(epochs.map(({ epoch }) => epoch)).toEqual([1, 2]);
  });

  it('sees no break where one partition recovers in the instant in which another falls behind', () => {
    const { at, finish } = stage();
    const replica = (atMs: number, partition: number, complete: boolean) =>
      at(atMs, 'metadata-0', { kind: 'replica', partition, node: 'data-0', complete });
    const both = ['data-0', 'data-1'];
    at(0, 'metadata-0', map(1, [both, both]));
    replica(2_000, 0, false);
    replica(4_000, 0, true);
    replica(4_000, 1, false);
    replica(7_000, 1, true);
    const { durability, figures } = finish();
    expect(durability.spans).toMatchObject([{ startMs: 2_000, endMs: 7_000 }]);
    expect(figures).toMatchObject({ timeToFullRedundancyMs: { value: 5_000 }, underReplicatedSeconds: { value: 5 } });
    expect(figures['underReplicatedSeconds']?.atLeast).toBeUndefined();
  });

  it('gives the times as lower bounds if the traffic ends first', () => {
    const { recorder, at, tickTo, finish } = stage();
    at(0, 'metadata-0', map(1, [['data-0', 'data-1']]));
    recorder.nodeState('data-0', 'down', 4_000);
    recorder.nodeState('data-1', 'down', 7_000);
    tickTo(10_000);
    recorder.nodeState('data-1', 'up', 11_000);
    expect(finish().figures).toMatchObject({
      underReplicatedSeconds: { value: 6, atLeast: true },
      unavailableSeconds: { value: 3, atLeast: true },
    });
  });

  it('counts a partition as lost when its last disk goes, or the cluster says so', () => {
    const { recorder, at, finish } = stage();
    at(
      0,
      'metadata-0',
      map(1, [
        ['data-0', 'data-1'],
        ['data-2', 'data-3'],
      ]),
    );
    recorder.diskDestroyed('data-0', 1_000);
    recorder.diskDestroyed('data-1', 2_000);
    at(3_500, 'metadata-0', { kind: 'lost', id: 'b', partition: 1 });
    const { durability, figures } = finish();
    expect(durability.lost).toEqual([0, 0, 1, 2, 2, 2, 2, 2, 2, 2]);
    expect(durability.underReplicated.slice(0, 4)).toEqual([0, 1, 1, 2]);
    expect(figures['lostPartitions']?.value).toBe(2);
  });

  it('retracts a loss when a replaced node returns with its disk', () => {
    const { at, finish } = stage();
    const register = (atMs: number, node: string, disk: 'same' | 'new') =>
      at(atMs, 'metadata-0', { kind: 'node-state', node, liveness: 'up', membership: 'active', why: '', disk });
    at(0, 'metadata-0', map(1, [['data-0'], ['data-0'], ['data-0']]));
    at(2_500, 'metadata-0', { kind: 'lost', id: 'a', partition: 0, heldBy: ['data-1', 'data-2'] });
    at(2_500, 'metadata-0', { kind: 'lost', id: 'b', partition: 1, heldBy: ['data-1'] });
    at(2_500, 'metadata-0', { kind: 'lost', id: 'c', partition: 2, heldBy: ['data-2'] });
    at(2_500, 'metadata-0', { kind: 'lost', id: 'd', partition: 2, heldBy: [] });
    register(3_500, 'data-1', 'new');
    register(4_500, 'data-1', 'same');
    register(6_500, 'data-2', 'same');
    const { durability, figures, notices } = finish();
    expect(durability.lost).toEqual([0, 0, 3, 3, 3, 3, 3, 2, 2, 2]);
    expect(figures['lostPartitions']?.value).toBe(2);
    expect(notices?.map(({ facts }) => facts)).toEqual([
      { blocks: 2, isRetracted: false },
      { blocks: 2, isRetracted: true },
    ]);
  });

  it('reports partitions that are lost after the time axis', () => {
    const { recorder, at, tickTo, finish } = stage();
    at(0, 'metadata-0', map(1, [['data-0']]));
    tickTo(10_000);
    recorder.diskDestroyed('data-0', 10_500);
    const { durability, figures } = finish();
    expect(Math.max(...durability.lost)).toBe(0);
    expect(figures['lostPartitions']?.value).toBe(1);
  });

  it('counts reduced redundancy beyond what its lists hold', () => {
    const { recorder, at, finish } = stage(input({ warmupMs: 2_000, hotspot: { factor: 2, forMs: 80 } }));
    at(0, 'metadata-0', map(1, [['data-0', 'data-1']]));
    for (let atMs = 1_000; atMs < 9_000; atMs += 10) {
      recorder.nodeState('data-1', 'down', atMs);
      recorder.nodeState('data-1', 'up', atMs + 5);
    }
    const { durability, figures } = finish();
    expect(durability.spans).toHaveLength(500);
    expect(figures['underReplicatedSeconds']?.value).toBeCloseTo(4, 6);
    expect(figures['timeToFullRedundancyMs']?.value).toBe(5);
  });
});
