import { z } from 'zod';

const adaptiveConcurrencySchema = z
  .strictObject({
    initialLimit: z.int().min(1).default(100).describe('requests in progress at the start'),
    minLimit: z.int().min(1).default(20).describe('lower bound of the concurrency limit'),
    maxLimit: z.int().min(1).default(4_096).describe('upper bound of the concurrency limit'),
    windowRequests: z.int().min(1).default(50).describe('requests whose mean latency makes one sample'),
    longWindows: z.int().min(1).default(100).describe('samples over which the usual latency is averaged'),
    tolerance: z
      .number()
      .min(1)
      .default(1.5)
      .describe('multiple of the usual latency that is tolerated before the limit falls'),
    smoothing: z.number().gt(0).max(1).default(0.2).describe('share of the way that one sample moves the limit'),
    writeShare: z.number().gt(0).max(1).default(0.8).describe('share of the limit beyond which writes are shed'),
  })
  .refine(({ minLimit, maxLimit }) => minLimit <= maxLimit, {
    path: ['minLimit'],
    error: 'accepted: at most maxLimit',
  });

const accessLogSchema = z.strictObject({
  everyNth: z.int().min(1).default(100).describe('log every n-th request; 1: all'),
  entries: z
    .int()
    .min(1)
    .max(1_000_000)
    .default(1_024)
    .describe('number of log entries that are kept; the oldest are dropped first'),
});

/** Settings of the layers. They take effect only with their layer among `middleware`. */
export const layerSettings = {
  retryAfterMs: z
    .number()
    .min(0)
    .default(100)
    .describe('what Retry-After says to requests that are shed or that no node can serve'),
  deadlineMarginMs: z
    .number()
    .min(0)
    .default(0)
    .describe('subtracted from the caller’s deadline, so that the answer still arrives in time'),
  maxInFlight: z.int().min(1).default(4_096).describe('requests in progress beyond which new ones are shed'),
  maxInFlightPerClient: z
    .int()
    .min(1)
    .default(256)
    .describe('requests in progress per client beyond which its new ones are shed'),
  maxBodyBytes: z.int().min(1).default(67_108_864).describe('declared size of a block beyond which it is refused'),
  adaptiveConcurrency: adaptiveConcurrencySchema
    .prefault({})
    .describe('a limit on requests in progress that adapts to the latency'),
  accessLog: accessLogSchema.prefault({}),
};

export type AdaptiveConcurrencyConfig = z.infer<typeof adaptiveConcurrencySchema>;
export type AccessLogConfig = z.infer<typeof accessLogSchema>;

/** The gateway settings that layers may use. */
export type LayerSettings = z.output<z.ZodObject<typeof layerSettings>> & { readonly zone: string };
