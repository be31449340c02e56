import type { Clock, Host, Timers } from '../../../host.ts';
import type { StoreEvent } from '../../events.ts';
import { type Intervention, reportIntervention } from '../../interventions.ts';
import type { PassiveHealth } from '../../passive-health.ts';
import type { GatewayMetrics } from '../metrics.ts';
import type { AttemptVerdict } from '../traffic-window.ts';
import { type BackendPool, CIRCUIT_OPEN, EJECTED, type PooledBackend } from './backend-pool.ts';
import { CircuitBreaker } from './circuit-breaker.ts';
import type { PolicySettings } from './config.ts';
import { OutlierEjection } from './outlier-ejection.ts';
import type { BackendPolicy, PolicyContext, SwitchedOff } from './policy.ts';
import type { Route } from './replica-selector.ts';
import { RequestQueue } from './request-queue.ts';
import { Selection } from './selection.ts';
import { SlowStart } from './slow-start.ts';

/** Which of a write's targets are to be left out, by position; or why it can't be sent. */
export type WriteAdmission = 'all' | 'overloaded' | readonly boolean[];

/**
 * Applies the health policies that the settings name, between replica selector and balancer. With none of them on, a
 * pick reads only two numbers per replica.
 */
export class BackendGuard implements PolicyContext {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly metrics: GatewayMetrics;
  readonly selection: Selection;
  readonly queue = new RequestQueue();
  readonly #host: Host;
  readonly #health: PassiveHealth<PooledBackend>;
  readonly #pool: BackendPool;
  readonly #policies: readonly BackendPolicy[];
  readonly #panicShare: number;
  readonly #isLimited: boolean;
  isRetired = false;

  constructor(
    host: Host,
    pool: BackendPool,
    health: PassiveHealth<PooledBackend>,
    metrics: GatewayMetrics,
    settings: PolicySettings,
  ) {
    this.clock = host.clock;
    this.timers = host.timers;
    this.#host = host;
    this.#health = health;
    this.metrics = metrics;
    this.#pool = pool;
    this.selection = new Selection(health, settings.backendLimits);
    this.#panicShare = settings.panicShare;
    this.#isLimited = settings.backendLimits !== undefined;
    const { outlierEjection, circuitBreaker, slowStart } = settings;
    const policies: BackendPolicy[] = [];
    if (circuitBreaker !== undefined) policies.push(new CircuitBreaker(this, circuitBreaker));
    if (outlierEjection !== undefined) policies.push(new OutlierEjection(this, outlierEjection));
    if (slowStart !== undefined) policies.push(new SlowStart(this, slowStart));
    this.#policies = policies;
  }

  /** Policies that can do nothing with the present data nodes. */
  switchedOff(): readonly SwitchedOff[] {
    return this.#policies.flatMap(({ name, offBecause }) =>
      offBecause === undefined ? [] : [{ policy: name, why: offBecause }],
    );
  }

  /** Stops all policies and their reports. */
  retire(): void {
    this.isRetired = true;
  }

  /** The pool has taken over a new map. */
  update(): void {
    for (const policy of this.#policies) policy.update(this.#pool.table);
    this.#judgePanic();
    this.#pool.reweigh();
  }

  /** A data node has answered. `isError`: with an error that is its own fault. */
  answered(backend: PooledBackend, isError = false): void {
    if (isError && this.#health.countsErrors) return this.#health.failed(backend, 'error', this.clock.nowMs());
    if (isError && this.#health.isOn) reportIntervention(this.#host.trace, 'error-ignored', backend.id);
    if (this.#health.answered(backend)) this.#returned(backend);
  }

  /** A read is about to go to this backend. */
  chosen(backend: PooledBackend, nowMs: number): void {
    if (backend.fails > 0 && !this.selection.panic && this.#health.isOut(backend, nowMs))
      reportIntervention(this.#host.trace, 'tried-anyway', backend.id);
    this.#health.chosen(backend, nowMs);
  }

  /** Reports a replica that a read's first attempt could not go to, if health was the reason. */
  reportAvoided(backend: PooledBackend): void {
    const reason = this.#whyAvoided(backend);
    if (reason !== undefined) reportIntervention(this.#host.trace, reason, backend.id);
  }

  /** Why a read has none of these replicas left to ask: there are none, all are barred, or some are at their limit. */
  refusalFor(untried: readonly PooledBackend[], route: Route): 'overloaded' | 'unavailable' {
    const nowMs = this.clock.nowMs();
    if (untried.some((backend) => !this.selection.isBarred(backend, route, nowMs))) return 'overloaded';
    if (untried.some(isClosed)) reportIntervention(this.#host.trace, 'all-out');
    return 'unavailable';
  }

  sent(backend: PooledBackend): void {
    if (this.#policies.length === 0) return;
    for (const policy of this.#policies) policy.sent?.(backend);
  }

  ended(backend: PooledBackend, verdict: AttemptVerdict, sentMs: number): void {
    if (this.#policies.length === 0) return;
    for (const policy of this.#policies) policy.ended?.(backend, verdict, sentMs);
  }

  /**
   * Which targets a write is sent to. One with an open circuit is left out while a quorum remains without it, and sent
   * to where it is needed: a refusal would be certain, a failure is not. Ejection and doubt concern reads only; a
   * replica that misses a write costs a repair. A limit is never passed: the write is refused if no quorum remains.
   */
  admitWrite({ writers, voters }: Route, writeQuorum: number, retry: boolean): WriteAdmission {
    if (!this.#isLimited && writers.every(isClosed)) return 'all';
    const leftOut = writers.map((backend) => !this.selection.hasRoom(backend, retry));
    let spare = -writeQuorum;
    for (let position = 0; position < voters; position++) if (leftOut[position] === false) spare += 1;
    if (spare < 0) return 'overloaded';
    writers.forEach((backend, position) => {
      if (leftOut[position] === true || isClosed(backend)) return;
      const isVoter = position < voters;
      if (isVoter && spare === 0) return;
      leftOut[position] = true;
      if (isVoter) spare -= 1;
    });
    return leftOut;
  }

  exclude(backend: PooledBackend, bit: number, policy: string, chose: string, why: string): void {
    backend.exclusions |= bit;
    this.decide(policy, backend.id, chose, why);
    this.#judgePanic();
  }

  readmit(backend: PooledBackend, bit: number, policy: string, chose: string, why: string): void {
    backend.exclusions &= ~bit;
    this.decide(policy, backend.id, chose, why);
    this.#judgePanic();
    this.#returned(backend);
  }

  decide(policy: string, subject: string, chose: string, why: string): void {
    if (this.isRetired) return;
    const event: StoreEvent = { kind: 'decision', by: `${this.#host.id}/${policy}`, subject, chose, why, rejected: [] };
    this.#host.trace.emit(event);
  }

  isLeftOut(backend: PooledBackend): boolean {
    return this.#health.isOut(backend, this.clock.nowMs());
  }

  reweigh(): void {
    this.#pool.reweigh();
  }

  #whyAvoided(backend: PooledBackend): Intervention | undefined {
    if (backend.health === 'down') return undefined;
    if (backend.health === 'degraded') return backend.isGray ? 'gray' : 'suspect';
    if ((backend.exclusions & CIRCUIT_OPEN) !== 0) return 'circuit-open';
    if ((backend.exclusions & EJECTED) !== 0) return 'ejected';
    return this.isLeftOut(backend) ? 'passive-health' : undefined;
  }

  #returned(backend: PooledBackend): void {
    for (const policy of this.#policies) policy.returned?.(backend);
  }

  #judgePanic(): void {
    const { table } = this.#pool;
    if (this.#panicShare === 0 || table.length === 0) return;
    const healthy = table.reduce((sum, { isHealthy }) => sum + (isHealthy ? 1 : 0), 0);
    // Envoy's overprovisioning factor is 1.4, so 5 healthy backends of 7 are enough.
    const isShort = 7 * healthy < 5 * table.length;
    const panic = isShort && healthy < this.#panicShare * table.length;
    if (panic === this.selection.panic) return;
    this.selection.panic = panic;
    if (panic) this.metrics.panics += 1;
    this.decide('panic', 'data nodes', panic ? 'all' : 'healthy', `${healthy} of ${table.length} are healthy`);
  }
}

function isClosed({ exclusions }: PooledBackend): boolean {
  return (exclusions & CIRCUIT_OPEN) === 0;
}
