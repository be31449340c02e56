import { z } from 'zod';

/** Settings of every component that follows the cluster map and asks metadata: see `map-cache.ts` and `channel.ts`. */
export const callerSettings = {
  mapPollMs: z
    .number()
    .positive()
    .default(10_000)
    .describe('polling interval for the map, in case a notification is lost'),
  metadataTimeoutMs: z.number().positive().default(1_000).describe('how long one metadata member may take to answer'),
  metadataBackoffMs: z
    .number()
    .positive()
    .default(20)
    .describe('first pause before metadata is asked again; doubles each time, drawn with full jitter'),
};
