import { z } from 'zod';

const count = z.number().int().nonnegative();
const period = z.strictObject({ fromMs: z.number(), untilMs: z.number() });
const share = z.number().describe('a part of 1');
const kind = <Kind extends string, Shape extends z.ZodRawShape>(name: Kind, shape: Shape) =>
  z.strictObject({ kind: z.literal(name), ...shape });

const answer = z.strictObject({ bytes: z.number(), tookMs: z.number() });

/** Evidence that the backends are not plain queues behind one balancer. */
export const signSchema = z.discriminatedUnion('kind', [
  kind('failing-backend', {
    backend: z.string(),
    status: z.number().describe('the one in which it exceeds the others most'),
    share,
    othersShare: share,
    during: period.nullable().describe('on the log’s own clock; null for all of the log'),
    isReplayed: z.boolean().describe('false for what the replay takes for an answer, such as a 4xx'),
    fast: answer
      .extend({ others: answer.extend({ status: z.number() }) })
      .optional()
      .describe('if it answers far faster and otherwise: these answers, and the usual ones to the same requests'),
  }),
  kind('all-marked-down', {
    count: count.describe('requests that nginx failed without trying a backend'),
    share,
    failures: count.describe('requests that a backend failed'),
    route: z.string().nullable().describe('on which most of those were; null if on none in particular'),
  }),
  kind('shedding', {
    status: z.number(),
    share,
    during: period.describe('on the log’s own clock; it holds nine tenths of the refusals'),
    othersFill: share.describe('open requests of the other backends at a refusal, as a share of their limit'),
  }),
  kind('listen-queue', { backends: z.array(z.string()), share }),
  kind('sticky', { by: z.enum(['cookie', 'address']), share }),
  kind('proxy-queue', { share }),
  kind('long-connections', {
    route: z.string().nullable().describe('of the long polls; null for WebSockets'),
    count,
    share: share.describe('of the time that all requests were open'),
  }),
  kind('shared-bottleneck', { correlation: z.number() }),
  kind('cache', { factor: z.number().describe('the time of a cold URL over that of a warm one') }),
  kind('several-balancers', { drift: z.number().describe('requests by which a backend is off one rotation') }),
]);

/** Possible reasons why a replay does not match its log. */
export const suspectSchema = z.discriminatedUnion('kind', [
  kind('other-policy', { policy: z.string() }),
  kind('routes', { route: z.string(), factor: z.number().describe('its time over that of the cheapest route') }),
  z.strictObject({ kind: z.enum(['unserved', 'clients-left']), count }),
  z.strictObject({ kind: z.enum(['no-rotation', 'header-times', 'closed-loop', 'other-load', 'stalls']) }),
]);

export type Sign = z.infer<typeof signSchema>;
export type SignOf<Kind extends Sign['kind']> = Extract<Sign, { kind: Kind }>;
export type Suspect = z.infer<typeof suspectSchema>;
export type MismatchCause =
  Suspect | { readonly kind: 'ring' | 'weights' | 'all-slow' | 'whole-seconds' | 'few' | 'unknown' };

/** A figure in which the replay of the current policy does not match the log. */
export type Mismatch = {
  readonly figure: 'getP99Ms' | 'getP50Ms' | 'errors' | 'share';
  readonly backend?: string | undefined;
  readonly logged: number;
  readonly replayed: number;
};

export type SignFacts = {
  sign: Sign;
  proxy: string;
  /** The proxy's policy that counts open requests. */
  adaptive: string;
  /** True if only a stretch of the log was analysed. */
  isStretch: boolean;
};

type None = Record<never, never>;

/** The facts of each kind of notice about `compare backends`: a proxy's log and its fit. */
export type BackendsFacts = {
  'sign-voids': SignFacts;
  'replay-mismatch': { policy: string; stretch: string; cause: MismatchCause; mismatches: readonly Mismatch[] };
  'other-pools': { pool: string; others: readonly string[] };
  'policy-assumed': { proxy: string; policy: string; versions: string; source: string };
  'sign-beside': SignFacts & { isAdvised: boolean };
  'bad-answers-counted': None;
  'replay-suspect': { suspect: Suspect };
  'all-backends-slow': None;
  'slow-without-queue': { names: readonly string[] };
  'weights-assumed': { weights: readonly number[] };
  'left-out-of-replay': { what: 'sockets' | 'polls' | 'refusals' | 'own'; count: number; isStretch: boolean };
  'times-to-header': None;
  'signs-unseen': { unseen: readonly { kind: Sign['kind']; needs: string }[] };
  'hash-without-caches': None;
  'no-queue-seen': None;
  'proxy-defaults': {
    proxy: string;
    timeoutMs: number;
    isTimeoutAssumed: boolean;
    tries: number | null;
    source: string;
  };
};
