import { describe, expect, it } from 'vitest';
import { Recorder } from '../recorder.ts';
import { end, FakeGauges, input, stage } from '../testdata/recorder-stage.ts';

describe('the series of nodes', () => {
  it('turns gauges into rates, and shows the worst state of each bucket', () => {
    const { gauges, recorder, tickTo, finish } = stage();
    gauges.now.set('data-0', {
      cpuBusyMs: 500,
      diskBusyMs: 800,
      cpuQueueMs: 3_000,
      cpuQueueMax: 7,
      diskQueueMs: 2_000,
      diskQueueMax: 5,
      bytesIn: 60,
      bytesOut: 40,
      usedBytes: 9,
    });
    tickTo(1_000);
    gauges.now.set('data-0', {
      cpuBusyMs: 2_300,
      diskBusyMs: 900,
      cpuQueueMs: 3_100,
      cpuQueueMax: 1,
      diskQueueMs: 2_500,
      diskQueueMax: 2,
      bytesIn: 70,
      bytesOut: 40,
      usedBytes: 9,
    });
    recorder.nodeState('data-0', 'down', 1_300);
    recorder.nodeState('data-0', 'up', 1_600);
    const series = finish().nodes.find(({ id }) => id === 'data-0')?.series;
    expect(series?.utilisation.slice(0, 3)).toEqual([0.8, 0.9, 0]);
    expect(series?.queueMean.slice(0, 3)).toEqual([3, 0.5, 0]);
    expect(series?.queueMax.slice(0, 2)).toEqual([7, 2]);
    expect(series?.bytes.slice(0, 3)).toEqual([100, 10, 0]);
    expect(series?.state.slice(0, 3)).toEqual([1, 4, 1]);
  });

  it('shows a disk whose channel is full as busy, however few of its slots are taken', () => {
    const { gauges, tickTo, finish } = stage();
    gauges.now.set('data-0', { diskParallelism: 32, diskBusyMs: 2_000, diskChannelMs: 950 });
    tickTo(1_000);
    expect(finish().nodes.find(({ id }) => id === 'data-0')?.series.utilisation[0]).toBe(0.95);
  });

  it('leaves out what gauges counted before time 0, and takes each node as it stands then', () => {
    const gauges = new FakeGauges();
    gauges.now.set('data-0', { cpuBusyMs: 9_000, bytesIn: 1e6, cpuQueueMs: 500 });
    gauges.now.set('data-1', { state: 'down' });
    const recorder = new Recorder(input(), gauges);
    gauges.now.set('data-0', { cpuBusyMs: 9_400, bytesIn: 1e6 + 5, cpuQueueMs: 700 });
    recorder.onTick(1_000);
    const { nodes } = recorder.finish(end());
    const [up, down] = ['data-0', 'data-1'].map((name) => nodes.find(({ id }) => id === name)?.series);
    expect([up?.utilisation[0], up?.bytes[0], up?.queueMean[0]]).toEqual([0.2, 5, 0.2]);
    expect([up?.state[0], down?.state[0]]).toEqual([1, 4]);
  });

  it('shows nodes that join and leave as absent and left', () => {
    const node = {
      id: 'data-9',
      role: 'data',
      zone: 'b',
      rack: 'r',
      weight: 2,
      fromMs: Number.POSITIVE_INFINITY,
    } as const;
    const { gauges, recorder, at, finish, tickTo } = stage(input({}, { nodes: [node, { ...node, id: 'data-10' }] }));
    tickTo(2_500);
    recorder.nodeState('data-9', 'up', 2_500);
    gauges.now.set('data-9', { cpuBusyMs: 500 });
    at(4_500, 'metadata-0', {
      kind: 'node-state',
      node: 'data-9',
      liveness: 'up',
      membership: 'draining',
      why: 'asked',
    });
    at(6_500, 'metadata-0', { kind: 'node-state', node: 'data-9', liveness: 'up', membership: 'left', why: 'empty' });
    recorder.nodeState('data-10', 'up', 8_000);
    const [first, second] = finish().nodes.map(({ series }) => series);
    expect(first?.state).toEqual([0, 0, 1, 1, 2, 2, 5, 5, 5, 5]);
    expect(first?.utilisation.slice(0, 4)).toEqual([0, 0, 0.5, 0]);
    expect(second?.state).toEqual([0, 0, 0, 0, 0, 0, 0, 0, 1, 1]);
  });
});
