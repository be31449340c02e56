import type { Backend, Balancer, GatewaySeat } from '../../algorithms/balancers/balancer.ts';
import { createBalancer } from '../../algorithms/balancers/registry.ts';
import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import { hashKey } from '../../algorithms/hashes/hash.ts';
import type { NodeId } from '../../host.ts';
import type { Kernel } from '../../simulator/kernel/kernel.ts';
import { BackendPool, type PooledBackend } from '../../store/gateway/health/backend-pool.ts';
import { ReplicaSelector } from '../../store/gateway/health/replica-selector.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';

/** The load of a data node, as a balancer can learn it from feedback. */
export interface WarmUpNodeLoad {
  /** Requests in flight on the node, from all gateways. */
  inFlight: number;
  /** The service time of the node's latest read. */
  serviceMs: number;
}

interface Picked {
  readonly backend: PooledBackend;
  readonly pickId: number;
}

interface Setup {
  readonly id: NodeId;
  readonly seat: GatewaySeat;
  readonly balancer: ClusterSpec['balancer'];
  readonly map: ClusterMap;
  loadOf(node: NodeId): WarmUpNodeLoad | undefined;
}

/**
 * A lightweight gateway for warming caches: a balancer instance that picks replicas and sees their latencies,
 * without any messages.
 */
export class WarmUpGateway {
  readonly zone: string;
  readonly #kernel: Kernel;
  readonly #balancer: Balancer;
  readonly #replicaSelector: ReplicaSelector;
  #picks = 0;

  constructor(kernel: Kernel, { id, seat, balancer: { name, options }, map, loadOf }: Setup) {
    this.zone = seat.zone;
    this.#kernel = kernel;
    const probe = (backend: Backend) =>
      this.#scheduleAfter(0, () => {
        const { inFlight = 0, serviceMs = 0 } = loadOf(backend.id) ?? {};
        this.#balancer.onFeedback?.(backend, { kind: 'probe', inFlight, latencyMs: serviceMs });
      });
    // The stream has the real gateway's name, so that the balancer draws the same ring or subset as in the trial.
    const random = kernel.stream(`${id}/balancer`);
    this.#balancer = createBalancer(name, options, { random, nowMs: () => kernel.nowMs, probe, seat });
    const pool = new BackendPool(this.#balancer);
    pool.update(map);
    pool.reweigh();
    this.#replicaSelector = new ReplicaSelector(pool);
    this.#replicaSelector.update(map);
    this.#refresh(pool.table.filter(({ isHealthy }) => isHealthy));
  }

  /** Picks the replica for a read; undefined if no replica is running. */
  pick(key: string, partition: number): Picked | undefined {
    const { healthy, degraded } = this.#replicaSelector.route(partition);
    const eligible = healthy.length > 0 ? healthy : degraded;
    if (eligible.length === 0) return undefined;
    const pickId = this.#picks++;
    const picked = this.#balancer.pick(eligible, { key, keyHash: hashKey(key) }, pickId);
    const backend = eligible.find((each) => each === picked);
    return backend && { backend, pickId };
  }

  /** Keeps a read in flight for its latency, then reports the result to the balancer. */
  wait({ backend, pickId }: Picked, load: WarmUpNodeLoad, latencyMs: number, onDone: () => void): void {
    const { serviceMs } = load;
    backend.inFlight++;
    load.inFlight++;
    this.#scheduleAfter(latencyMs, () => {
      backend.inFlight--;
      load.inFlight--;
      this.#balancer.onFeedback?.(backend, { kind: 'answer', inFlight: load.inFlight, serviceMs });
      this.#balancer.onDone(backend, 'ok', latencyMs, pickId);
      onDone();
    });
  }

  #refresh(healthy: readonly Backend[]): void {
    const againMs = this.#balancer.refresh?.(healthy) ?? Number.POSITIVE_INFINITY;
    if (againMs > 0 && Number.isFinite(againMs)) this.#scheduleAfter(againMs, () => this.#refresh(healthy));
  }

  #scheduleAfter(delayMs: number, onEvent: () => void): void {
    this.#kernel.post(delayMs, { onEvent }, 0);
  }
}
