import { z } from 'zod';
import { retryBudgetSchema } from '../../algorithms/retry-budgets/registry.ts';
import { callerSettings } from '../metadata/caller-settings.ts';
import { passiveHealthSchema } from '../passive-health.ts';
import { peerNames } from '../peer-names.ts';

/** Settings of a client. Durations in virtual ms. */
export const clientConfigSchema = z.strictObject({
  metadata: peerNames.describe('members of the metadata service'),
  gateways: peerNames.describe('gateways to send blocks through, taken in turn'),
  deadlineMs: z.number().positive().default(5_000).describe('how long an operation may take in all'),
  minBytesPerS: z
    .number()
    .positive()
    .optional()
    .describe('extends the deadline of a get or put by the time that its bytes take at this rate; absent: by nothing'),
  gatewayTimeoutMs: z.number().positive().default(2_500).describe('how long one gateway may take'),
  maxAttempts: z.int().min(1).default(3).describe('attempts at one step of an operation, the first included'),
  retryBudget: retryBudgetSchema(0.1).describe('how many requests to gateways, and to metadata, may be repeated'),
  hedge: z
    .strictObject({
      quantile: z.number().min(0.5).max(0.999).default(0.95).describe('of recent latencies, after which a get is late'),
      maxExtra: z.number().min(0).max(1).default(0.05).describe('hedges allowed per get of a block …'),
      burst: z.number().min(0).default(5).describe('… and how many may be saved up'),
    })
    .optional()
    .describe('asks for a late block a second time, through another gateway; absent: never'),
  cacheBytes: z
    .number()
    .min(0)
    .default(0)
    .describe('what versions and small bodies of objects may take in memory; 0: nothing is remembered'),
  cachedBodyBytes: z
    .number()
    .min(0)
    .default(256 * 1024)
    .describe('bodies larger than this are not remembered'),
  staleWithinMs: z
    .number()
    .min(0)
    .default(0)
    .describe('how old a get or head may be by default; 0: it sees all that was acknowledged before'),
  metadataReads: z
    .enum(['leader', 'any'])
    .default('leader')
    .describe('which members of the metadata service are asked for what changes nothing'),
  passiveHealth: passiveHealthSchema(true).describe('leaves out gateways that have just failed'),
  backoffMs: z
    .number()
    .positive()
    .default(25)
    .describe('first pause before a retry; doubles each time, drawn with full jitter'),
  blockBytes: z
    .int()
    .min(1)
    .default(8 * 1024 * 1024)
    .describe('objects larger than this are cut into blocks'),
  parallelBlocks: z.int().min(1).default(4).describe('blocks of one object under way at once'),
  ...callerSettings,
});

export type ClientConfig = z.infer<typeof clientConfigSchema>;
