import type { NodeId, TraceEvent } from '../../host.ts';
import { TimeBuckets } from '../../record/buckets.ts';
import { HarmCauseTracker } from '../../record/causes/harmed-operations.ts';
import { clientFiguresOf } from '../../record/figures.ts';
import { ClientHarmTracker } from '../../record/harm/client-harm.ts';
import { type EndedKeyedOperation, PerLoadStatsRecorder } from '../../record/loads.ts';
import { ClientOperationStats, type OperationEndEvent } from '../../record/operations.ts';
import type { HarmedRequestsRecord, RunRecord } from '../../record/schema.ts';
import type { ProcessLifecycleEvent } from '../../simulator/events.ts';
import type { ResolvedTargets } from '../../simulator/faults/injector.ts';
import type { TickObserver } from '../../simulator/kernel/kernel.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { Load, TrafficPlan } from '../../traffic/plan.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Trial } from '../trial-input.ts';
import type { TrafficDriver } from '../workload/driver.ts';
import { sloLimitsOf } from './describe-trial.ts';
import { CrashedClientLossCounter } from './down-clients.ts';
import { isStoreDown, mayStopOrResumeStore } from './store-down.ts';
import { withTrueLatency } from './true-time.ts';

/** The reduced record of a probe, which is a trial that measures only the clients' figures and runs no checks. */
export interface ProbeRecord extends Pick<RunRecord, 'seed' | 'fingerprint' | 'operations' | 'figures' | 'checks'> {
  readonly variant: { readonly name: string };
  /** The number of requests that count against each figure, as in a full record. */
  readonly harmed?: readonly Omit<HarmedRequestsRecord, 'causes'>[] | undefined;
  /**
   * Client outcomes by the time of sending, with the same series as a full record. A probe does not split its totals at
   * the first disturbance.
   */
  readonly sent?: RunRecord['sent'];
  /** The nodes that each fault hit; absent if a full record is used in place of a probe's. */
  readonly resolvedTargets?: readonly ResolvedTargets[];
  /** The figure whose limit ended the probe early. All figures then cover only the time until then. */
  readonly stoppedBy?: string | undefined;
}

/** A rule that ends a probe early, once the bad operations exceed `share` of all operations expected in the run. */
export interface EarlyStopRule {
  readonly figure: string;
  readonly share: number;
  /**
   * If set, successful operations of kind `op` that take longer than `overMs` count as bad. By default, unsuccessful
   * operations count as bad.
   */
  readonly slow?: { readonly op: string; readonly overMs: number };
}

/** A safety factor on a stop's threshold, because the number of operations in the whole run is only estimated. */
const STOP_MARGIN = 1.5;

/** A lightweight observer that counts the clients' operations as the recorder does, and nothing else. */
export class ClientMetricsObserver implements TickObserver {
  readonly everyMs: number;
  readonly #trial: Trial;
  readonly #plan: TrafficPlan;
  readonly #buckets: TimeBuckets;
  readonly #operations: ClientOperationStats;
  readonly #loads: PerLoadStatsRecorder;
  readonly #harmed: HarmCauseTracker;
  readonly #harm: ClientHarmTracker;
  readonly #downClients = new CrashedClientLossCounter((_client, requests) => {
    this.#operations.addUnknownToBucket(requests);
    this.#harm.onLostByClient(requests, this.#nowMs());
  });
  readonly #stops: readonly { readonly stop: EarlyStopRule; bad: number }[];
  #cluster: Cluster | undefined;
  #originMs = 0;
  /** The index of the open bucket. */
  #bucket = 0;
  /**
   * The number of requests taken from the traffic. A request may cause several operations, as a multipart upload does.
   */
  #taken = 0;
  #stoppedBy: string | undefined;

  constructor(trial: Trial, plan: TrafficPlan, stops: readonly EarlyStopRule[]) {
    const { duration: durationMs, warmup: warmupMs, slo, slowAbove } = trial.variant.scenario;
    this.#trial = trial;
    this.#plan = plan;
    this.#buckets = new TimeBuckets(durationMs);
    this.everyMs = this.#buckets.widthMs;
    this.#operations = new ClientOperationStats(this.#buckets);
    this.#loads = new PerLoadStatsRecorder(plan.names, this.#buckets, { warmupMs, durationMs });
    const limits = { slo: sloLimitsOf(slo), slowAboveMs: slowAbove };
    const traffic = { durationMs, warmupMs, loads: plan.names, isClosedLoop: plan.isClosed };
    this.#harmed = new HarmCauseTracker(limits, this.#buckets);
    this.#harm = new ClientHarmTracker({ ...limits, ...traffic, disturbedAtMs: null }, this.#buckets);
    this.#stops = stops.map((stop) => ({ stop, bad: 0 }));
  }

  begin(originMs: number, cluster: Cluster): void {
    this.#originMs = originMs;
    this.#cluster = cluster;
    cluster.world.kernel.originMs = originMs;
    cluster.world.kernel.observe(this);
    cluster.world.fabric.overlays.onChange = () => this.#noteOutage();
  }

  watched(loads: readonly Load[]): readonly Load[] {
    return loads.map((load) => ({
      ...load,
      source: {
        next: (nowMs) => {
          this.#taken += 1;
          return load.source.next(nowMs);
        },
      },
    }));
  }

  onTick(): void {
    this.#downClients.report();
    this.#noteOutage();
    this.#closeBuckets(this.#nowMs());
  }

  onEvent(node: NodeId, traced: TraceEvent): void {
    const event = traced as StoreEvent | ProcessLifecycleEvent;
    const cluster = this.#cluster;
    if (cluster === undefined) return;
    if (mayStopOrResumeStore(event)) this.#noteOutage();
    if (event.kind === 'operation')
      this.#onOperation(withTrueLatency(event, cluster.world.node(node).drift, cluster.world.kernel.nowMs));
    else if (event.kind === 'process-started' || event.kind === 'process-ended')
      this.#downClients.onEvent(node, event, cluster);
  }

  onLoadOperation(load: string, ended: EndedKeyedOperation): void {
    this.#loads.record(load, ended, this.#nowMs());
    this.#harm.onLoadOperation(load, ended, this.#nowMs());
    this.#harmed.onLoad(load);
  }

  /** Whether the probe can end early: a stop's limit is exceeded even if all remaining operations are good. */
  isSettled(sent: number): boolean {
    const expected = Math.max(sent, this.#plan.expectedRequests * Math.max(1, sent / this.#taken));
    this.#stoppedBy = this.#stops.find(({ stop, bad }) => bad > STOP_MARGIN * stop.share * expected)?.stop.figure;
    return this.#stoppedBy !== undefined;
  }

  /**
   * Builds the probe's record.
   *
   * @param traffic - Undefined if the probe ended early; its open requests then do not count as lost.
   */
  finish(
    fingerprint: string,
    resolvedTargets: readonly ResolvedTargets[],
    traffic: TrafficDriver | undefined,
  ): ProbeRecord {
    const { seed, variant } = this.#trial;
    const { warmup: warmupMs, duration: durationMs } = variant.scenario;
    const stillOpen = traffic === undefined ? 0 : Math.max(0, traffic.sent - traffic.answered);
    this.#closeBuckets(durationMs);
    this.#operations.addUnanswered({ clientEnded: 0, stillOpen, byOp: {} });
    const operations = this.#operations.finish();
    const harm = this.#harm.figureValues(stillOpen);
    const run = { operations, harm, warmupMs, durationMs, worstP99Ms: this.#operations.worstP99.finish() };
    return {
      variant: { name: variant.name },
      seed,
      fingerprint,
      operations,
      sent: this.#harm.finish().sent,
      figures: {
        ...clientFiguresOf(run),
        ...this.#loads.finish(traffic?.openByLoad ?? new Map(), this.#harm),
      },
      harmed: this.#harmed.finish().map(({ causes, ...counts }) => counts),
      resolvedTargets,
      checks: [],
      stoppedBy: this.#stoppedBy,
    };
  }

  #noteOutage(): void {
    if (this.#cluster) this.#harm.setStoreDown(isStoreDown(this.#cluster), this.#nowMs());
  }

  #onOperation(operation: OperationEndEvent): void {
    const nowMs = this.#nowMs();
    const calledMs = nowMs - operation.latencyMs;
    const { warmup, duration } = this.#trial.variant.scenario;
    const isMeasured = calledMs >= warmup && calledMs < duration;
    this.#closeBuckets(nowMs);
    this.#harmed.onOperation(operation, nowMs, isMeasured);
    this.#harm.onOperation(operation, nowMs);
    if (calledMs < duration) this.#operations.record(operation, isMeasured, nowMs < duration);
    if (isMeasured) for (const each of this.#stops) if (isBad(operation, each.stop)) each.bad += 1;
  }

  #closeBuckets(nowMs: number): void {
    const ended = nowMs < this.#trial.variant.scenario.duration ? this.#buckets.at(nowMs) : this.#buckets.count;
    while (this.#bucket < ended) this.#operations.closeBucket(this.#bucket++);
  }

  #nowMs(): number {
    return (this.#cluster?.world.kernel.nowMs ?? 0) - this.#originMs;
  }
}

function isBad({ op, status, latencyMs }: OperationEndEvent, { slow }: EarlyStopRule): boolean {
  if (slow === undefined) return status !== 'ok';
  return status === 'ok' && latencyMs > slow.overMs && (slow.op === op || slow.op === 'all');
}
