import type { AttemptOutcome, Backend, PickRequest } from '../../algorithms/balancers/balancer.ts';
import { hashKey } from '../../algorithms/hashes/hash.ts';
import type { AbortHandler, CallFailure, CallHandler, CallId, Message, TimerHandler, TimerId } from '../../host.ts';
import type { StoreEvent } from '../events.ts';
import { reportIntervention } from '../interventions.ts';
import { type DataRequest, isDataReply, type NodeLoad } from '../messages/block.ts';
import type { GatewayError, GatewayRequest, ReplicaAsked } from '../messages/gateway.ts';
import type { AttemptPurpose } from './attempts.ts';
import type { GatewayContext } from './context.ts';
import { isFault, meaningOf } from './errors.ts';
import type { PooledBackend } from './health/backend-pool.ts';
import type { Route } from './health/replica-selector.ts';
import type { QueuedRequest } from './health/request-queue.ts';
import { type MapAwaiter, MapRefresh } from './map-refresh.ts';
import type { RequestContext } from './request-context.ts';
import { backoffMs } from './retry-backoff.ts';
import type { AttemptVerdict } from './traffic-window.ts';

type GetRequest = Extract<GatewayRequest, { kind: 'gateway.get' }>;

const NONE: readonly PooledBackend[] = [];

/** The errors that neither time nor load explains. */
const MISS_ERRORS: readonly GatewayError[] = ['absent', 'bad-gateway', 'unavailable'];

/**
 * A read on its way: one data node at a time, and the next one if that fails, while budget, deadline and untried
 * replicas last. A block never changes, so any replica's verified copy is the right answer, and a retry does no harm.
 *
 * A replica that lacks the block is no sign of overload, so only the deadline limits the attempt after it. "Absent"
 * must be the answer of every replica, by a map that is not known to be outdated.
 */
export class ReadProxy
  implements CallHandler, AbortHandler, MapAwaiter, TimerHandler, QueuedRequest, PickRequest, AttemptPurpose
{
  readonly key: string;
  readonly keyHash: number;
  sentMs = 0;
  afterMiss = false;
  readonly #gateway: GatewayContext;
  readonly #context: RequestContext;
  readonly #request: GetRequest;
  #state: 'picking' | 'queued' | 'waiting' | 'pausing' | 'refreshing' | 'done' = 'picking';
  #backend: PooledBackend | undefined;
  #tried: PooledBackend[] | undefined;
  #refresh: MapRefresh | undefined;
  #call: CallId = 0;
  #pickId = 0;
  #timer: TimerId = 0;
  /** The replicas for one of which it is queued. */
  #queuedFor: readonly PooledBackend[] = NONE;
  /** When the first attempt was sent. */
  #startedMs = 0;
  #attempts = 0;
  /** Attempts that failed for another reason than a missing block. */
  #failures = 0;
  /** The deadline left the open attempt its full timeout, so a timeout counts against the node. */
  #fullTime = true;
  /** The epoch of the map that gave the current route. */
  #routeEpoch: number;
  /** The newest epoch in any answer. */
  #announcedEpoch = 0;

  constructor(gateway: GatewayContext, context: RequestContext, request: GetRequest) {
    this.#gateway = gateway;
    this.#context = context;
    this.#request = request;
    this.#routeEpoch = gateway.epoch;
    this.key = request.key;
    this.keyHash = hashKey(request.key);
  }

  get op(): 'read' {
    return 'read';
  }

  get partition(): number {
    return this.#request.block.partition;
  }

  get isRetry(): boolean {
    return this.#attempts > 1;
  }

  start(): void {
    const { exchange } = this.#context;
    // The caller may have aborted while the request waited for the CPU; the abort handler would never be called.
    if (exchange.aborted) this.#refuse('timeout');
    else {
      exchange.onAbort(this);
      this.#begin();
    }
  }

  onReply(_tag: number, response: Message): void {
    const { guard, epoch } = this.#gateway;
    if (!isDataReply(response) || response.kind === 'block.stored' || response.kind === 'block.deleted') {
      this.#failed('failed', 'fault', 'bad-gateway');
      return;
    }
    if (this.#backend !== undefined) guard.answered(this.#backend, isFault(response));
    if (response.kind === 'block.data') {
      this.#passLoadToBalancer(response.load);
      const { id } = this.#settle('ok', 'success');
      this.#state = 'done';
      this.#context.answer({
        kind: 'gateway.data',
        body: response.body,
        checksum: response.checksum,
        served: id,
        attempts: this.#attempts,
        epoch,
      });
      return;
    }
    const { refusal } = response;
    this.#gateway.noticeEpoch(response.epoch);
    this.#announcedEpoch = Math.max(this.#announcedEpoch, response.epoch);
    if (refusal === 'bad-request') {
      // The next replica would reject a malformed request too.
      this.#settle('failed', 'success');
      this.#refuse('bad-request');
    } else this.#failed('failed', meaningOf(refusal).verdict, meaningOf(refusal).error);
  }

  onCallFailed(_tag: number, failure: CallFailure): void {
    const timeout = failure === 'timeout';
    if (timeout && !this.#fullTime) {
      this.#onCallerTimeout();
      this.#refuse('timeout');
      return;
    }
    if (this.#backend !== undefined)
      this.#gateway.health.failed(this.#backend, failure, this.#gateway.host.clock.nowMs());
    this.#failed(timeout ? 'timeout' : 'failed', 'fault', timeout ? 'timeout' : 'bad-gateway');
  }

  onAborted(): void {
    if (this.#state === 'waiting') {
      if (this.#backend?.awaitsProbes) return;
      this.#gateway.host.network.cancel(this.#call);
      this.#onCallerTimeout();
    } else if (this.#state === 'refreshing') this.#refresh?.cancel();
    else if (this.#state === 'queued') this.#leaveQueue();
    else if (this.#state === 'pausing') this.#gateway.host.timers.cancel(this.#timer);
    else return;
    this.#refuse('timeout');
  }

  onNewerMap(): void {
    this.#state = 'picking';
    this.#routeEpoch = this.#gateway.epoch;
    this.#tried = undefined;
    this.#begin();
  }

  onNoMap(): void {
    this.#refuse('unavailable');
  }

  /** The pause before a retry is over, or the time in the queue. */
  onTimer(): void {
    if (this.#state === 'queued') {
      this.#leaveQueue();
      this.#refuse('overloaded');
      return;
    }
    this.#state = 'picking';
    this.#begin();
  }

  onRoom(): boolean {
    const nowMs = this.#gateway.host.clock.nowMs();
    const eligible = this.#eligible(nowMs);
    if (eligible.length === 0) return false;
    this.#leaveQueue();
    this.#attempt(eligible, nowMs);
    return this.#state === 'waiting';
  }

  #route(): Route {
    return this.#gateway.replicaSelector.route(this.partition);
  }

  /** What is left of the caller's time, less what the answer needs to reach it. */
  #remainingMs(nowMs: number): number {
    return this.#context.exchange.deadlineMs - this.#gateway.config.deadlineMarginMs - nowMs;
  }

  #begin(): void {
    const nowMs = this.#gateway.host.clock.nowMs();
    const eligible = this.#eligible(nowMs);
    if (eligible.length > 0) {
      this.#attempt(eligible, nowMs);
      return;
    }
    const why = this.#gateway.guard.refusalFor(this.#replicasBut(this.#tried), this.#route());
    const queueTimeoutMs = this.#gateway.config.backendLimits?.queueTimeoutMs ?? 0;
    if (why === 'overloaded' && queueTimeoutMs > 0 && this.#failures === 0)
      this.#queue(Math.max(0, Math.min(queueTimeoutMs, this.#remainingMs(nowMs))));
    else this.#refuse(why);
  }

  /** All replicas are at their limit: waits until one has room. */
  #queue(timeoutMs: number): void {
    const { guard, host } = this.#gateway;
    this.#state = 'queued';
    this.#queuedFor = this.#replicasBut(this.#leftOut());
    guard.queue.join(this, this.#queuedFor);
    this.#timer = host.timers.after(timeoutMs, this, 0);
  }

  #leaveQueue(): void {
    this.#gateway.guard.queue.leave(this, this.#queuedFor);
    this.#gateway.host.timers.cancel(this.#timer);
    this.#state = 'picking';
  }

  /** The list is reused, and valid only until the next call. */
  #eligible(nowMs: number): readonly PooledBackend[] {
    const followsFailure = this.#failures > 0 && !this.afterMiss;
    return this.#gateway.guard.selection.eligible(this.#route(), this.#leftOut(), nowMs, followsFailure);
  }

  /** The replicas to pass over. A hedge adds those that are late, while another is up and may be asked. */
  #leftOut(): readonly PooledBackend[] | undefined {
    const unlikely = this.#triedOrLacking();
    const { lateReplicas } = this.#request;
    if (lateReplicas === undefined) return unlikely;
    const others = this.#replicasBut(unlikely).filter(({ id }) => !lateReplicas.includes(id));
    return others.some((each) => each.health !== 'down' && !this.#isBarred(each))
      ? this.#replicasBut(others)
      : unlikely;
  }

  /** The replicas that were tried, and those known to lack the block while another may still be asked. */
  #triedOrLacking(): readonly PooledBackend[] | undefined {
    const { lackedBy } = this.#request;
    if (lackedBy === undefined) return this.#tried;
    const leftOut = this.#route().replicas.filter((each) => lackedBy.includes(each.id) || this.#tried?.includes(each));
    return this.#replicasBut(leftOut).some((each) => !this.#isBarred(each)) ? leftOut : this.#tried;
  }

  #attempt(eligible: readonly PooledBackend[], nowMs: number): void {
    const { host, balancer, budget, config, guard } = this.#gateway;
    const remainingMs = this.#remainingMs(nowMs);
    if (remainingMs <= 0) {
      this.#refuse('timeout');
      return;
    }
    this.#pickId = this.#gateway.nextPickId++;
    const backend = memberOf(eligible, balancer.pick(this.#context.direct(eligible), this, this.#pickId));
    if (backend === undefined) throw new Error('the balancer picked a backend that is not eligible');
    if (this.#attempts === 0) {
      budget.earn?.();
      this.#startedMs = nowMs;
      const { replicas } = this.#route();
      if (eligible.length < replicas.length)
        for (const replica of replicas) if (!eligible.includes(replica)) guard.reportAvoided(replica);
    }
    this.#attempts += 1;
    this.#state = 'waiting';
    this.#backend = backend;
    this.sentMs = nowMs;
    this.#fullTime = remainingMs >= config.attemptTimeoutMs;
    this.#gateway.attempts.sent(backend, this);
    guard.chosen(backend, nowMs);
    const { key, block, range, requestBytes } = this.#request;
    const { id, partition } = block;
    const request: DataRequest =
      balancer.onFeedback === undefined
        ? { kind: 'block.read', key, id, partition, range, requestBytes }
        : { kind: 'block.read', key, id, partition, range, requestBytes, wantsLoad: true };
    this.#call = host.network.call(backend.id, request, Math.min(config.attemptTimeoutMs, remainingMs), this, 0);
    this.#nameReplica(backend);
  }

  /** A client that may hedge this read must know which replica to avoid. */
  #nameReplica({ id }: PooledBackend): void {
    const { readId } = this.#request;
    if (readId === undefined) return;
    const asked: ReplicaAsked = { kind: 'gateway.asked', readId, replica: id };
    this.#gateway.host.network.send(this.#context.exchange.from, asked);
  }

  /** The balancer gets a node's load report just before the end of the attempt. */
  #passLoadToBalancer(load: NodeLoad | undefined): void {
    const { balancer } = this.#gateway;
    if (load !== undefined && this.#backend !== undefined) balancer.onFeedback?.(this.#backend, load);
  }

  /** The open attempt failed: on to the next replica, if one may be tried. */
  #failed(outcome: AttemptOutcome, verdict: AttemptVerdict, error: GatewayError): void {
    this.#tried ??= [];
    this.#tried.push(this.#settle(outcome, verdict));
    this.afterMiss = error === 'absent';
    if (this.#context.exchange.aborted) this.#refuse('timeout');
    else if (this.afterMiss) this.#onMiss();
    else if (++this.#failures >= this.#gateway.config.maxAttempts || !this.#retry()) this.#refuse(error);
  }

  #onMiss(): void {
    if (this.#replicasBut(this.#tried).length > 0) this.#begin();
    else if (this.#failures > 0) this.#refuse('bad-gateway');
    else if (this.#refresh === undefined && this.#announcedEpoch > this.#routeEpoch) this.#awaitMap();
    else this.#refuse('absent');
  }

  /** Tries another replica, now or after a pause, if there is one and the budget allows it. */
  #retry(): boolean {
    const { budget, config, host, jitter } = this.#gateway;
    const nowMs = host.clock.nowMs();
    const eligible = this.#eligible(nowMs);
    if (eligible.length === 0) return false;
    if (!budget.spend()) {
      reportIntervention(host.trace, 'gateway-budget');
      return false;
    }
    const pauseMs = backoffMs(config.retryBackoff, this.#failures, jitter);
    if (pauseMs === 0) this.#attempt(eligible, nowMs);
    else {
      this.#state = 'pausing';
      this.#timer = host.timers.after(Math.max(0, Math.min(pauseMs, this.#remainingMs(nowMs))), this, 0);
    }
    return true;
  }

  /** All replicas of an old map lack the block: it may have moved. */
  #awaitMap(): void {
    const remainingMs = this.#remainingMs(this.#gateway.host.clock.nowMs());
    this.#state = 'refreshing';
    this.#refresh = new MapRefresh(this.#gateway, this.#announcedEpoch, remainingMs, this);
    this.#refresh.start();
  }

  #replicasBut(others = NONE): readonly PooledBackend[] {
    return this.#route().replicas.filter((backend) => !others.includes(backend));
  }

  #isBarred(backend: PooledBackend): boolean {
    const { guard, host } = this.#gateway;
    return guard.selection.isBarred(backend, this.#route(), host.clock.nowMs());
  }

  /** The caller's deadline came first. The node is at fault only if it had enough time. */
  #onCallerTimeout(): void {
    if (this.#gateway.attempts.isOverdue(this.sentMs)) this.#settle('timeout', 'fault');
    else this.#settle('cancelled', 'nothing');
  }

  /** Ends the open attempt, and returns its backend. */
  #settle(outcome: AttemptOutcome, verdict: AttemptVerdict): PooledBackend {
    const backend = this.#backend;
    if (backend === undefined) throw new Error('a read got an answer before it was sent');
    this.#state = 'picking';
    const latencyMs = this.#gateway.attempts.ended(backend, this, outcome, verdict);
    this.#gateway.balancer.onDone(backend, outcome, latencyMs, this.#pickId);
    if (outcome === 'ok') this.#gateway.reporter.gotAnswer(this.sentMs - this.#startedMs + latencyMs);
    this.#gateway.guard.queue.freed(backend);
    return backend;
  }

  #refuse(error: GatewayError): void {
    this.#state = 'done';
    if (this.afterMiss && MISS_ERRORS.includes(error)) this.#reportMiss();
    this.#context.refuse(error, this.#attempts, this.#gateway.epoch, this.#gateway.config.retryAfterMs);
  }

  #reportMiss(): void {
    const { id, partition } = this.#request.block;
    const ruledOut = this.#route()
      .replicas.filter((backend) => this.#tried?.includes(backend) || this.#isBarred(backend))
      .map((backend) => backend.id);
    const event: StoreEvent = { kind: 'read-missed', id, partition, epoch: this.#routeEpoch, ruledOut };
    this.#gateway.host.trace.emit(event);
  }
}

/** The eligible backend that was picked: a custom balancer may return any other. */
function memberOf(eligible: readonly PooledBackend[], picked: Backend): PooledBackend | undefined {
  for (const backend of eligible) if (backend === picked) return backend;
  return undefined;
}
