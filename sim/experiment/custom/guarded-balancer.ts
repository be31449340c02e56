import type { AlgorithmDefinition } from '../../algorithms/algorithm.ts';
import type {
  AttemptOutcome,
  Backend,
  Balancer,
  BalancerContext,
  BalancerDefinition,
  LoadFeedback,
  PickRequest,
} from '../../algorithms/balancers/balancer.ts';
import { formatReturnedValue, PluginCallGuard } from './call-guard.ts';

/** Wraps a balancer so that every call is checked against its contract. A violation throws a PluginError. */
export function guardedBalancer(
  definition: AlgorithmDefinition<unknown, BalancerContext, Balancer>,
): BalancerDefinition<unknown> {
  return {
    ...definition,
    create: (context, options) => {
      const guard = new PluginCallGuard('balancer', definition.name, context);
      const inner = guard.create(() => definition.create(context, options), ['update', 'pick', 'onDone']);
      return new GuardedBalancer(inner, guard);
    },
  };
}

class GuardedBalancer implements Balancer {
  readonly #inner: Balancer;
  readonly #guard: PluginCallGuard;
  readonly #offered: Backend[] = [];
  readonly #loads: number[] = [];
  /** Defined only if the wrapped balancer has it, because data nodes report their load only if this method exists. */
  readonly onFeedback?: (backend: Backend, feedback: LoadFeedback) => void;

  constructor(inner: Balancer, guard: PluginCallGuard) {
    this.#inner = inner;
    this.#guard = guard;
    if (inner.onFeedback !== undefined)
      this.onFeedback = (backend, feedback) => guard.run('onFeedback', () => inner.onFeedback?.(backend, feedback));
  }

  /** The balancer without this wrapper, so that a debugger can stop in the author's code. */
  get unguarded(): Balancer {
    return this.#inner;
  }

  update(backends: readonly Backend[]): void {
    this.#guard.run('update', () => this.#inner.update(backends));
  }

  pick(eligible: readonly Backend[], request: PickRequest, pickId?: number): Backend {
    this.#snapshotBackends(eligible);
    this.#guard.enter('pick');
    let picked: Backend;
    try {
      picked = this.#inner.pick(eligible, request, pickId);
    } catch (error) {
      throw this.#guard.thrown('pick', error);
    } finally {
      this.#guard.leave();
    }
    this.#guard.settle('pick');
    this.#checkUnchanged(eligible);
    if (!this.#offered.includes(picked)) {
      const names = this.#offered.map(({ id }) => id).join(', ');
      if (picked !== undefined && picked?.id === undefined)
        throw this.#guard.wrongForm(
          'pick',
          `returned ${formatReturnedValue(picked)}; accepted: an item of its first argument`,
        );
      const what = `chose ${picked?.id}, which is not eligible; accepted: one of ${names}`;
      throw picked === undefined ? this.#guard.wrongForm('pick', what) : this.#guard.failure('pick', what);
    }
    return picked;
  }

  onDone(backend: Backend, outcome: AttemptOutcome, latencyMs: number, pickId?: number): void {
    this.#guard.run('onDone', () => this.#inner.onDone(backend, outcome, latencyMs, pickId));
  }

  refresh(healthy: readonly Backend[]): number {
    if (this.#inner.refresh === undefined) return Number.POSITIVE_INFINITY;
    const pauseMs = this.#guard.run('refresh', () => this.#inner.refresh?.(healthy));
    if (typeof pauseMs === 'number' && pauseMs > 0) return pauseMs;
    throw this.#guard.failure('refresh', `returned ${String(pauseMs)}; accepted: ms until the next one, more than 0`);
  }

  #snapshotBackends(eligible: readonly Backend[]): void {
    // Overwriting is cheaper than emptying and growing the lists for each pick.
    if (this.#offered.length !== eligible.length) this.#offered.length = 0;
    let i = 0;
    for (const backend of eligible) {
      this.#offered[i] = backend;
      this.#loads[3 * i] = backend.inFlight;
      this.#loads[3 * i + 1] = backend.weight;
      this.#loads[3 * i + 2] = backend.index;
      i++;
    }
  }

  #checkUnchanged(eligible: readonly Backend[]): void {
    let isSame = eligible.length === this.#offered.length;
    for (let i = 0; isSame && i < eligible.length; i++) isSame = eligible[i] === this.#offered[i];
    if (!isSame) throw this.#guard.failure('pick', 'changed the list of eligible backends; accepted: reading it');
    let i = 0;
    for (const { id, inFlight, weight, index } of this.#offered) {
      if (inFlight !== this.#loads[3 * i] || weight !== this.#loads[3 * i + 1] || index !== this.#loads[3 * i + 2])
        throw this.#guard.failure('pick', `changed the backend ${id}; accepted: reading it`);
      i++;
    }
  }
}
