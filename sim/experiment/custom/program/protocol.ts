import { z } from 'zod';
import type { Backend, GatewaySeat, LoadFeedback, PickRequest } from '../../../algorithms/balancers/balancer.ts';
import type { ServingChange, Traffic } from '../../../algorithms/cluster-map.ts';
import { DOMAIN_LEVELS } from '../../../algorithms/codes/domain-limit.ts';
import type { PlacementNode, PlacementTable } from '../../../algorithms/placements/placement.ts';
import type {
  PlannedMove,
  RebalanceNode,
  RebalancePartition,
  RebalanceView,
} from '../../../algorithms/rebalancers/rebalancer.ts';
import { REBALANCER_CAUSES } from '../../../record/schema.ts';
import { families } from '../../schema/scenario-schema.ts';

/**
 * The messages between evenkeel and a program. Adding fields to calls, or optional methods, does not change the
 * protocol's version.
 */
export const PROTOCOL_VERSION = 1;

/** Requires a schema for each field of an algorithm's TypeScript type, so that type and protocol cannot drift apart. */
type Fields<Type> = { readonly [Key in keyof Type]-?: z.ZodType<AsJson<Type[Key]>> };
/** A type as it appears in JSON, which writes null for an infinite number. */
type AsJson<Type> = Type extends number ? Type | null : { readonly [Key in keyof Type]: AsJson<Type[Key]> };

const text = z.string();
const number = z.number();
const whole = z.int();
const list = <Item extends z.ZodType>(item: Item) => z.array(item).readonly();
const ids = list(text);
/**
 * An optional field that also accepts null, which many languages write for an absent value and Go for an empty list.
 */
const optional = <Value extends z.ZodType>(value: Value) =>
  value
    .nullable()
    .transform((given) => given ?? undefined)
    .optional();
const listOrNull = <Item extends z.ZodType>(item: Item) =>
  z
    .array(item)
    .nullable()
    .transform((given) => given ?? []);

const options = z.record(text, z.unknown());
const backend = z
  .object({ id: text, index: whole, zone: text, weight: number, inFlight: whole } satisfies Fields<Backend>)
  .meta({ id: 'Backend' });
const seat = z.object({ zone: text, position: whole, zones: ids } satisfies Fields<GatewaySeat>);
const request = { key: text, keyHash: z.uint32() } satisfies Fields<PickRequest>;
const feedback = z.union([
  z.object({ kind: z.literal('answer'), inFlight: whole, serviceMs: number }),
  z.object({ kind: z.literal('probe'), inFlight: whole, latencyMs: number }),
]) satisfies z.ZodType<LoadFeedback>;
const pickId = whole.optional().describe('the same in a pick and its onDone, and in no other call of the instance');
const gateway = { instance: whole, nowMs: number, reportMs: number.optional() };

const place = { id: text, weight: number, zone: text, rack: text, host: text } satisfies Fields<PlacementNode>;
const table = z.object({ nodes: ids, rows: list(list(whole)) } satisfies Fields<PlacementTable>);

const node = z.object({
  ...place,
  membership: z.enum(['joining', 'active', 'draining', 'left']),
  accepts: z.boolean(),
  usedBytes: number,
  capacityBytes: number.nullable().describe('null if it has no limit'),
  busyShare: number.optional().describe('of its processor or disk, from 0 to 1; absent if unknown'),
} satisfies Fields<RebalanceNode>);
const traffic = z.object({
  requestsPerS: number,
  bytesPerS: number,
  writtenBytesPerS: number,
  topKeyPerS: number,
} satisfies Fields<Traffic>);
const partition = z.object({
  number: whole,
  replicas: ids,
  joining: ids,
  leaving: text.optional(),
  target: ids,
  bytes: number,
  movedMs: number.nullable().describe('null if it has never moved'),
  barredFrom: text.optional(),
  readers: ids.optional(),
  traffic: list(traffic).optional(),
} satisfies Fields<RebalancePartition>);
const view = z
  .object({
    nowMs: number,
    reportMs: number.optional(),
    replication: whole,
    domainLimit: z.object({ level: z.enum(DOMAIN_LEVELS), maxShards: whole }).optional(),
    nodes: list(node),
    partitions: list(partition),
  } satisfies Fields<RebalanceView>)
  .meta({ id: 'RebalanceView' });
const move = z.strictObject({
  partition: whole,
  from: text,
  to: text,
  cause: z.enum(REBALANCER_CAUSES),
  notBeforeMs: optional(number),
  asReader: optional(z.boolean().transform((is) => is || undefined)),
  why: text,
} satisfies Fields<PlannedMove>);
const change = z.strictObject({
  kind: z.enum(['prefer', 'retire']),
  partition: whole,
  node: text,
  why: text,
} satisfies Fields<ServingChange>);

/** The fields of each call, beside `call` and `id`. */
export const CALL_SCHEMAS = {
  describe: z.object({ protocol: z.literal(PROTOCOL_VERSION) }),
  create: z.union([
    z.object({ ...gateway, options, seed: z.uint32().optional(), seat: seat.optional() }).describe('a balancer'),
    z.object({ options, nodes: list(z.object(place)), before: table.optional() }).describe('a placement'),
    z.object({ options }).describe('a rebalancer'),
  ]),
  update: z.object({ ...gateway, backends: list(backend) }),
  pick: z.object({ ...gateway, ...request, pickId, eligible: list(backend) }),
  onDone: z.object({
    ...gateway,
    backend,
    outcome: z.enum(['ok', 'failed', 'timeout', 'cancelled']),
    latencyMs: number,
    pickId,
  }),
  onFeedback: z.object({ ...gateway, backend, feedback }),
  refresh: z.object({ ...gateway, healthy: list(backend) }),
  replicas: z.object({ partition: whole, count: whole }),
  table: z.object({}),
  plan: z.object({ view }),
  serve: z.object({ view }),
  whyNone: z.object({ view }),
};

/** Answers are strict objects, because a misspelt optional field would otherwise change results silently. */
const answer = <Shape extends z.ZodRawShape>(shape: Shape) => z.strictObject({ id: whole, ...shape });
const disruption = optional(z.union([number.min(1), z.literal('any').transform(() => Infinity)]));

/** The schema of the answer, for each call that needs an answer. */
export const ANSWER_SCHEMAS = {
  describe: answer({
    protocol: z.literal(PROTOCOL_VERSION),
    family: z.enum(families),
    options: optional(options),
    methods: optional(z.array(z.enum(['onFeedback', 'refresh', 'table', 'serve', 'whyNone']))),
    wantsSeed: optional(z.boolean()),
    disruption,
    weightDisruption: disruption,
    equalWeights: optional(z.boolean()),
    setsDomains: optional(z.boolean()),
    restsAtTarget: optional(z.boolean()),
  }),
  pick: answer({ backend: text, probe: optional(ids) }),
  refresh: answer({ pauseMs: number.positive().nullable(), probe: optional(ids) }),
  replicas: answer({ nodes: ids, degraded: optional(z.enum(DOMAIN_LEVELS)) }),
  table: answer({ nodes: listOrNull(text), rows: listOrNull(listOrNull(whole)) }),
  plan: answer({ moves: listOrNull(move) }),
  serve: answer({ changes: listOrNull(change) }),
  whyNone: answer({ rule: optional(text), nodes: optional(z.array(z.strictObject({ node: text, why: text }))) }),
};

/** The names of the calls that need an answer. All other calls are notifications. */
export type RequestName = keyof typeof ANSWER_SCHEMAS;
export type NotificationName = Exclude<keyof typeof CALL_SCHEMAS, RequestName>;
export type CallFields<Name extends keyof typeof CALL_SCHEMAS> = z.output<(typeof CALL_SCHEMAS)[Name]>;
export type ProgramAnswer<Name extends RequestName> = z.output<(typeof ANSWER_SCHEMAS)[Name]>;
export type ProgramDescription = ProgramAnswer<'describe'>;
