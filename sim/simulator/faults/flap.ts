import { z } from 'zod';
import type { EventHandler } from '../kernel/kernel.ts';
import { defineFault } from './fault.ts';
import { startNetworkPartition } from './shared/network-partition.ts';

/** Observers learn of each change of the link, but no more often than this. */
const MIN_STEP_MS = 1;

/**
 * A link that goes down and comes back repeatedly (a bad transceiver, a switch that restarts). With `downMs` just above
 * or below the failure detector's limit it is the worst case for the detector.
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
  cycleFields: ['downMs', 'upMs'],
  describe: ({ target, params }) => `links of ${target} flap, ${params.downMs} ms down, ${params.upMs} ms up`,
  start: ({ world, targets, params }) => {
    const group = new Set(targets);
    const { kernel, fabric } = world;
    const startMs = kernel.nowMs;
    const periodMs = params.downMs + params.upMs;
    const phaseMs = () => (kernel.nowMs - startMs) % periodMs;
    const isDown = () => phaseMs() < params.downMs;
    const cut = startNetworkPartition(world, (from, to) => group.has(from) !== group.has(to) && isDown());
    const awaitEdge = () =>
      kernel.schedule(Math.max(MIN_STEP_MS, (isDown() ? params.downMs : periodMs) - phaseMs()), edge, 0, undefined);
    const edge: EventHandler = {
      onEvent: () => {
        fabric.overlays.onChange();
        next = awaitEdge();
      },
    };
    let next = awaitEdge();
    return {
      ...cut,
      stop: () => {
        kernel.cancel(next);
        cut.stop?.();
      },
    };
  },
});
