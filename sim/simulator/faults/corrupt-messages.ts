import { z } from 'zod';
import { percent } from '../../base/units.ts';
import { withFlippedBit } from '../flipped-message.ts';
import { defineFault } from './fault.ts';
import { describeAffectedLinks, interceptMessages, peersSchema } from './shared/intercept-messages.ts';

/**
 * A bit of a message's control data is flipped on the way: by a network card, a switch or bad memory, behind the
 * checksums of Ethernet and TCP. Bodies are spared, which have checksums from end to end. A frame with a checksum, as
 * the live host's has, is thrown away; without one the receiver acts on what it reads (Amazon S3, 2008-07-20).
 */
export const corruptMessages = defineFault({
  kind: 'corrupt-messages',
  summary:
    'flips a bit in the control data of a share of the messages; with a checksum they are dropped, without one they are delivered',
  counts: 'messages corrupted',
  target: 'nodes',
  duration: 'optional',
  params: {
    rate: z.number().gt(0).max(1).describe('share of the messages, 0 to 1'),
    checksum: z.boolean().default(true).describe('whether messages have one'),
    messages: z.string().default('').describe('only kinds with this prefix, such as `node.heartbeat`; all by default'),
    field: z.string().default('').describe('only in this field, such as `epoch`; in any by default'),
    other: peersSchema,
  },
  selectors: ['other'],
  describe: ({ target, params }) =>
    `${percent(params.rate)} of the messages of ${describeAffectedLinks(target, params.other)} corrupted` +
    (params.checksum ? '' : ', with no checksum'),
  start: (context) => {
    const { params, random } = context;
    return interceptMessages(context, (delivery) => {
      const { message } = delivery;
      if (message === undefined || !message.kind.startsWith(params.messages)) return false;
      if (params.field !== '' && !(params.field in message)) return false;
      if (random.next() >= params.rate) return false;
      if (params.checksum) delivery.dropped = 'corrupted';
      else delivery.message = withFlippedBit(message, random, params.field);
      return true;
    });
  },
});
