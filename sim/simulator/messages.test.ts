import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { HEADER_BYTES } from './fabric.ts';
import { Kernel } from './kernel/kernel.ts';
import type { NodeSpec } from './spec.ts';
import { cutOff, expectConserved, free, Gossip, pair, Recorder } from './testdata/pair.ts';
import { instantNetwork, smallNetwork, smallNode } from './testdata/simulator.ts';
import { World } from './world.ts';

describe('messages', () => {
  it('are conserved under loss, partitions, pauses and crashes: sent = delivered + dropped + in flight', async () => {
    const step = fc.record({
      what: fc.constantFrom('crash', 'power', 'restart', 'pause', 'resume', 'cut', 'heal'),
      node: fc.integer({ min: 0, max: 3 }),
      waitMs: fc.double({ min: 0.05, max: 3, noNaN: true }),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 25 }), fc.integer(), (steps, seed) => {
        const kernel = new Kernel(`conserve-${seed}`);
        const world = new World(kernel, { ...smallNetwork, lossRate: 0.05 }, () => {});
        const ids = ['n-0', 'n-1', 'n-2', 'n-3'];
        for (const id of ids) world.addNode(smallNode(id), (host) => new Gossip(host, ids));
        for (const id of ids) world.start(id);
        for (const { what, node, waitMs } of steps) {
          const id = ids[node] ?? '';
          if (what === 'crash') world.crash(id, { mode: 'process' });
          else if (what === 'power') world.crash(id, { mode: 'machine' });
          else if (what === 'restart') world.restart(id);
          else if (what === 'pause') world.pause(id);
          else if (what === 'resume') world.resume(id);
          else if (what === 'cut') world.fabric.overlays.add(cutOff(id));
          else world.fabric.overlays.active.length = 0;
          kernel.run(kernel.nowMs + waitMs);
          expectConserved(world.messages());
        }
        // At rest nothing is in flight, so the counters must balance without that term.
        for (const id of ids) {
          world.resume(id);
          world.crash(id, { mode: 'machine' });
        }
        kernel.run(kernel.nowMs + 10_000);
        expect(world.messages().inFlight).toBe(0);
        expectConserved(world.messages());
        for (const node of world.nodes()) expect(node.gauges().cpu.queue).toBe(0);
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  it('wait for the line of their sender, by their declared size', () => {
    const { world, kernel, a, b } = pair({ network: { ...instantNetwork, bandwidthBytesPerS: 1e6 } });
    a.host.network.send('b-1', { kind: 'm', body: { sizeBytes: 10_000 - HEADER_BYTES, bytes: new Uint8Array(1) } });
    a.host.network.send('b-1', { kind: 'm', controlBytes: 5_000 - HEADER_BYTES });
    // Not over the line: within the machine.
    a.host.network.send('a-1', { kind: 'm' });
    kernel.run(100);
    expect(b.arrivals).toEqual([10, 15]);
    expect(a.arrivals).toEqual([0]);
    expect(world.node('a-1').gauges()).toMatchObject({
      bytesOut: 15_000 + HEADER_BYTES,
      messagesOut: 3,
      messagesIn: 1,
    });
    expect(world.node('b-1').gauges()).toMatchObject({ bytesIn: 15_000, messagesIn: 2 });
  });

  it('take the latency of the distance', () => {
    const fixed = (meanMs: number) => ({ kind: 'fixed' as const, meanMs });
    const latency = { local: fixed(1), rack: fixed(2), zone: fixed(3), 'cross-zone': fixed(4) };
    const kernel = new Kernel('distance');
    const world = new World(kernel, { ...instantNetwork, latency }, () => {});
    const places: readonly [string, string, string, string?][] = [
      ['here', 'a', '1', 'h'],
      ['same-host', 'a', '1', 'h'],
      ['same-rack', 'a', '1'],
      ['same-zone', 'a', '2'],
      // Racks are numbered within their zone.
      ['other-zone', 'b', '1'],
    ];
    const nodes = new Map(places.map(([id]) => [id, new Recorder()]));
    for (const [id, zone, rack, host] of places) {
      const spec: NodeSpec = { ...free(smallNode(id, { zone, rack })), ...(host === undefined ? {} : { host }) };
      world.addNode(spec, (h) => nodes.get(id)?.boot(h));
      world.start(id);
    }
    for (const [id] of places) nodes.get('here')?.host.network.send(id, { kind: 'm' });
    kernel.run(10);
    expect(places.map(([id]) => nodes.get(id)?.arrivals)).toEqual([[1], [1], [2], [3], [4]]);
  });
});
