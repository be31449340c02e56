import { sumSimple } from 'simple-statistics';
import { itemAt } from '../../base/collections.ts';
import type { NodeId } from '../../host.ts';
import type { TimeBuckets } from '../buckets.ts';
import type { ScenarioLatencyLimits } from '../harm/slow-limit.ts';
import type { OperationEndEvent } from '../operations.ts';
import {
  type HarmedRequestsRecord,
  type HarmSpan,
  type HarmSymptomStats,
  isAbout,
  isLatency,
  qualifiedFigureName,
  requestScopeOf,
} from '../schema.ts';
import { BadAttemptTracker, type BadAttemptTrail } from './bad-attempts.ts';
import { type BlamedStep, findBlamedStep } from './blame.ts';
import { CountsByNode } from './counts-by-node.ts';

const AVAILABILITY = 'availability';
/** To explain a timeout, an attempt must last this long, or this share of the store's shortest timeout. */
const LONG_ATTEMPT_MS = 250;
const LONG_SHARE_OF_TIMEOUT = 1 / 4;
/**
 * An attempt is remembered if it takes this share of the strictest latency objective, since several attempts may add
 * up.
 */
const LONG_SHARE_OF_LIMIT = 1 / 8;
const MAX_CAUSES = 4;
const SPAN_SHARE = 0.9;

interface LatencyLimit {
  readonly figure: string;
  /** The load to which the objective applies; '' for all loads. */
  readonly load: string;
  readonly op: string;
  readonly maxMs: number;
  answered: number;
}

interface CauseCount extends Pick<HarmSymptomStats, 'role' | 'how'> {
  readonly tally: CountsByNode;
  /** For each node, the number of requests in each bucket that has any. */
  readonly bucketsByNode: Map<NodeId, Map<number, number>>;
}

interface HarmedOperation {
  readonly event: OperationEndEvent;
  readonly calledMs: number;
  readonly trail: BadAttemptTrail;
  /** The figures that the harmed operation counts against. */
  readonly figures: string[];
}

/** Finds the cause of each operation that was lost, or slower than an objective allows. */
export class HarmCauseTracker {
  readonly attempts: BadAttemptTracker;
  readonly #buckets: TimeBuckets;
  readonly #limits: readonly LatencyLimit[];
  readonly #strictestMs: number;
  /** Harmed operations that await blame, oldest first, because their gateways may still report slow attempts. */
  readonly #unblamed: HarmedOperation[] = [];
  /** Counts of harmed requests, by figure and then by cause. */
  readonly #counts = new Map<string, Map<string, CauseCount>>();
  /** The latest operation, if it was harmed. It is kept because `onLoad` later names the load that sent it. */
  #last: HarmedOperation | undefined;
  /** The kind of the latest operation, if it was measured and succeeded. */
  #answeredOp: string | undefined;

  constructor({ slo, slowAboveMs }: ScenarioLatencyLimits, buckets: TimeBuckets, timeoutsMs: readonly number[] = []) {
    this.#buckets = buckets;
    const loads = slo.flatMap(({ figure }) => (isAbout(figure, 'harm') ? requestScopeOf(figure).load : []));
    const counts = [...new Set(['', ...loads])].map((load) => ({
      figure: qualifiedFigureName(load, 'harmedRequests'),
      max: slowAboveMs,
    }));
    const latencies = [...slo.filter(({ figure }) => isLatency(figure)), ...counts];
    this.#limits = latencies.flatMap(({ figure, max }) =>
      max === undefined ? [] : { figure, ...requestScopeOf(figure), maxMs: max, answered: 0 },
    );
    this.#strictestMs = Math.min(...this.#limits.map(({ maxMs }) => maxMs));
    const ofTimeoutMs = LONG_SHARE_OF_TIMEOUT * Math.min(...timeoutsMs);
    this.attempts = new BadAttemptTracker(
      Math.min(LONG_ATTEMPT_MS, ofTimeoutMs, LONG_SHARE_OF_LIMIT * this.#strictestMs),
    );
  }

  /** @param isMeasured - Whether the operation counts in the figures. */
  onOperation(event: OperationEndEvent, nowMs: number, isMeasured: boolean): void {
    this.#last = undefined;
    this.#answeredOp = isMeasured && event.status === 'ok' ? event.op : undefined;
    if (!isMeasured || (event.status === 'ok' && event.latencyMs <= this.#strictestMs)) return this.onLoad('');
    const calledMs = nowMs - event.latencyMs;
    this.#blameUntil(nowMs);
    this.#last = { event, calledMs, trail: this.attempts.trailOf(event.key, calledMs, nowMs), figures: [] };
    this.#unblamed.push(this.#last);
    this.onLoad('');
  }

  /** Counts the operation that has just ended towards the figures of the given load. */
  onLoad(load: string): void {
    if (this.#answeredOp !== undefined)
      for (const limit of this.#limits) if (covers(limit, load, this.#answeredOp)) limit.answered += 1;
    if (this.#last === undefined) return;
    const { event, figures } = this.#last;
    if (event.status !== 'ok') figures.push(qualifiedFigureName(load, AVAILABILITY));
    else
      for (const limit of this.#limits)
        if (event.latencyMs > limit.maxMs && covers(limit, load, event.op)) figures.push(limit.figure);
  }

  /**
   * Counts the requests that a client lost, because they were open when it stopped or were assigned to it while it was
   * down.
   */
  onClientDown(client: NodeId, requests: number, nowMs: number): void {
    this.#countHarm(AVAILABILITY, { role: 'client', how: 'down', node: client }, nowMs, requests);
  }

  finish(): HarmedRequestsRecord[] {
    this.#blameUntil(Number.POSITIVE_INFINITY);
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

  #blameUntil(nowMs: number): void {
    const firstOpen = this.#unblamed.findIndex(({ trail }) => trail.untilMs > nowMs);
    const due = this.#unblamed.splice(0, firstOpen < 0 ? this.#unblamed.length : firstOpen);
    for (const { event, calledMs, trail, figures } of due) {
      const blame = findBlamedStep(event, trail.attempts);
      for (const figure of figures) this.#countHarm(figure, blame, calledMs);
    }
  }

  #countHarm(figure: string, { role, how, node }: BlamedStep, atMs: number, requests = 1): void {
    const byCause = this.#counts.get(figure) ?? new Map<string, CauseCount>();
    const cause = byCause.get(role + how) ?? { role, how, tally: new CountsByNode(), bucketsByNode: new Map() };
    this.#counts.set(figure, byCause.set(role + how, cause));
    cause.tally.add(node, requests);
    const bucket = this.#buckets.at(atMs);
    const byBucket: Map<number, number> = cause.bucketsByNode.get(node) ?? new Map();
    cause.bucketsByNode.set(node, byBucket.set(bucket, (byBucket.get(bucket) ?? 0) + requests));
  }

  #summarise({ role, how, tally, bucketsByNode }: CauseCount): HarmSymptomStats {
    const { nodes, nodeCount } = tally.nodes();
    const spanAt = (ids: readonly NodeId[]) => {
      const byBucket = this.#buckets.zeros();
      for (const id of ids)
        for (const [bucket, count] of bucketsByNode.get(id) ?? []) byBucket[bucket] = itemAt(byBucket, bucket) + count;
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
      while (held - itemAt(byBucket, from) >= wanted) held -= itemAt(byBucket, from++);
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
