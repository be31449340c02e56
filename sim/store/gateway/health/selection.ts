import type { PassiveHealth } from '../../passive-health.ts';
import { CIRCUIT_OPEN, type PooledBackend } from './backend-pool.ts';
import type { BackendLimitsConfig } from './config.ts';
import type { Route } from './replica-selector.ts';

const NONE: readonly PooledBackend[] = [];

/**
 * The replicas that a balancer may pick from now: the first non-empty group of these. Healthy ones without any
 * objection; degraded ones (suspect, gray) without one; ejected ones and those that have just failed, since a read is
 * worth a try; those that are down. A backend that is barred or at a limit is never among them: the read is refused
 * instead.
 *
 * In panic all replicas are eligible but those at a limit. Source: Envoy's panic threshold: when most backends look
 * unhealthy, the checks are more likely wrong than the backends, and the few that remain would be overloaded.
 */
export class Selection {
  panic = false;
  readonly #health: PassiveHealth<PooledBackend>;
  readonly #limits: BackendLimitsConfig | undefined;
  /** Used again for each selection: no pick allocates. */
  readonly #kept: PooledBackend[] = [];
  #isRetry = false;

  constructor(health: PassiveHealth<PooledBackend>, limits: BackendLimitsConfig | undefined) {
    this.#health = health;
    this.#limits = limits;
  }

  /**
   * The replicas that may be picked, in map order; none if all were tried or must not be asked. Holds until the next
   * call.
   *
   * @param tried - Those that this read has tried by the present map, or leaves for last.
   * @param isRetry - Whether the limit on retries applies.
   */
  eligible(
    route: Route,
    tried: readonly PooledBackend[] | undefined,
    nowMs: number,
    isRetry = tried !== undefined,
  ): readonly PooledBackend[] {
    const { healthy } = route;
    this.#isRetry = isRetry;
    if (tried !== undefined || this.panic || this.#limits !== undefined) return this.#filter(route, tried, nowMs);
    for (const { fails, exclusions } of healthy)
      if ((fails | exclusions) !== 0) return this.#filter(route, tried, nowMs);
    return healthy.length > 0 ? healthy : this.#filter(route, tried, nowMs);
  }

  /** Whether a backend may take another request, whatever its health. */
  hasRoom(backend: PooledBackend, retry: boolean): boolean {
    const limits = this.#limits;
    if (limits === undefined) return true;
    return backend.inFlight < limits.maxRequests && !(retry && backend.retriesInFlight >= limits.maxRetries);
  }

  /**
   * Whether a replica must not be asked, even if no other is left: its circuit is open, or it has just failed and
   * nginx's rule holds. As in nginx, the only server of a group is never marked down.
   */
  isBarred(backend: PooledBackend, { replicas }: Route, nowMs: number): boolean {
    if ((backend.exclusions & CIRCUIT_OPEN) !== 0) return true;
    return this.#health.failsWhenAllOut && replicas.length > 1 && this.#health.isOut(backend, nowMs);
  }

  #filter(route: Route, tried: readonly PooledBackend[] | undefined, nowMs: number): readonly PooledBackend[] {
    const kept = this.#kept;
    kept.length = 0;
    if (this.panic) {
      for (const backend of route.replicas) if (this.#isFree(backend, tried)) kept.push(backend);
      return kept.length > 0 ? kept : NONE;
    }
    if (this.#keepClear(route.healthy, tried, nowMs) || this.#keepClear(route.degraded, tried, nowMs)) return kept;
    for (const backends of [route.healthy, route.degraded, route.down]) {
      for (const backend of backends)
        if (!this.isBarred(backend, route, nowMs) && this.#isFree(backend, tried)) kept.push(backend);
      if (kept.length > 0) return kept;
    }
    return NONE;
  }

  /** Keeps the backends that no health check excludes. */
  #keepClear(backends: readonly PooledBackend[], tried: readonly PooledBackend[] | undefined, nowMs: number): boolean {
    for (const backend of backends)
      if (backend.exclusions === 0 && !this.#health.isOut(backend, nowMs) && this.#isFree(backend, tried))
        this.#kept.push(backend);
    return this.#kept.length > 0;
  }

  #isFree(backend: PooledBackend, tried: readonly PooledBackend[] | undefined): boolean {
    return tried?.includes(backend) !== true && this.hasRoom(backend, this.#isRetry);
  }
}
