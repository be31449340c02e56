import { sumSimple } from 'simple-statistics';
import { itemAt } from '../../base/collections.ts';
import type { TimeBuckets } from '../buckets.ts';
import { absent, exact, exactOrLowerBound, type FigureValue, ONGOING_LOWER_BOUND_REASON } from '../figure-value.ts';
import type { EndedOperation } from '../operations.ts';
import type { RunRecord } from '../schema.ts';
import { RequestsBySendTime } from './group-counter.ts';
import { LongestOutageFinder, outageLengthMs } from './outages.ts';
import { hasSlowLimit, type ScenarioLatencyLimits, slowLimitMs } from './slow-limit.ts';
import { WorstAvailability } from './worst-availability.ts';

const NO_LIMIT = 'the scenario has neither slowAbove nor an objective on a p99';
const CLIENT_DOWN = 'it leaves out the requests of clients that were down';

interface Run extends ScenarioLatencyLimits, Pick<RunRecord['scenario'], 'warmupMs' | 'durationMs'> {
  /** The names of the traffic's loads; empty if they are unnamed. */
  readonly loads: readonly string[];
  readonly isClosedLoop: boolean;
  readonly disturbedAtMs: number | null;
}

export interface ClientHarmFigures {
  readonly harmedRequests: FigureValue;
  readonly outageMs: FigureValue;
  /** Of all loads, if the scenario has an objective on it. */
  readonly worstAvailability?: FigureValue;
}

/** Measures an incident's impact on clients, in figures that healthy time before or after it does not dilute. */
export class ClientHarmTracker {
  readonly #run: Run;
  readonly #buckets: TimeBuckets;
  readonly #outages: LongestOutageFinder;
  readonly #outagesByLoad: ReadonlyMap<string, LongestOutageFinder>;
  /** The request counters, by load and then by kind of operation. */
  readonly #groups: ReadonlyMap<string, Map<string, RequestsBySendTime>>;
  readonly #unanswered: number[];
  readonly #worst: WorstAvailability | undefined;

  constructor(run: Run, buckets: TimeBuckets) {
    this.#run = run;
    this.#buckets = buckets;
    this.#outages = new LongestOutageFinder(run);
    this.#outagesByLoad = new Map(run.loads.map((load) => [load, new LongestOutageFinder(run)]));
    this.#groups = new Map((run.loads.length > 0 ? run.loads : ['']).map((load) => [load, new Map()]));
    this.#unanswered = buckets.zeros();
    if (run.slo.some(({ figure }) => figure === 'worstAvailability')) this.#worst = new WorstAvailability();
  }

  /** Counts a finished operation. An operation of a named load must also be reported to {@link onLoadOperation}. */
  onOperation(ended: EndedOperation, nowMs: number): void {
    this.#record('', this.#outages, ended, nowMs);
    this.#addToWorst(nowMs - ended.latencyMs, 1, ended.status !== 'ok');
  }

  onLoadOperation(load: string, ended: EndedOperation, nowMs: number): void {
    this.#record(load, this.#outagesByLoad.get(load), ended, nowMs);
  }

  /** Notes whether the store is in a state in which it can serve nobody. */
  setStoreDown(isDown: boolean, nowMs: number): void {
    for (const outages of [this.#outages, ...this.#outagesByLoad.values()]) outages.setStoreDown(isDown, nowMs);
  }

  /** Counts the requests that a stopped client has lost since the last tick. */
  onLostByClient(requests: number, nowMs: number): void {
    const bucket = this.#buckets.at(Math.ceil(nowMs) - 1);
    this.#unanswered[bucket] = itemAt(this.#unanswered, bucket) + requests;
    this.#outages.record({ op: 'get', status: 'unknown', latencyMs: 0 }, nowMs, requests);
    this.#addToWorst(nowMs - 1, requests, true);
  }

  /**
   * Returns the harm figures of one load, or by default of all loads.
   *
   * @param unanswered - The number of requests that never ended, which count as lost.
   */
  figureValues(unanswered: number, load?: string): ClientHarmFigures {
    const loads = load === undefined ? [...this.#groups.keys()] : [load];
    const groups = loads.flatMap((name) => [...(this.#groups.get(name)?.values() ?? [])]);
    const harmed = unanswered + sumSimple(groups.map((group) => group.harmed));
    const { longest, isOngoing } = (this.#outagesByLoad.get(load ?? '') ?? this.#outages).finish();
    const whyPartial = load !== undefined && unanswered > 0 ? CLIENT_DOWN : undefined;
    return {
      harmedRequests: hasSlowLimit(this.#run, loads) ? exact(harmed) : absent(NO_LIMIT),
      outageMs: exactOrLowerBound(outageLengthMs(longest), isOngoing ? ONGOING_LOWER_BOUND_REASON : whyPartial),
      ...(this.#worst && load === undefined && { worstAvailability: this.#worst.finish() }),
    };
  }

  finish(): Pick<RunRecord, 'sent' | 'outage'> {
    const { disturbedAtMs, isClosedLoop } = this.#run;
    const groups = [...this.#groups].flatMap(([load, byOp]) =>
      [...byOp].sort(([a], [b]) => (a < b ? -1 : 1)).map(([op, group]) => ({ load, op, ...group.toRecord() })),
    );
    const outage = this.#outages.finish().longest;
    return { sent: { disturbedAtMs, isClosedLoop, groups, unanswered: this.#unanswered }, ...(outage && { outage }) };
  }

  #addToWorst(sentMs: number, requests: number, isLost: boolean): void {
    if (sentMs >= this.#run.warmupMs && sentMs < this.#run.durationMs) this.#worst?.add(sentMs, requests, isLost);
  }

  #record(load: string, outages: LongestOutageFinder | undefined, ended: EndedOperation, nowMs: number): void {
    const { op, latencyMs } = ended;
    if (nowMs - latencyMs >= this.#run.durationMs) return;
    outages?.record(ended, nowMs);
    const byOp = this.#groups.get(load);
    if (byOp === undefined) return;
    let group = byOp.get(op);
    if (group === undefined) {
      group = new RequestsBySendTime(this.#run, this.#buckets, slowLimitMs(this.#run, load, op));
      byOp.set(op, group);
    }
    group.record(ended, nowMs);
  }
}
