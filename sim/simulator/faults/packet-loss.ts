import { z } from 'zod';
import { percent } from '../../base/units.ts';
import { defineFault } from './fault.ts';
import { describeAffectedLinks, interceptMessages, peersSchema } from './shared/intercept-messages.ts';

/**
 * Messages vanish at random (a bad cable, a congested switch); between some nodes only, a gray failure that probes
 * elsewhere miss.
 */
export const packetLoss = defineFault({
  kind: 'packet-loss',
  summary: 'loses a share of the messages to and from the targets',
  counts: 'messages lost',
  target: 'nodes',
  duration: 'optional',
  params: { rate: z.number().gt(0).max(1).describe('share of the messages, 0 to 1'), other: peersSchema },
  selectors: ['other'],
  describe: ({ target, params }) =>
    `loss of ${percent(params.rate)} of messages on ${describeAffectedLinks(target, params.other)}`,
  start: (context) =>
    interceptMessages(
      context,
      (delivery) => {
        if (context.random.next() >= context.params.rate) return false;
        delivery.dropped = 'loss';
        return true;
      },
      context.params.rate === 1,
    ),
});
