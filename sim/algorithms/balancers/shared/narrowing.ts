import { z } from 'zod';
import { type AlgorithmRegistry, createAlgorithm, registeredName } from '../../algorithm.ts';
import type { AttemptOutcome, Backend, Balancer, BalancerContext, LoadFeedback, PickRequest } from '../balancer.ts';

/** Filters the eligible backends and delegates to an inner balancer, which knows the whole table. */
export abstract class Narrowing implements Balancer {
  /** Exists if the inner balancer has it, since data nodes report their load only then. */
  readonly onFeedback?: (backend: Backend, feedback: LoadFeedback) => void;
  readonly refresh?: (healthy: readonly Backend[]) => number;
  readonly #inner: Balancer;
  /** Overwritten from the start and never emptied, since that would allocate with each pick. */
  readonly #kept: Backend[] = [];

  constructor(inner: Balancer) {
    this.#inner = inner;
    if (inner.onFeedback !== undefined) this.onFeedback = (backend, feedback) => inner.onFeedback?.(backend, feedback);
    if (inner.refresh !== undefined)
      this.refresh = (healthy) => inner.refresh?.(this.#among(healthy)) ?? Number.POSITIVE_INFINITY;
  }

  update(backends: readonly Backend[]): void {
    this.#inner.update(backends);
  }

  pick(eligible: readonly Backend[], request: PickRequest): Backend {
    return this.#inner.pick(this.#among(eligible), request);
  }

  onDone(backend: Backend, outcome: AttemptOutcome, latencyMs: number): void {
    this.#inner.onDone(backend, outcome, latencyMs);
  }

  /** Writes the backends to choose from to the start of `kept`, and returns how many they are; 0 for all. */
  protected abstract narrow(backends: readonly Backend[], kept: Backend[]): number;

  #among(backends: readonly Backend[]): readonly Backend[] {
    const count = this.narrow(backends, this.#kept);
    if (count === 0) return backends;
    this.#kept.length = count;
    return this.#kept;
  }
}

export type InnerBalancers = AlgorithmRegistry<BalancerContext, Balancer>;

export function withinOptions(inner: InnerBalancers, fallback: string) {
  return {
    within: registeredName('balancer', inner)
      .default(fallback)
      .describe('The balancer that chooses among the remaining backends.'),
    withinOptions: z
      .record(z.string(), z.unknown())
      .default({})
      .describe('The options of the balancer that `within` names.'),
  };
}

export type WithinOptions = z.output<z.ZodObject<ReturnType<typeof withinOptions>>>;

/** Builds the inner balancer. @throws AlgorithmError for options that it refuses. */
export function createWithin(inner: InnerBalancers, chosen: WithinOptions, context: BalancerContext): Balancer {
  return createAlgorithm('balancer', inner, chosen.within, chosen.withinOptions, context);
}
