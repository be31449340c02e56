import { z } from 'zod';
import { count, ms } from './fields.ts';
import { NODE_STATES } from './load.ts';

const bytes = z.array(z.number().nonnegative());

/** The data that each data node holds over time. Each list has one value for each time in `atMs`. */
export const ownershipSeriesSchema = z.strictObject({
  atMs: z.array(ms),
  nodes: z.array(
    z.strictObject({
      id: z.string(),
      capacityBytes: z.number().optional().describe('only in a long run'),
      keptBytes: bytes.describe('the part of its first data that it still holds'),
      gainedBytes: bytes,
      givenBytes: bytes.describe('the part of its first data that it no longer holds'),
      fairBytes: bytes.describe('its share of all data by weight; 0 while it is out of service or draining'),
      state: z.array(count).describe(`index into ${NODE_STATES.join(', ')}`),
    }),
  ),
  peakToMean: z.array(z.number().nullable()).describe('the data imbalance'),
  leftBytes: bytes
    .optional()
    .describe('in hindsight, bytes still to be copied, each from its own fault on; a long run has them in `course`'),
  lastByteMs: ms.nullable().describe('when the last moved byte arrived, maybe after the traffic; null if none moved'),
});

export type OwnershipSeries = z.infer<typeof ownershipSeriesSchema>;
