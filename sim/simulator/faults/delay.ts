import { z } from 'zod';
import { Sampler } from '../queueing/sampler.ts';
import { defineFault } from './fault.ts';
import { describeAffectedLinks, interceptMessages, peersSchema } from './shared/intercept-messages.ts';

/** A slow or congested link. Without an end, and between two nodes only, it is a pair of nodes that is always slow. */
export const delay = defineFault({
  kind: 'delay',
  summary: 'delays all messages to and from the targets by a fixed time plus random jitter',
  counts: 'messages delayed',
  target: 'nodes',
  duration: 'optional',
  params: {
    byMs: z.number().nonnegative().default(0).describe('delay added to every message'),
    jitterMs: z.number().nonnegative().default(0).describe('mean of the jitter'),
    tail: z
      .number()
      .positive()
      .max(4)
      .optional()
      .describe(
        'makes the jitter log-normal with this σ, instead of exponential. At 1 the p99 is 6 times the mean, ' +
          'and at 2 it is 14 times',
      ),
    other: peersSchema,
  },
  selectors: ['other'],
  describe: ({ target, params }) =>
    `messages of ${describeAffectedLinks(target, params.other)} + ${params.byMs} ms, jitter ${params.jitterMs} ms` +
    (params.tail === undefined ? '' : ` with a long tail (σ ${params.tail})`),
  start: (context) => {
    const { byMs, jitterMs: meanMs, tail: sigma } = context.params;
    const jitter = new Sampler(
      sigma === undefined ? { kind: 'exponential', meanMs } : { kind: 'lognormal', meanMs, sigma },
    );
    return interceptMessages(context, (delivery) => {
      delivery.delayMs += byMs + (meanMs > 0 ? jitter.sample(context.random) : 0);
      return true;
    });
  },
});
