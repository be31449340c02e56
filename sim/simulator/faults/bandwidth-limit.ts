import { z } from 'zod';
import type { SimulatedNode } from '../node.ts';
import { defineFault } from './fault.ts';
import { OVERRUN_MS } from './shared/slowdown.ts';
import { touchMessages } from './shared/touched-messages.ts';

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
  params: { bytesPerS: z.number().positive().describe('each way') },
  describe: ({ target, params }) => `line of ${target} at ${Number((params.bytesPerS / 1e6).toPrecision(4))} MB/s`,
  start: (context) => {
    const { world, targets, params, endMs } = context;
    const outgoing = new Map(targets.map((node) => [node, 0]));
    const incoming = new Map(outgoing);
    const pass = (line: Map<SimulatedNode, number>, node: SimulatedNode, atMs: number, sizeBytes: number): number => {
      const freeMs = line.get(node);
      if (freeMs === undefined) return atMs;
      const doneMs = Math.min(Math.max(freeMs, atMs) + (1_000 * sizeBytes) / params.bytesPerS, endMs + OVERRUN_MS);
      line.set(node, doneMs);
      return doneMs;
    };
    return touchMessages(context, (delivery) => {
      const { nowMs } = world.kernel;
      const leftMs = pass(outgoing, delivery.from, nowMs, delivery.sizeBytes);
      delivery.delayMs += pass(incoming, delivery.to, leftMs, delivery.sizeBytes) - nowMs;
      return true;
    });
  },
});
