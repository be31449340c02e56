import { mean, median } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import type { Host } from '../host.ts';
import { Kernel } from './kernel/kernel.ts';
import { meanOf, Sampler, withMean } from './queueing/sampler.ts';
import { SharedHost } from './shared-host.ts';
import { type CpuSpec, type DiskSpec, type Distribution, distributionSchema, type SharedHostSpec } from './spec.ts';
import { instantNetwork, smallDisk, smallNode } from './testdata/simulator.ts';
import { World } from './world.ts';

const fixed = (meanMs: number): Distribution => ({ kind: 'fixed', meanMs });
const PING = { kind: 'ping' };

/** Nodes a and b on one host, c on another. `times` has when messages were handled and disk operations ended. */
function threeNodes(cpu: Partial<CpuSpec>, hosts?: SharedHostSpec, disk: Partial<DiskSpec> = {}) {
  const kernel = new Kernel('hardware');
  const world = new World(kernel, instantNetwork, () => {}, hosts);
  const times: number[] = [];
  const note = () => void times.push(kernel.nowMs);
  const ports: Host[] = [];
  for (const id of ['a', 'b', 'c']) {
    const machine = {
      cpu: { cores: 1, speed: 1, costs: { default: fixed(0) }, ...cpu },
      disk: { ...smallDisk, ...disk },
    };
    world.addNode({ ...smallNode(id), ...machine, host: id === 'c' ? 'h2' : 'h1' }, (host) => {
      ports.push(host);
      host.network.serve({ onRequest: note, onMessage: note });
    });
    world.start(id);
  }
  const timesOf = (act: (host: Host, position: number) => void) => {
    ports.forEach(act);
    kernel.run(kernel.nowMs + 1_000);
    return times;
  };
  return { kernel, world, timesOf, handler: { onDisk: note, onTimer: note } };
}

describe('measured quantiles', () => {
  const measured: Distribution = { kind: 'quantiles', ms: { p90: 12, p10: 1, p50: 2 } };

  it('come back in the draws, with straight lines between them', () => {
    const sampler = new Sampler(measured);
    const stream = new Kernel('quantiles').stream('draws');
    const draws = Array.from({ length: 20_000 }, () => sampler.sample(stream));
    const upTo = (ms: number) => draws.filter((draw) => draw <= ms).length / draws.length;
    expect([0.99, 1, 2, 7, 12].map((ms) => upTo(ms).toFixed(1))).toEqual(['0.0', '0.1', '0.5', '0.7', '1.0']);
  });

  it('have a mean that can be changed', () => {
    expect(meanOf(measured)).toBeCloseTo(0.1 * 1 + 0.4 * 1.5 + 0.4 * 7 + 0.1 * 12);
    expect(withMean(measured, 9.4)).toEqual({ kind: 'quantiles', ms: { p10: 2, p50: 4, p90: 24 } });
  });

  it.each([{}, { p50: 2, p90: 1 }, { median: 1 }, { p101: 1 }])('are refused as %j', (ms) => {
    expect(distributionSchema.safeParse({ kind: 'quantiles', ms }).success).toBe(false);
  });
});

describe('nodes of one host', () => {
  it.each([
    [undefined, [10, 10, 10]],
    [{ cores: 1 }, [10, 10, 20]],
    [{ cores: 1, background: 0.5 }, [10, 10, 25]],
    [{ cores: 1, single: true }, [10, 20, 30]],
    [{ cores: 2, single: true }, [10, 10, 20]],
  ])('compete for the cores of %j', (hosts, times) => {
    const { timesOf } = threeNodes({ costs: { default: fixed(10) } }, hosts);
    expect(timesOf(({ id, network }) => network.send(id, PING))).toEqual(times);
  });

  it('add background work to the time per message, not to the time for its body', () => {
    const { timesOf } = threeNodes({ costs: { default: { ...fixed(10), perKiBMs: 1 } } }, { cores: 1, background: 1 });
    const body = { sizeBytes: 100 * 1_024, bytes: new Uint8Array(1) };
    const times = timesOf(({ id, network }) => id !== 'c' && network.send(id, { ...PING, body }));
    expect(times.map(Math.round)).toEqual([110, 230]);
  });

  it.each([
    [undefined, [10, 20, 30, 40, 50, 60]],
    [15, [10, 20, 20, 30, 50, 60]],
    [100, [10, 20, 20, 30, 30, 40]],
  ])('keep their core for further work within a slice of %s ms', (sliceMs, times) => {
    const { timesOf } = threeNodes({ costs: { default: fixed(10) } }, { cores: 1, sliceMs });
    const ping = ({ id, network }: Host) => id !== 'c' && [1, 2, 3].map(() => network.send(id, PING));
    expect(timesOf(ping)).toEqual(times);
  });

  it('lose their core when they sleep, however long the slice', () => {
    const { timesOf } = threeNodes({ costs: { default: fixed(10) } }, { cores: 1, sliceMs: 1e6 });
    const ping = ({ id, network }: Host) => id !== 'c' && network.send(id, PING);
    timesOf(ping);
    expect(timesOf(ping)).toEqual([10, 20, 1_010, 1_020]);
  });

  it('wait longer for a sync than for another disk operation', () => {
    const { timesOf, handler } = threeNodes({ timer: fixed(10) }, { cores: 1 }, { seekMs: 1, syncMs: 1 });
    const times = timesOf(({ id, timers, disk }) => {
      const onTimer = () => [disk.list(handler, 0), disk.sync('log', handler, 0)];
      if (id === 'a') timers.after(0, { onTimer }, 0);
    });
    expect(times).toEqual([21, 41]);
  });

  it('wait for a core before and after a disk operation, and twice more in a sync', () => {
    const host = new SharedHost({ cores: 1 }, new Kernel('wake').stream('scheduler'));
    host.bookCore(0, 3);
    const waitOf = (nowMs: number, kind: 'read' | 'sync') => host.bookDisk(nowMs, { kind, accessMs: 9, transferMs: 9 });
    expect([waitOf(1, 'read'), waitOf(1, 'sync'), waitOf(4, 'read')]).toEqual([4, 8, 0]);
  });

  it.each([
    ['waking up, while cores are idle', { wakeUp: 1 }, 0.2, 0.4 / 1.2],
    ['hardly any waking up, once they are full', { wakeUp: 1 }, 0.8, 1.6 / 1.8],
    ['each disk operation', { diskWorkMs: 0.1 }, 0.2, 0.5],
    ['appends and syncs apart from reads', { diskWorkMs: 0.05, diskWriteWorkMs: 0.2 }, 0.2, 0.65],
  ])('spend time on %s', (_, overhead, workMs, busy) => {
    const host = new SharedHost({ cores: 1, ...overhead }, new Kernel('overhead').stream('scheduler'));
    const arrivals = new Kernel('overhead').stream('arrivals');
    let nowMs = 0;
    // Poisson arrivals find the core busy as often as it is busy: u = work × (1 + wakeUp × (1 − u)) + disk work.
    const waited = Array.from({ length: 100_000 }, () => {
      nowMs += arrivals.exponential(1);
      const waitMs = host.bookCore(nowMs, workMs);
      for (const kind of ['read', 'append', 'sync'] as const)
        host.bookDisk(nowMs, { kind, accessMs: 0, transferMs: 0 });
      return waitMs > 0 ? 1 : 0;
    });
    expect(mean(waited)).toBeCloseTo(busy, 1.7);
  });

  it.each([
    ['background', { background: 1 }],
    ['waking up', { wakeUp: 1 }],
  ])('spend no %s on the time per byte', (_, overhead) => {
    const host = new SharedHost({ cores: 1, ...overhead }, new Kernel('bytes').stream('scheduler'));
    const heldMs = Array.from({ length: 5_000 }, (_, i) => {
      host.bookCore(1_000 * i, 11, 10);
      return host.bookCore(1_000 * i, 0);
    });
    expect(mean(heldMs)).toBeCloseTo(12, 1);
  });

  it('wait as long on average with jitter, but less in the median', () => {
    const host = new SharedHost({ cores: 1, jitter: 1 }, new Kernel('jitter').stream('scheduler'));
    host.bookCore(0, 1);
    const waits = Array.from({ length: 20_000 }, (_, nowMs) => host.bookCore(nowMs, 1));
    expect(mean(waits)).toBeCloseTo(1, 1);
    expect(median(waits)).toBeCloseTo(Math.exp(-0.5), 1);
  });

  it('compete for the slots of its disk', () => {
    const { timesOf, handler } = threeNodes({}, { diskQueueDepth: 1 }, { seekMs: fixed(4) });
    expect(timesOf(({ disk }) => disk.list(handler, 0))).toEqual([4, 4, 8]);
  });

  it('share the bandwidth of its disk', () => {
    const { timesOf, handler } = threeNodes({}, { diskQueueDepth: 8 }, { bandwidthBytesPerS: 1_000, appendMs: 1 });
    expect(timesOf(({ disk }) => disk.append('log', new Uint8Array(1), 10, handler, 0))).toEqual([11, 11, 21]);
  });
});

describe('a disk with serial writes', () => {
  const BYTE = new Uint8Array(1);
  const disk = { appendMs: 10, syncMs: 100, seekMs: 1, queueDepth: 2 };

  it.each([
    [false, [10, 10, 11, 110]],
    [true, [1, 10, 20, 120]],
  ])('%s: two appends, a sync and a read end at %j', (serialWrites, ends) => {
    const { timesOf, handler } = threeNodes({}, undefined, { ...disk, serialWrites });
    const times = timesOf(({ id, disk }) => {
      if (id !== 'a') return;
      for (const tag of [0, 1]) disk.append('log', BYTE, 0, handler, tag);
      disk.sync('log', handler, 2);
      disk.read('log', 0, 1, 0, handler, 3);
    });
    expect(times).toEqual(ends);
  });

  it('changes different files at once, as far as its queue depth allows', () => {
    const { timesOf, handler } = threeNodes({}, undefined, { ...disk, serialWrites: true });
    const append = ({ id, disk }: Host) =>
      id === 'a' && ['x', 'x', 'y', 'z'].map((file) => disk.append(file, BYTE, 0, handler, 0));
    expect(timesOf(append)).toEqual([10, 10, 20, 20]);
  });

  it('lets a new process write to a file for which the crashed one was waiting', () => {
    const { timesOf, handler, world } = threeNodes({}, undefined, { ...disk, serialWrites: true });
    const append = () => world.node('a').disk.append('log', BYTE, 0, handler, 0);
    append();
    append();
    world.crash('a', { mode: 'process' });
    world.restart('a');
    append();
    expect(timesOf(() => {})).toEqual([10]);
  });
});

describe('a process', () => {
  it('draws the time of each sync', () => {
    const { timesOf, handler } = threeNodes({}, undefined, { syncMs: { kind: 'quantiles', ms: { p0: 5, p100: 6 } } });
    const times = timesOf(({ disk }) => disk.sync('log', handler, 0));
    expect([...new Set(times)].map(Math.floor)).toEqual([5, 5, 5]);
  });

  it('sends one message after the other, on its processor', () => {
    const { timesOf, world } = threeNodes({ send: fixed(2) });
    const times = timesOf(({ id, network }) => {
      if (id === 'a') for (const to of ['b', 'c']) network.send(to, PING);
    });
    expect(times).toEqual([2, 4]);
    expect(world.node('a').gauges().cpu.busyMs).toBe(4);
  });

  it('handles a batch faster by the message, not by the byte', () => {
    const { timesOf } = threeNodes({ costs: { default: { ...fixed(10), perKiBMs: 1 } }, batched: 0.2 });
    expect(timesOf(({ network }) => network.send('a', { ...PING, controlBytes: 1_024 }))).toEqual([11, 14, 17]);
  });

  it('is slower the longer it has slept', () => {
    const { kernel, timesOf } = threeNodes({ costs: { default: fixed(10) }, batched: 0.2, coolingMs: 990 });
    const ping = ({ id, network }: Host) => id === 'a' && network.send('a', PING);
    timesOf(ping);
    const startMs = kernel.nowMs;
    expect([startMs, ...timesOf(ping)]).toEqual([1_000, 10, 1_006]);
  });

  it('sends as slowly as it handled the message that woke it', () => {
    const { kernel, world } = threeNodes({});
    const cpu = { cores: 1, speed: 1, costs: { default: fixed(10) }, send: fixed(5), batched: 0.2, coolingMs: 1 };
    world.addNode({ ...smallNode('relay'), cpu }, ({ network }) => {
      network.serve({ onRequest() {}, onMessage: () => network.send('a', PING) });
    });
    world.addNode(smallNode('source'), ({ network }) => network.send('relay', PING));
    for (const id of ['relay', 'source']) world.start(id);
    kernel.run(1_000);
    expect(world.node('relay').gauges().cpu.busyMs).toBeCloseTo(15);
  });

  it('spends processor time on timers', () => {
    const { timesOf, world, handler } = threeNodes({ timer: fixed(3) });
    expect(timesOf(({ timers }) => timers.after(5, handler, 0))).toEqual([5, 5, 5]);
    expect(world.node('a').gauges().cpu.busyMs).toBe(3);
  });

  it('handles nothing during a stall, yet counts as up', () => {
    const { kernel, timesOf, world } = threeNodes({ stalls: { everyMs: 1, length: fixed(500) } });
    kernel.run(100);
    expect(world.node('a').state).toBe('up');
    expect(timesOf(({ id, network }) => network.send(id, PING)).map((ms) => Math.round(ms / 100))).toEqual([5, 5, 5]);
  });

  it('stalls in proportion to its work with whileBusy', () => {
    const stalls = { everyMs: 1, length: fixed(0.5), whileBusy: true };
    const { kernel, timesOf, world } = threeNodes({ costs: { default: fixed(600) }, stalls });
    timesOf(({ id, network }) => id === 'b' && network.send('a', PING));
    const stalledMs = (id: string) => world.node(id).gate.pausedMs(kernel.nowMs);
    expect(stalledMs('a')).toBeCloseTo(300, -2);
    expect(stalledMs('c')).toBe(0);
  });

  it('stays paused beyond the stall in which it was paused', () => {
    const { kernel, timesOf, world } = threeNodes({ stalls: { everyMs: 1, length: fixed(500) } });
    kernel.run(100);
    world.pause('a');
    const times = timesOf(({ network }) => network.send('a', PING));
    expect(times).toEqual([]);
    world.resume('a');
    expect(times).toEqual([1_100, 1_100, 1_100]);
  });
});
