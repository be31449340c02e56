import { sumSimple } from 'simple-statistics';
import { itemAt } from '../../collections.ts';
import type { Buckets } from '../buckets.ts';
import { absent, exact, exactOrLowerBound, type FigureValue, OUTLASTS_TRAFFIC } from '../figure-value.ts';
import type { EndedOperation } from '../operations.ts';
import type { RunRecord } from '../schema.ts';
import { GroupCounter } from './group-counter.ts';
import { Outages, outageLengthMs } from './outages.ts';
import { hasSlowLimit, slowLimitMs, type WrittenLimits } from './slow-limit.ts';

const NO_LIMIT = 'the scenario has neither slowAbove nor an objective on a p99';
const CLIENT_DOWN = 'it leaves out the requests of clients that were down';

interface Run extends WrittenLimits, Pick<RunRecord['scenario'], 'warmupMs' | 'durationMs'> {
  /** Empty if the traffic has no named loads. */
  readonly loads: readonly string[];
  readonly isClosedLoop: boolean;
  readonly disturbedAtMs: number | null;
}

export interface HarmValues {
  readonly harmedRequests: FigureValue;
  readonly outageMs: FigureValue;
}

/** Measures what an incident did to the clients, in figures that calm time before or after it does not change. */
export class ClientHarm {
  readonly #run: Run;
  readonly #buckets: Buckets;
  readonly #outages: Outages;
  readonly #outagesByLoad: ReadonlyMap<string, Outages>;
  /** By load, then by operation. */
  readonly #groups: ReadonlyMap<string, Map<string, GroupCounter>>;
  readonly #unanswered: number[];

  constructor(run: Run, buckets: Buckets) {
    this.#run = run;
    this.#buckets = buckets;
    this.#outages = new Outages(run);
    this.#outagesByLoad = new Map(run.loads.map((load) => [load, new Outages(run)]));
    this.#groups = new Map((run.loads.length > 0 ? run.loads : ['']).map((load) => [load, new Map()]));
    this.#unanswered = buckets.zeros();
  }

  /** Counts an operation that has ended. That of a named load is reported to {@link onLoadOperation} as well. */
  onOperation(ended: EndedOperation, nowMs: number): void {
    this.#record('', this.#outages, ended, nowMs);
  }

  onLoadOperation(load: string, ended: EndedOperation, nowMs: number): void {
    this.#record(load, this.#outagesByLoad.get(load), ended, nowMs);
  }

  /** Counts the requests that a stopped client has lost since the last tick. */
  onLostByClient(requests: number, nowMs: number): void {
    const bucket = this.#buckets.at(Math.ceil(nowMs) - 1);
    this.#unanswered[bucket] = itemAt(this.#unanswered, bucket) + requests;
    this.#outages.record(false, 0, nowMs, requests);
  }

  /**
   * The figures of one load, or by default of all.
   *
   * @param unanswered - Its requests that never ended, which count as lost.
   */
  readings(unanswered: number, load?: string): HarmValues {
    const loads = load === undefined ? [...this.#groups.keys()] : [load];
    const groups = loads.flatMap((name) => [...(this.#groups.get(name)?.values() ?? [])]);
    const harmed = unanswered + sumSimple(groups.map((group) => group.harmed));
    const { longest, isOngoing } = (this.#outagesByLoad.get(load ?? '') ?? this.#outages).finish();
    const whyPartial = load !== undefined && unanswered > 0 ? CLIENT_DOWN : undefined;
    return {
      harmedRequests: hasSlowLimit(this.#run, loads) ? exact(harmed) : absent(NO_LIMIT),
      outageMs: exactOrLowerBound(outageLengthMs(longest), isOngoing ? OUTLASTS_TRAFFIC : whyPartial),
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

  #record(load: string, outages: Outages | undefined, ended: EndedOperation, nowMs: number): void {
    const { op, status, latencyMs } = ended;
    if (nowMs - latencyMs >= this.#run.durationMs) return;
    outages?.record(status === 'ok', latencyMs, nowMs);
    const byOp = this.#groups.get(load);
    if (byOp === undefined) return;
    let group = byOp.get(op);
    if (group === undefined) {
      group = new GroupCounter(this.#run, this.#buckets, slowLimitMs(this.#run, load, op));
      byOp.set(op, group);
    }
    group.record(ended, nowMs);
  }
}
