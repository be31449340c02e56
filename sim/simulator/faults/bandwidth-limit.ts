import { z } from 'zod';
import type { SimulatedNode } from '../node.ts';
import { defineFault } from './fault.ts';
import { interceptMessages } from './shared/intercept-messages.ts';
import { MAX_SLOWDOWN_OVERRUN_MS } from './shared/slowdown.ts';

/**
 * A line that carries less than it should (a port that fell back to 1 Gbit/s, a throttled virtual machine): messages
 * queue for it.
 */
export const bandwidthLimit = defineFault({
  kind: 'bandwidth-limit',
  summary: 'limits the link of each target to a number of bytes per second in each direction; messages queue for it',
  counts: 'messages that took longer',
  target: 'nodes',
  duration: 'optional',
  params: { bytesPerS: z.number().positive().describe('the limit in each direction') },
  describe: ({ target, params }) => `line of ${target} at ${Number((params.bytesPerS / 1e6).toPrecision(4))} MB/s`,
  start: (context) => {
    const { world, targets, params, endMs } = context;
    const hosts = Map.groupBy(world.nodes(), ({ place }) => place.machine);
    const freeAtMs = new Map(targets.map((node) => [node, { out: 0, in: 0 }]));
    const pass = (direction: 'out' | 'in', node: SimulatedNode, atMs: number, sizeBytes: number): number => {
      const line = freeAtMs.get(node);
      if (line === undefined) return atMs;
      const startMs = Math.max(line[direction], atMs);
      const doneMs = Math.min(startMs + (1_000 * sizeBytes) / params.bytesPerS, endMs + MAX_SLOWDOWN_OVERRUN_MS);
      line[direction] = doneMs;
      // Each target has a line of its own, so the link of a host is as busy as the mean of its nodes' lines.
      const { gauge, msPerByte } = world.fabric.links.at(node.place).link[direction];
      const lines = hosts.get(node.place.machine)?.length ?? 1;
      gauge.add(Math.max(0, (doneMs - startMs) / lines - sizeBytes * msPerByte));
      return doneMs;
    };
    return interceptMessages(context, (delivery) => {
      const { nowMs } = world.kernel;
      const leftMs = pass('out', delivery.from, nowMs, delivery.sizeBytes);
      delivery.delayMs += pass('in', delivery.to, leftMs, delivery.sizeBytes) - nowMs;
      return true;
    });
  },
});
