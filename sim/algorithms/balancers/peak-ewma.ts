import { z } from 'zod';
import type { AttemptOutcome, Backend, Balancer, BalancerContext, BalancerDefinition } from './balancer.ts';
import { DecayingAverages, decayMsOption } from './shared/decaying-averages.ts';
import { DistinctDraws } from './shared/distinct-draws.ts';
import { firstOf } from './shared/eligible.ts';

const options = z.strictObject({ decayMs: decayMsOption });

/** Load of a backend that has requests in flight and has never answered: beyond any real one. */
const UNKNOWN = 140_737_488_355_327;

/**
 * Picks the lower latency × (requests in flight + 1) of two random backends. Reading an average decays it permanently,
 * which lowers the bar for the next peak.
 */
class PeakEwma implements Balancer {
  readonly #nowMs: () => number;
  readonly #draws: DistinctDraws;
  /** The latency average, which rises at once and decays slowly. */
  readonly #costs: DecayingAverages;

  constructor({ random, nowMs }: BalancerContext, decayMs: number) {
    this.#nowMs = nowMs;
    this.#draws = new DistinctDraws(random, 2);
    this.#costs = new DecayingAverages(decayMs);
  }

  update(backends: readonly Backend[]): void {
    this.#costs.update(backends, this.#nowMs());
  }

  pick(eligible: readonly Backend[]): Backend {
    const first = firstOf(eligible);
    const count = eligible.length;
    if (count === 1) return first;
    const nowMs = this.#nowMs();
    this.#draws.among(count);
    let least = first;
    let lowest = Number.POSITIVE_INFINITY;
    for (let drawn = 0; drawn < 2; drawn++) {
      const backend = eligible[this.#draws.next()] ?? first;
      const load = loadOf(backend, this.#costs.observe(backend.index, 0, nowMs));
      if (load >= lowest) continue;
      least = backend;
      lowest = load;
    }
    return least;
  }

  onDone(backend: Backend, _outcome: AttemptOutcome, latencyMs: number): void {
    const index = this.#costs.indexOf(backend.id);
    if (index === undefined) return;
    const nowMs = this.#nowMs();
    if (latencyMs > this.#costs.at(index)) this.#costs.set(index, latencyMs, nowMs);
    else this.#costs.observe(index, latencyMs, nowMs);
  }
}

function loadOf({ inFlight }: Backend, cost: number): number {
  return cost === 0 && inFlight !== 0 ? UNKNOWN + inFlight : cost * (inFlight + 1);
}

export const peakEwma: BalancerDefinition<z.infer<typeof options>> = {
  name: 'peak-ewma',
  summary:
    'Draws two backends and picks the lower product of requests in flight and a latency average that jumps to each peak and fades.',
  source:
    'Finagle, PeakEwma.scala, with its two choices; decay 10 s as there. Every attempt counts, whatever its outcome. Finagle first shares requests out between classes of backends of one weight (TrafficDistributor.scala); here, weights do not count.',
  complexity: 'Pick O(1); memory O(backends).',
  weakness: 'One slow request marks a backend for seconds; one that fails fast looks fast. Draws blind to weight.',
  options,
  create: (context, chosen) => new PeakEwma(context, chosen.decayMs),
};
