import { describe, expect, it } from 'vitest';
import { input, map, NODES, served, stage } from './testdata/recorder-stage.ts';

describe('Recorder', () => {
  it('makes a valid record of a run in which nothing happens', () => {
    const record = stage().finish();
    expect(record.buckets).toEqual({ widthMs: 1_000, count: 10 });
    expect(record.figures['getP99Ms']).toEqual({
      label: 'Get, p99',
      unit: 'ms',
      better: 'lower',
      value: null,
      why: 'fewer than 100 such operations succeeded',
    });
    expect(record.figures['availability']?.value).toBeNull();
    expect(record.operations.map(({ op }) => op)).toEqual(['all']);
  });

  it('measures imbalance over live nodes, and that of random load balancing', () => {
    const { recorder, at, finish } = stage();
    for (let i = 0; i < 400; i++) at(100 + i, NODES[i % 4] ?? '', served());
    recorder.nodeState('data-3', 'down', 1_000);
    for (let i = 0; i < 300; i++) at(1_100 + i, NODES[i % 3] ?? '', served());
    for (let i = 0; i < 300; i++) at(2_100 + i, 'data-0', served());
    const { imbalance, nodes } = finish();
    expect(imbalance.peakToMean.slice(0, 4)).toEqual([1, 1, 3, null]);
    expect(imbalance.jain.slice(0, 3)).toEqual([1, 1, expect.closeTo(1 / 3, 5)]);
    expect(imbalance.random[0]).toBeGreaterThan(1.05);
    expect(nodes.find(({ id }) => id === 'data-0')?.series.requests.slice(0, 4)).toEqual([100, 100, 300, 0]);
  });

  it('counts space that is not freed yet as stored, but not as owned', () => {
    const { gauges, at, finish } = stage();
    Object.assign(gauges, { partitionBytes: (partition: number) => (partition === 0 ? 60 : 40) });
    for (const node of NODES) gauges.now.set(node, { usedBytes: node === 'data-0' ? 120 : 40 });
    at(0, '', map(1, [NODES.slice(0, 2), NODES.slice(0, 2)]));
    at(9_000, '', map(2, [NODES.slice(0, 2), NODES.slice(2)]));
    at(11_000, '', map(3, [NODES.slice(2), NODES.slice(2)]));
    expect(finish().figures).toMatchObject({ ownedPeakToMean: { value: 1.2 }, storedPeakToMean: { value: 2 } });
  });

  it('lists an idle node far over its share as uneven, and names what ended that', () => {
    const { recorder, at, finish } = stage();
    for (let i = 0; i < 3_000; i++) at(2_000 + i, 'data-2', served(`k${i}`, i % 4));
    recorder.nodeState('data-2', 'down', 5_000);
    for (let i = 0; i < 2_000; i++) at(5_000 + i, NODES[i % 2] ?? '', served(`k${i}`, i % 4));
    const { hotspots, uneven, figures } = finish();
    expect([hotspots, figures['hotspotSeconds']?.value]).toEqual([[], 0]);
    expect(uneven).toEqual([
      {
        subject: 'node',
        id: 'data-2',
        startMs: 2_000,
        endMs: 5_000,
        peakFactor: 4,
        meanFactor: 4,
        keys: [],
        ended: 'data-2 went down',
        cause: { kind: 'requests' },
        harm: { requests: 0, share: 0 },
        busy: { share: 0, peersShare: 0 },
      },
    ]);
  });

  it('calls a busy node hot with a fair share of the requests, and counts its time after warm-up', () => {
    const { gauges, at, finish } = stage(input({ warmupMs: 3_000 }));
    for (let atMs = 0; atMs < 10_000; atMs++) {
      gauges.now.set('data-1', { diskBusyMs: 0.9 * Math.min(5_000, Math.max(0, atMs - 2_000)) });
      at(atMs, NODES[atMs % NODES.length] ?? '', served(`k${atMs}`, atMs % 4));
    }
    const { hotspots, figures } = finish();
    expect(hotspots).toMatchObject([{ id: 'data-1', startMs: 2_000, endMs: 7_000, busy: { resource: 'disk' } }]);
    expect(figures['hotspotSeconds']?.value).toBe(4);
  });

  it('gives an uneven node no utilisation of its peers if none of them ran for a whole bucket', () => {
    const { gauges, recorder, at, finish } = stage();
    for (let atMs = 0; atMs < 10_000; atMs++) {
      at(atMs, 'data-0', served(`k${atMs}`, atMs % 4));
      for (const node of NODES) gauges.now.set(node, { diskBusyMs: atMs / 2 });
      if (atMs % 1_000 !== 500) continue;
      for (const peer of NODES.slice(1)) {
        recorder.nodeState(peer, 'paused', atMs);
        recorder.nodeState(peer, 'up', atMs);
      }
    }
    const hot = finish().uneven?.find(({ id }) => id === 'data-0');
    expect(hot?.busy).toEqual({ share: expect.closeTo(0.5), resource: 'disk' });
  });

  it('counts the leaders that were elected after warm-up, not the one who led at the start', () => {
    const { at, finish } = stage(input({ warmupMs: 0 }));
    [0, 4_000, 6_000, 10_001].forEach((atMs, i) => {
      at(atMs, 'data-0', { kind: 'election', term: i + 1, leader: 'data-0' });
    });
    expect(finish().figures['elections']?.value).toBe(2);
  });

  it('refuses events of unknown nodes', () => {
    expect(() => stage().at(10, 'data-77', served())).toThrow(
      'node data-77 is unknown; known are client-0, gateway-0, data-0',
    );
  });
});
