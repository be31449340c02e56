import { z } from 'zod';
import { readableIssues } from '../input/readable-issues.ts';

/**
 * The hardware of a simulated cluster: machines, their CPUs and disks, and the network between them. Plain data, so
 * that a scenario file can hold it; checked by {@link parseNodeSpec} and {@link parseNetworkSpec}.
 */

const meanMs = z.number().nonnegative().describe('mean, in ms');
const sigma = z
  .number()
  .nonnegative()
  .max(4)
  .describe('standard deviation of the logarithm; 0.5 is mild, 1 has a long tail (p99 about 6 × the mean)');

const fixed = z.strictObject({ kind: z.literal('fixed'), meanMs });
const exponential = z.strictObject({ kind: z.literal('exponential'), meanMs });
const lognormal = z.strictObject({ kind: z.literal('lognormal'), meanMs, sigma });

const PERCENTILE = /^p(100|\d\d?(\.\d+)?)$/;

/** Measured quantiles as pairs of share and ms, in ascending order of share. */
export function quantilePoints(ms: Readonly<Record<string, number>>): (readonly [share: number, ms: number])[] {
  const points = Object.entries(ms).map(([name, value]) => [Number(name.slice(1)) / 100, value] as const);
  return points.sort(([a], [b]) => a - b);
}

const quantiles = z.strictObject({
  kind: z.literal('quantiles'),
  ms: z
    .record(z.string(), z.number().nonnegative())
    .refine(
      (ms) => Object.keys(ms).length > 0 && Object.keys(ms).every((name) => PERCENTILE.test(name)),
      'accepted: percentiles from p0 to p100, such as { p0: 1, p50: 2, p99.9: 20 }',
    )
    .refine(
      (ms) => quantilePoints(ms).every(([, value], i, all) => value >= (all[i - 1]?.[1] ?? 0)),
      'found a percentile below the one before it; accepted: times that do not fall',
    )
    .describe('by percentile, such as p50 and p99.9; linear between them, constant beyond the first and the last'),
});

export const distributionSchema = z.discriminatedUnion('kind', [fixed, exponential, lognormal, quantiles]);
export type Distribution = z.infer<typeof distributionSchema>;

const perKiBMs = z
  .number()
  .nonnegative()
  .optional()
  .describe('added for each KiB of body and control data; 0 if absent');

/** CPU time that one piece of work takes on a core of speed 1. */
export const serviceTimeSchema = z.discriminatedUnion('kind', [
  fixed.extend({ perKiBMs }),
  exponential.extend({ perKiBMs }),
  lognormal.extend({ perKiBMs }),
  quantiles.extend({ perKiBMs }),
]);
export type ServiceTime = z.infer<typeof serviceTimeSchema>;

export const MAX_CORES = 1_024;
export const MAX_DISK_QUEUE_DEPTH = 4_096;

/** The processor of a node: one queue, first in first out, in front of its cores. */
export const cpuSpecSchema = z.strictObject({
  cores: z.number().int().min(1).max(MAX_CORES),
  speed: z.number().positive().describe('1 is nominal; 0.5 takes twice as long'),
  costs: z
    .object({ default: serviceTimeSchema })
    .catchall(serviceTimeSchema)
    .describe(
      'by kind of message; `default` is for requests and one-way messages not named. Replies cost nothing unless named. ' +
        'What costs nothing is handled on arrival and never queues',
    ),
  batched: z
    .number()
    .gt(0)
    .max(1)
    .optional()
    .describe(
      'factor on the processor time per message while all cores are busy, since the process then need not ' +
        'wake up; the time per KiB is not affected',
    ),
  coolingMs: z
    .number()
    .positive()
    .optional()
    .describe('`batched` fades while the process sleeps: after a sleep of this length, half of its saving is left'),
  send: serviceTimeSchema.optional().describe('processor time for each message that is sent; none if absent'),
  timer: distributionSchema.optional().describe('processor time for each timer that fires; none if absent'),
  stalls: z
    .strictObject({
      everyMs: z.number().min(1).describe('mean time between stalls'),
      length: distributionSchema.describe('time of one stall'),
      whileBusy: z
        .boolean()
        .optional()
        .describe('only time in which all cores of the node are busy counts, so stalls grow with the load'),
    })
    .optional()
    .describe('the whole process stands still at random times, as for garbage collection'),
});
export type CpuSpec = z.infer<typeof cpuSpecSchema>;

const accessTime = z.union([z.number().nonnegative(), distributionSchema]);

export const CACHE_POLICIES = ['lru', 'segmented-lru'] as const;
export type CachePolicy = (typeof CACHE_POLICIES)[number];

export const diskSpecSchema = z.strictObject({
  capacityBytes: z.number().positive(),
  foreignBytes: z.number().nonnegative().optional().describe('disk space used by other programs from the start'),
  appendMs: accessTime.optional().describe('access time of an append; none if absent'),
  seekMs: accessTime.describe('access time of a read, a truncation or a file’s removal'),
  bandwidthBytesPerS: z.number().positive().describe('shared by all operations in progress'),
  syncMs: accessTime.describe('time of a sync, once the appends before it have reached the disk'),
  queueDepth: z
    .number()
    .int()
    .min(1)
    .max(MAX_DISK_QUEUE_DEPTH)
    .describe('operations in progress at once; more wait, first in first out'),
  serialWrites: z
    .boolean()
    .optional()
    .describe('changes of one file run one at a time, and those that wait do not count for `queueDepth`'),
  cacheBytes: z.number().nonnegative().optional().describe('memory that serves reads without the disk'),
  cachePolicy: z.enum(CACHE_POLICIES).optional().describe('which records leave the cache first; lru if absent'),
  cacheMaxObjectBytes: z.number().nonnegative().optional().describe('larger requests pass the cache by'),
  cacheCoalescesMisses: z.boolean().optional().describe('a miss waits for a read of its block; true if absent'),
  cacheSurvivesRestart: z.boolean().optional().describe('the cache outlives the process, though not the machine'),
});
export type DiskSpec = z.infer<typeof diskSpecSchema>;

/** Resources shared by the nodes of one host. Each node has the others to itself. */
export const sharedHostSpecSchema = z.strictObject({
  cores: z.int().min(1).max(MAX_CORES).optional().describe('cores for which the nodes of a host compete'),
  background: z
    .number()
    .nonnegative()
    .optional()
    .describe(
      'time on the host’s cores that the kernel and helper threads add to each ms of work, in ms; the ' +
        '`perKiBMs` part of the work adds none',
    ),
  wakeUp: z
    .number()
    .nonnegative()
    .optional()
    .describe('like `background`, but only for work that finds an idle core, so it falls as the host fills up'),
  diskWorkMs: z.number().nonnegative().optional().describe('time on the host’s cores for each disk operation'),
  diskWriteWorkMs: z.number().nonnegative().optional().describe('replaces `diskWorkMs` for appends and syncs'),
  sliceMs: z
    .number()
    .positive()
    .optional()
    .describe(
      'the scheduler’s time slice: a process with more work keeps its core for up to this time; if absent, ' +
        'it queues for a core before each piece of work',
    ),
  jitter: sigma
    .optional()
    .describe(
      'sigma of a lognormal factor with mean 1 on each wait for a core: a scheduler does not serve in order of arrival',
    ),
  diskQueueDepth: z
    .int()
    .min(1)
    .max(MAX_DISK_QUEUE_DEPTH)
    .optional()
    .describe('the nodes of a host share one disk and its bandwidth, with so many operations in progress at once'),
  single: z.boolean().optional().describe('all nodes and clients run on one host; failure domains stay as they are'),
});
export type SharedHostSpec = z.infer<typeof sharedHostSpecSchema>;

const name = z.string().min(1);

/** One node: a process with a machine of its own. */
export const nodeSpecSchema = z.strictObject({
  id: name,
  role: name,
  zone: name,
  rack: name.describe('within the zone: two zones may both have a rack 1'),
  host: name
    .optional()
    .describe('nodes that name the same host share a machine for the network: messages between them are local'),
  group: name.optional().describe('its group of hardware, which a fault may target'),
  cpu: cpuSpecSchema,
  disk: diskSpecSchema,
});
export type NodeSpec = z.infer<typeof nodeSpecSchema>;

/** The network between the nodes. */
export const networkSpecSchema = z.strictObject({
  latency: z
    .strictObject({
      local: distributionSchema,
      rack: distributionSchema,
      zone: distributionSchema,
      'cross-zone': distributionSchema,
    })
    .describe('one way, by how far apart the two are: same machine, same rack, same zone, different zones'),
  bandwidthBytesPerS: z
    .number()
    .positive()
    .describe("of each host's link, in each direction. Local messages are exempt"),
  rackUplinkBytesPerS: z.number().positive().optional().describe('in each direction; unlimited if absent'),
  lossRate: z.number().min(0).max(1).describe('share of messages that vanish, on every link but local ones'),
});
export type NetworkSpec = z.infer<typeof networkSpecSchema>;

/** Checks a node's description. @throws Error naming each field, what was found and what is accepted. */
export function parseNodeSpec(spec: NodeSpec): NodeSpec {
  return parse(nodeSpecSchema, spec, `node ${JSON.stringify(spec.id)}`);
}

/** Checks a network's description. @throws Error naming each field, what was found and what is accepted. */
export function parseNetworkSpec(spec: NetworkSpec): NetworkSpec {
  return parse(networkSpecSchema, spec, 'network');
}

function parse<T>(schema: z.ZodType<T>, value: unknown, what: string): T {
  const parsed = schema.safeParse(value, { reportInput: true });
  if (parsed.success) return parsed.data;
  throw new Error(
    `${what}: ${readableIssues(parsed.error)
      .map(({ line }) => line)
      .join('; ')}`,
  );
}
