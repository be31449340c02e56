import { sumSimple } from 'simple-statistics';
import type { NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { ExplainingEvent } from '../../store/interventions.ts';
import type { Buckets } from '../buckets.ts';
import type { WrittenLimits } from '../harm/slow-limit.ts';
import type { OperationEvent } from '../operations.ts';
import { figureOfLoad, type HarmCause, type Harmed, type HarmSpan, isAbout, isLatency, scopeOf } from '../schema.ts';
import { type BadAttempt, type Blame, blameOf } from './blame.ts';
import { CountsByNode } from './counts-by-node.ts';

const AVAILABILITY = 'availability';
/** An attempt must last at least this long to explain a timeout. */
const LONG_ATTEMPT_MS = 250;
/**
 * An attempt is remembered if it takes this share of the strictest latency objective, since several attempts may add
 * up.
 */
const LONG_SHARE_OF_LIMIT = 1 / 8;
/** Limits on the number of slow or failed attempts that are kept in memory. */
const MAX_KEYS = 10_000;
const MAX_ATTEMPTS_PER_KEY = 32;
const MAX_CAUSES = 4;
const SPAN_SHARE = 0.9;
/** Absorbs the rounding of times that were computed from latencies. */
const SLACK_MS = 1e-6;

interface LatencyLimit {
  readonly figure: string;
  /** The load to which the objective applies; '' for all loads. */
  readonly load: string;
  readonly op: string;
  readonly maxMs: number;
  answered: number;
}

interface CauseCount extends Pick<HarmCause, 'role' | 'how'> {
  readonly tally: CountsByNode;
  /** For each node, the number of requests in each bucket that has any. */
  readonly bucketsByNode: Map<NodeId, Map<number, number>>;
}

/**
 * Finds the cause of each operation that was lost, or slower than an objective allows. It remembers recent slow and
 * failed attempts by key, so a healthy request costs a few comparisons.
 */
export class HarmedOperations {
  readonly #buckets: Buckets;
  readonly #limits: readonly LatencyLimit[];
  readonly #strictestMs: number;
  readonly #longMs: number;
  #badAttempts = new Map<string, BadAttempt[]>();
  #olderBadAttempts = new Map<string, BadAttempt[]>();
  /** Counts of harmed requests, by figure and then by cause. */
  readonly #counts = new Map<string, Map<string, CauseCount>>();
  /** The latest operation, if it was harmed. It is kept because its load is reported in a separate, later call. */
  #last: { readonly event: OperationEvent; readonly blame: Blame; readonly calledMs: number } | undefined;
  /** The kind of the latest operation, if it was measured and succeeded. */
  #answeredOp: string | undefined;

  constructor({ slo, slowAboveMs }: WrittenLimits, buckets: Buckets) {
    this.#buckets = buckets;
    const loads = slo.flatMap(({ figure }) => (isAbout(figure, 'harm') ? scopeOf(figure).load : []));
    const counts = [...new Set(['', ...loads])].map((load) => ({
      figure: figureOfLoad(load, 'harmedRequests'),
      max: slowAboveMs,
    }));
    const latencies = [...slo.filter(({ figure }) => isLatency(figure)), ...counts];
    this.#limits = latencies.flatMap(({ figure, max }) =>
      max === undefined ? [] : { figure, ...scopeOf(figure), maxMs: max, answered: 0 },
    );
    this.#strictestMs = Math.min(...this.#limits.map(({ maxMs }) => maxMs));
    this.#longMs = Math.min(LONG_ATTEMPT_MS, LONG_SHARE_OF_LIMIT * this.#strictestMs);
  }

  onAttempt(event: Extract<StoreEvent, { kind: 'attempt' }>, nowMs: number): void {
    const { key = '', backend, outcome, latencyMs } = event;
    const how = outcome === 'failed' ? 'error' : outcome === 'timeout' ? 'timeout' : 'slow';
    if (how === 'slow' && latencyMs < this.#longMs) return;
    this.#rememberAttempt(key, { role: 'data', how, node: backend, fromMs: nowMs - latencyMs, toMs: nowMs });
  }

  onGatewaySilent(event: Extract<ExplainingEvent, { kind: 'gateway-silent' }>, nowMs: number): void {
    const how = event.isTimeout ? 'timeout' : 'error';
    this.#rememberAttempt(event.key, {
      role: 'gateway',
      how,
      node: event.gateway,
      fromMs: nowMs - event.waitedMs,
      toMs: nowMs,
    });
  }

  /** @param isMeasured - Whether the operation counts in the figures. */
  onOperation(event: OperationEvent, nowMs: number, isMeasured: boolean): void {
    this.#last = undefined;
    this.#answeredOp = isMeasured && event.status === 'ok' ? event.op : undefined;
    if (!isMeasured || (event.status === 'ok' && event.latencyMs <= this.#strictestMs)) return this.onLoad('');
    const calledMs = nowMs - event.latencyMs;
    const attempts = this.#badAttemptsOf(event.key).filter(({ fromMs }) => fromMs >= calledMs - SLACK_MS);
    this.#last = { event, blame: blameOf(event, attempts), calledMs };
    this.onLoad('');
  }

  /** Counts the operation that has just ended towards the figures of the given load. */
  onLoad(load: string): void {
    if (this.#answeredOp !== undefined)
      for (const limit of this.#limits) if (covers(limit, load, this.#answeredOp)) limit.answered += 1;
    if (this.#last === undefined) return;
    const { event, blame, calledMs } = this.#last;
    if (event.status !== 'ok')
      return this.#countHarm(load === '' ? AVAILABILITY : `${load}.${AVAILABILITY}`, blame, calledMs);
    for (const limit of this.#limits)
      if (event.latencyMs > limit.maxMs && covers(limit, load, event.op))
        this.#countHarm(limit.figure, blame, calledMs);
  }

  /**
   * Counts the requests that a client lost, because they were open when it stopped or were assigned to it while it was
   * down.
   */
  onClientDown(client: NodeId, requests: number, nowMs: number): void {
    this.#countHarm(AVAILABILITY, { role: 'client', how: 'down', node: client }, nowMs, requests);
  }

  finish(): Harmed[] {
    return Array.from(this.#counts, ([figure, byCause]) => {
      const causes = Array.from(byCause.values(), (cause) => this.#summarise(cause));
      causes.sort((a, b) => b.requests - a.requests);
      const limit = this.#limits.find((each) => each.figure === figure);
      return {
        figure,
        requests: causes.reduce((sum, { requests }) => sum + requests, 0),
        ...(limit && { answered: limit.answered }),
        causes: causes.slice(0, MAX_CAUSES),
      };
    });
  }

  #badAttemptsOf(key: string): BadAttempt[] {
    return this.#badAttempts.get(key) ?? this.#olderBadAttempts.get(key) ?? [];
  }

  #rememberAttempt(key: string, attempt: BadAttempt): void {
    const attempts = this.#badAttemptsOf(key);
    if (attempts.push(attempt) > MAX_ATTEMPTS_PER_KEY) attempts.shift();
    if (this.#badAttempts.set(key, attempts).size < MAX_KEYS) return;
    this.#olderBadAttempts = this.#badAttempts;
    this.#badAttempts = new Map();
  }

  #countHarm(figure: string, { role, how, node }: Blame, atMs: number, requests = 1): void {
    const byCause = this.#counts.get(figure) ?? new Map<string, CauseCount>();
    const cause = byCause.get(role + how) ?? { role, how, tally: new CountsByNode(), bucketsByNode: new Map() };
    this.#counts.set(figure, byCause.set(role + how, cause));
    cause.tally.add(node, requests);
    const bucket = this.#buckets.at(atMs);
    const byBucket: Map<number, number> = cause.bucketsByNode.get(node) ?? new Map();
    cause.bucketsByNode.set(node, byBucket.set(bucket, (byBucket.get(bucket) ?? 0) + requests));
  }

  #summarise({ role, how, tally, bucketsByNode }: CauseCount): HarmCause {
    const { nodes, nodeCount } = tally.nodes();
    const spanAt = (ids: readonly NodeId[]) => {
      const byBucket = this.#buckets.zeros();
      for (const id of ids)
        for (const [bucket, count] of bucketsByNode.get(id) ?? []) byBucket[bucket] = (byBucket[bucket] ?? 0) + count;
      return this.#shortestSpan(byBucket);
    };
    const nodeSpans = nodes.map((_, i) => spanAt(nodes.slice(0, i + 1).map(({ id }) => id)));
    return { role, how, requests: tally.count, nodes, nodeCount, ...spanAt([...bucketsByNode.keys()]), nodeSpans };
  }

  #shortestSpan(byBucket: readonly number[]): HarmSpan {
    const wanted = SPAN_SHARE * sumSimple([...byBucket]);
    let best = { from: 0, to: byBucket.length };
    let from = 0;
    let held = 0;
    for (const [last, count] of byBucket.entries()) {
      held += count;
      while (held - (byBucket[from] ?? 0) >= wanted) held -= byBucket[from++] ?? 0;
      if (held >= wanted && last + 1 - from < best.to - best.from) best = { from, to: last + 1 };
    }
    return {
      fromMs: this.#buckets.startMs(best.from),
      toMs: this.#buckets.startMs(best.to),
      longestPauseMs: this.#buckets.widthMs * longestRunOfZeros(byBucket.slice(best.from, best.to)),
    };
  }
}

function covers(limit: LatencyLimit, load: string, op: string): boolean {
  return limit.load === load && (limit.op === 'all' || limit.op === op);
}

function longestRunOfZeros(counts: readonly number[]): number {
  let longest = 0;
  let run = 0;
  for (const count of counts) {
    run = count === 0 ? run + 1 : 0;
    longest = Math.max(longest, run);
  }
  return longest;
}
