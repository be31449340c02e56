import { z } from 'zod';
import { startCut } from './cut.ts';
import { defineFault } from './fault.ts';

/**
 * A link that goes down and comes back repeatedly (a bad transceiver, a switch that restarts). With `downMs` just above or below the
 * failure detector's limit it is the worst case for the detector.
 */
export const flap = defineFault({
  kind: 'flap',
  summary: 'cuts the targets off from all others and reconnects them, repeatedly, at a fixed interval',
  counts: 'messages cut off',
  target: 'nodes',
  duration: 'optional',
  params: {
    downMs: z.number().positive().describe('length of each outage'),
    upMs: z.number().positive().describe('time between outages'),
  },
  describe: ({ target, params }) => `links of ${target} flap, ${params.downMs} ms down, ${params.upMs} ms up`,
  start: ({ world, targets, params }) => {
    const group = new Set(targets);
    const startMs = world.kernel.nowMs;
    const isDown = () => (world.kernel.nowMs - startMs) % (params.downMs + params.upMs) < params.downMs;
    return startCut(world, (from, to) => group.has(from) !== group.has(to) && isDown());
  },
});
