import { describe, expect, it } from 'vitest';
import type { Host, TraceEvent } from '../host.ts';
import { Kernel } from './kernel/kernel.ts';
import type { NetworkSpec } from './spec.ts';
import { Gossip, pair } from './testdata/pair.ts';
import { instantNetwork, smallNetwork, smallNode } from './testdata/simulator.ts';
import { World } from './world.ts';

describe('the CPU of a node', () => {
  it('works first in, first out, on as many cores as it has', () => {
    const { kernel, a, b, world } = pair({ network: instantNetwork, cpuMs: 10, cores: 2 });
    for (let i = 0; i < 5; i++) a.host.network.send('b-1', { kind: `m${i}` });
    kernel.run(5);
    expect(world.node('b-1').gauges().cpu).toMatchObject({ queue: 5, queueMax: 5, busyMs: 10 });
    kernel.run(100);
    expect(b.arrivals).toEqual([10, 10, 20, 20, 30]);
    expect(b.log.map((line) => line.split(' ')[1])).toEqual(['m0', 'm1', 'm2', 'm3', 'm4']);
    expect(world.node('b-1').gauges().cpu).toMatchObject({ queue: 0, busyMs: 50, activeMs: 30, queueMs: 90 });
  });

  it('charges by kind and by size, replies only where named, and is faster at a higher speed', () => {
    const fixed = (meanMs: number, perKiBMs = 0) => ({ kind: 'fixed' as const, meanMs, perKiBMs });
    const costs = { default: fixed(2), free: fixed(0), big: fixed(1, 3), 're:q': fixed(8) };
    const { kernel, a, b } = pair({ network: instantNetwork, costs, speed: 2 });
    a.host.network.send('b-1', { kind: 'free' });
    a.host.network.send('b-1', { kind: 'big', body: { sizeBytes: 2048, bytes: new Uint8Array(0) } });
    a.host.network.send('b-1', { kind: 'other' });
    kernel.run(50);
    expect(b.arrivals.map((timeMs) => Math.round(timeMs * 1000) / 1000)).toEqual([0, 3.5, 4.5]);
    a.host.network.call('b-1', { kind: 'q' }, 100, a, 1);
    kernel.run(50 + 1 + 4 - 0.01);
    expect(a.replies).toEqual([]);
    kernel.run(50 + 1 + 4);
    expect(a.replies).toEqual(['1 re:q']);
  });
});

describe('a world', () => {
  it('gives the same events twice, and others with another seed', () => {
    const run = (seed: string): string => {
      const kernel = new Kernel(seed);
      const world = new World(kernel, smallNetwork, () => {});
      const ids = ['n-0', 'n-1', 'n-2'];
      for (const id of ids) world.addNode(smallNode(id), (host) => new Gossip(host, ids));
      for (const id of ids) world.start(id);
      kernel.run(50);
      world.crash('n-1', { mode: 'process' });
      kernel.run(60);
      world.restart('n-1');
      kernel.run(100);
      return kernel.fingerprint();
    };
    expect(run('x')).toBe(run('x'));
    expect(run('x')).not.toBe(run('y'));
  });

  it('reports the life of its processes', () => {
    const events: TraceEvent[] = [];
    const kernel = new Kernel('life');
    const world = new World(kernel, smallNetwork, (_node, event) => events.push(event));
    let host: Host | undefined;
    world.addNode(smallNode('a-1'), (h) => {
      host = h;
    });
    world.start('a-1');
    world.crash('a-1', { mode: 'machine' });
    world.restart('a-1');
    host?.abort('sync failed');
    expect(events).toEqual([
      { kind: 'process-started', incarnation: 1 },
      { kind: 'process-ended', incarnation: 1, mode: 'machine', cause: 'crash', reason: 'crashed' },
      { kind: 'process-started', incarnation: 2 },
      { kind: 'process-ended', incarnation: 2, mode: 'process', cause: 'abort', reason: 'sync failed', forGood: true },
    ]);
  });

  it('refuses an invalid description, naming the field and the value', () => {
    const world = new World(new Kernel('bad'), smallNetwork, () => {});
    const good = smallNode('a-1');
    world.addNode(good, () => {});
    expect(() => world.addNode(good, () => {})).toThrow(/"a-1".*exists already/);
    const bad = { ...smallNode('a-2'), cpu: { ...good.cpu, cores: 0 } };
    expect(() => world.addNode(bad, () => {})).toThrow(/node "a-2": cpu\.cores: .*found 0/);
    expect(() => world.node('a-9')).toThrow(/no node "a-9"; known: a-1/);
    const loss: NetworkSpec = { ...smallNetwork, lossRate: 2 };
    expect(() => new World(new Kernel('bad'), loss, () => {})).toThrow(/network: lossRate: .*found 2/);
  });
});
