import { z } from 'zod';
import { algorithmChoice, isDefinition } from '../../algorithms/algorithm.ts';
import type { BalancerDefinition } from '../../algorithms/balancers/balancer.ts';
import { retryBudgetSchema } from '../../algorithms/retry-budgets/registry.ts';
import { callerSettings } from '../metadata/caller-settings.ts';
import { backendHealthSchema } from '../passive-health.ts';
import { distinct, peerNames } from '../peer-names.ts';
import { policySettings } from './health/config.ts';
import { layerSettings } from './layer-config.ts';
import { faultInLayer } from './layers.ts';
import type { LayerDefinition } from './middleware.ts';

const layerSchema = z.union(
  [z.string(), z.strictObject({ name: z.custom<LayerDefinition>(isDefinition), options: z.unknown().optional() })],
  { error: 'the name of a layer, the path of a file, or { name: path, options }' },
);

/** Names of layers: checked here, so that a scenario is refused before anything starts. */
const middlewareSchema = z.array(layerSchema).superRefine((names, context) => {
  names.forEach((_name, position) => {
    const fault = faultInLayer(names, position);
    if (fault !== undefined) context.addIssue({ code: 'custom', path: [position], message: fault });
  });
});

/** Settings of a gateway. Durations in virtual ms. */
export const gatewayConfigSchema = z.strictObject({
  metadata: peerNames.describe('members of the metadata service'),
  zone: z.string().describe('the zone of this gateway'),
  gateways: z
    .array(z.strictObject({ id: z.string(), zone: z.string() }))
    .check(({ value, issues }) => distinct({ value: value.map(({ id }) => id), issues }))
    .default([])
    .describe('all gateways, for balancers that divide the data nodes between them; none where it is the only one'),
  balancer: z
    .strictObject({
      name: algorithmChoice<BalancerDefinition<unknown>>(),
      options: z.record(z.string(), z.unknown()).default({}),
    })
    .describe('which replica answers a read'),
  writeQuorum: z.int().min(1).default(2).describe('W: replicas on which a write must be durable before it is answered'),
  attemptTimeoutMs: z.number().positive().default(1_000).describe('how long one data node may take to answer a read'),
  writeTimeoutMs: z.number().positive().default(3_000).describe('how long a replica may take to make a block durable'),
  overdueMs: z
    .number()
    .positive()
    .default(1_000)
    .describe(
      'silence after which a data node counts as timed out, even if the caller gave up before attemptTimeoutMs or writeTimeoutMs',
    ),
  maxAttempts: z
    .int()
    .min(1)
    .default(3)
    .describe('attempts at a read, the first included; a replica that lacks the block does not count'),
  shardReads: z
    .strictObject({
      extra: z
        .int()
        .min(0)
        .default(0)
        .describe('shards beyond k that every read asks for; the first k to arrive count'),
      hedgeAfterMs: z
        .number()
        .positive()
        .optional()
        .describe('wait after which all remaining shards are asked for; attemptTimeoutMs if absent'),
    })
    .prefault({})
    .describe('how reads get past a slow node under an erasure code'),
  retryBudget: retryBudgetSchema(0.2).describe('limits retries to data nodes'),
  // No pause by default: the retry goes to another replica, which has not failed.
  retryBackoff: z
    .strictObject({
      baseMs: z
        .number()
        .min(0)
        .default(0)
        .describe('longest pause before the first retry; the limit grows with each further one'),
      maxMs: z.number().positive().default(100).describe('longest pause before any retry'),
    })
    .prefault({})
    .describe(
      'maximum pause before a read’s first retry (0: none), and the cap for later ones; doubles each time, with full jitter',
    ),
  // A slow node is the balancer's business: leaving it out for its time-outs would hide how well each one copes.
  passiveHealth: backendHealthSchema
    .prefault({})
    .describe('leaves out data nodes that refused or reset an attempt, until the failure detector knows'),
  healthChecks: z
    .boolean()
    .default(true)
    .describe(
      'false: the gateway ignores the health of replicas and reports none; passiveHealth, outlierEjection, circuitBreaker, slowStart and panicShare are off',
    ),
  ...policySettings,
  middleware: middlewareSchema
    .default(['deadline', 'max-in-flight'])
    .describe('the layers that each request passes through, outermost first'),
  ...layerSettings,
  ...callerSettings,
  reportEveryMs: z
    .number()
    .positive()
    .default(1_000)
    .describe('how often the health of data nodes is reported to metadata, while there is traffic'),
  confirmEveryMs: z
    .number()
    .positive()
    .default(500)
    .describe(
      'how often the gateway tells metadata of replicas that acknowledged a write after it was answered; ' +
        'also the minimum delay of that report',
    ),
});

export type GatewayConfig = z.infer<typeof gatewayConfigSchema>;

/** The settings that are in force: without health checks, no policy that judges the health of data nodes. */
export function inForce(config: GatewayConfig): GatewayConfig {
  if (config.healthChecks) return config;
  const { outlierEjection, circuitBreaker, slowStart, ...others } = config;
  return { ...others, panicShare: 0, passiveHealth: { ...config.passiveHealth, maxFails: 0 } };
}
