import { describe, expect, it } from 'vitest';
import type { Host } from '../host.ts';
import { HEADER_BYTES } from './fabric.ts';
import { Kernel } from './kernel/kernel.ts';
import { free } from './testdata/pair.ts';
import { instantNetwork, smallNode } from './testdata/simulator.ts';
import { World } from './world.ts';

/** 100 ms on a host's link. */
const BLOCK = 100_000;

/** A node is named by rack, host and disk: `a1x`. */
type Send = readonly [from: string, to: string, sizeBytes?: number];

describe.each(['one-way messages', 'calls', 'calls under a fault'])('%s', (way) => {
  function arrivals(sends: readonly Send[], rackUplinkBytesPerS?: number): number[] {
    const kernel = new Kernel('links');
    const world = new World(kernel, { ...instantNetwork, bandwidthBytesPerS: 1e6, rackUplinkBytesPerS }, () => {});
    if (way === 'calls under a fault') world.fabric.overlays.add({ apply: () => {} });
    const times: number[] = [];
    const note = () => void times.push(Math.round(kernel.nowMs));
    const hosts = new Map<string, Host>();
    for (const id of new Set(sends.flatMap((send) => [send[0], send[1]]))) {
      world.addNode({ ...free(smallNode(id)), rack: id.slice(0, 1), host: id.slice(0, 2) }, (host) => {
        hosts.set(id, host);
        host.network.serve({ onRequest: note, onMessage: note });
      });
      world.start(id);
    }
    for (const [from, to, sizeBytes = BLOCK] of sends) {
      const network = hosts.get(from)?.network;
      const message = { kind: 'm', controlBytes: sizeBytes - HEADER_BYTES };
      if (way === 'one-way messages') network?.send(to, message);
      else network?.call(to, message, 9_000, { onReply: () => {}, onCallFailed: () => {} }, 0);
    }
    kernel.run(5_000);
    return times;
  }

  const blocks = (routes: string) => routes.split(' ').map((route): Send => [route.slice(0, 3), route.slice(4)]);

  it.each([
    ['share the link into a host', 'a1x>a3x a2x>a3y', [100, 200]],
    ['share the link out of a host', 'a1x>a2x a1y>a3x', [100, 200]],
    ['use both directions at once', 'a1x>a2x a2x>a1x', [100, 100]],
    ['need no link within a host', 'a1x>a1y', [0]],
    ['take as long as the slowest link', 'a1x>b1x', [400]],
    ['share the uplink out of a rack', 'a1x>b1x a2x>c1x', [400, 800]],
    ['share the uplink into a rack', 'a1x>c1x b1x>c2x', [400, 800]],
  ])('%s', (_, routes, expected) => {
    expect(arrivals(blocks(routes), 250_000)).toEqual(expected);
  });

  it('meet no limit between racks by default', () => {
    expect(arrivals(blocks('a1x>b1x a2x>b2x'))).toEqual([100, 100]);
  });

  it('overtake blocks if they are small, and delay later ones', () => {
    expect(arrivals([...blocks('a1x>a2x'), ['a1x', 'a3x', 5_000], ...blocks('a1x>a2x')])).toEqual([5, 100, 205]);
  });
});
