import type { Balancer } from '../../../algorithms/balancers/balancer.ts';
import type { CallFailure, CallHandler, Host, Message, NodeId, TimerHandler } from '../../../host.ts';
import { isProbeReply, type ProbeRequest } from '../../messages/block.ts';
import type { BackendPool } from './backend-pool.ts';

/** A later answer would report a load that has long changed. */
const TIMEOUT_MS = 1_000;

const PROBE: ProbeRequest = { kind: 'block.probe' };

/** The least time between two refreshes, whatever the balancer asks for. */
const MIN_PAUSE_MS = 1;

/**
 * Asks data nodes for their load on behalf of the balancer, and lets the balancer send probes while no request comes. A
 * missing answer is not held against the node.
 */
export class LoadProber implements CallHandler, TimerHandler {
  readonly #host: Host;
  readonly #pool: BackendPool;
  readonly #balancer: Balancer;
  /** The node that each open probe went to, by the tag of its call. */
  readonly #asked: (NodeId | undefined)[] = [];
  readonly #freeTags: number[] = [];
  #isStopped = false;

  constructor(host: Host, pool: BackendPool, balancer: Balancer) {
    this.#host = host;
    this.#pool = pool;
    this.#balancer = balancer;
  }

  /** Call it once the balancer has a backend table. */
  start(): void {
    this.onTimer();
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Probes a node's load. The answer, if one comes, goes to the balancer's `onFeedback`. */
  ask(id: NodeId): void {
    const tag = this.#freeTags.pop() ?? this.#asked.length;
    this.#asked[tag] = id;
    this.#host.network.call(id, PROBE, TIMEOUT_MS, this, tag);
  }

  onReply(tag: number, response: Message): void {
    const id = this.#release(tag);
    const backend = id === undefined ? undefined : this.#pool.get(id);
    if (backend === undefined || !isProbeReply(response)) return;
    const { inFlight, latencyMs } = response;
    this.#balancer.onFeedback?.(backend, { kind: 'probe', inFlight, latencyMs });
  }

  onCallFailed(tag: number, _failure: CallFailure): void {
    this.#release(tag);
  }

  /** A refresh is due. */
  onTimer(): void {
    if (this.#isStopped || this.#balancer.refresh === undefined) return;
    const pauseMs = this.#balancer.refresh(this.#pool.table.filter(({ isHealthy }) => isHealthy));
    if (pauseMs < Number.POSITIVE_INFINITY) this.#host.timers.after(Math.max(MIN_PAUSE_MS, pauseMs), this, 0);
  }

  #release(tag: number): NodeId | undefined {
    const id = this.#asked[tag];
    this.#asked[tag] = undefined;
    this.#freeTags.push(tag);
    return id;
  }
}
