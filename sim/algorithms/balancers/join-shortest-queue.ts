import { z } from 'zod';
import type { BalancerDefinition } from './balancer.ts';
import { firstOf } from './shared/eligible.ts';

export const joinShortestQueue: BalancerDefinition<unknown> = {
  name: 'join-shortest-queue',
  summary: 'Picks the backend with the fewest requests in flight, whatever its weight; a draw decides between equals.',
  source:
    'W. Winston, "Optimality of the shortest line discipline" (1977): optimal for equal exponential servers and one dispatcher. Envoy’s least request with a full scan.',
  complexity: 'Pick O(eligible); memory O(1).',
  weakness:
    'The optimum needs the whole queue; here it is this gateway’s part of it, and many gateways herd to the same backend. Blind to weight and speed.',
  options: z.strictObject({}),
  create: ({ random }) => ({
    update() {},
    pick(eligible) {
      let shortest = firstOf(eligible);
      let ties = 0;
      for (const backend of eligible) {
        if (backend.inFlight < shortest.inFlight) {
          shortest = backend;
          ties = 1;
        } else if (backend.inFlight === shortest.inFlight) {
          ties++;
          // The k-th of equals replaces the chosen one with probability 1 / k: all are as likely in the end.
          if (ties > 1 && random.below(ties) === 0) shortest = backend;
        }
      }
      return shortest;
    },
    onDone() {},
  }),
};
