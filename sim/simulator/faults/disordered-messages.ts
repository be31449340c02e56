import { z } from 'zod';
import { percent } from '../../base/units.ts';
import { defineFault } from './fault.ts';
import { interceptMessages } from './shared/intercept-messages.ts';

const rate = z.number().gt(0).max(1).describe('share of the messages, 0 to 1');

/** Some messages are held back while others overtake them. */
export const reorder = defineFault({
  kind: 'reorder',
  summary: 'holds back a share of the messages to and from the targets, so that later ones overtake them',
  counts: 'messages held back',
  target: 'nodes',
  duration: 'optional',
  params: { rate, withinMs: z.number().positive().describe('held back for up to this long') },
  describe: ({ target, params }) =>
    `${percent(params.rate)} of the messages of ${target} up to ${params.withinMs} ms late`,
  start: (context) =>
    interceptMessages(context, (delivery) => {
      const { params, random } = context;
      if (random.next() >= params.rate) return false;
      delivery.delayMs += random.next() * params.withinMs;
      return true;
    }),
});

/** Some one-way messages arrive twice. Calls don't: a connection's sequence numbers see to that. */
export const duplicate = defineFault({
  kind: 'duplicate',
  summary: 'lets a share of the one-way messages to and from the targets arrive twice',
  counts: 'messages doubled',
  target: 'nodes',
  duration: 'optional',
  params: {
    rate,
    withinMs: z.number().positive().default(10).describe('maximum delay of the duplicate after the original'),
  },
  describe: ({ target, params }) => `${percent(params.rate)} of the one-way messages of ${target} twice`,
  start: (context) =>
    interceptMessages(context, (delivery) => {
      const { params, random } = context;
      if (!delivery.oneWay || random.next() >= params.rate) return false;
      delivery.copyDelayMs = delivery.delayMs + random.next() * params.withinMs;
      return true;
    }),
});
