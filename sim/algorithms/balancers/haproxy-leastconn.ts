import { z } from 'zod';
import type { Backend, Balancer, BalancerDefinition } from './balancer.ts';
import { firstOf, wholeWeights } from './shared/eligible.ts';
import { carryOver, Table } from './shared/table.ts';

/** HAProxy's largest weight. Loads are multiplied by it before they are rounded down. */
const SCALE = 256;

/**
 * Picks the lowest (requests in flight + 1) / weight. Idle backends come first, so that the heaviest does not get
 * everything at low load. Among equals, the one whose requests changed longest ago. A scan of the eligible takes the
 * place of HAProxy's tree.
 */
class HaproxyLeastconn implements Balancer {
  readonly #table = new Table();
  /** Weights by table index: as given, and as integers. */
  #given = new Float64Array(0);
  #weights: readonly number[] = [];
  /** When each backend last got or ended a request, joined, or changed in weight. */
  #changed = new Float64Array(0);
  #changes = 0;

  update(backends: readonly Backend[]): void {
    const isFirst = this.#table.size === 0;
    const origins = this.#table.update(backends);
    this.#changed = carryOver(this.#changed, origins);
    const before = carryOver(this.#given, origins);
    this.#given = Float64Array.from(backends, ({ weight }) => weight);
    this.#weights = wholeWeights(backends);
    if (isFirst) return;
    this.#given.forEach((weight, index) => {
      if (weight !== before[index]) this.#changed[index] = ++this.#changes;
    });
  }

  pick(eligible: readonly Backend[]): Backend {
    let picked = firstOf(eligible);
    let least = Number.POSITIVE_INFINITY;
    let earliest = 0;
    for (const backend of eligible) {
      const load = this.#loadOf(backend);
      const changed = this.#changed[backend.index] ?? 0;
      if (load > least || (load === least && changed >= earliest)) continue;
      picked = backend;
      least = load;
      earliest = changed;
    }
    this.#changed[picked.index] = ++this.#changes;
    return picked;
  }

  onDone({ id }: Backend): void {
    const index = this.#table.indexOf(id);
    if (index !== undefined) this.#changed[index] = ++this.#changes;
  }

  #loadOf({ index, inFlight }: Backend): number {
    return inFlight === 0 ? 0 : Math.floor(((inFlight + 1) * SCALE) / (this.#weights[index] ?? 1));
  }
}

export const haproxyLeastconn: BalancerDefinition<unknown> = {
  name: 'haproxy-leastconn',
  summary:
    'Picks the fewest requests per weight, counting the next one. Idle backends come first; ties go to the least recently used.',
  source: 'HAProxy 2.6, lb_fwlc.c, `balance leastconn`; bit-exact for whole weights up to 256.',
  complexity: 'Pick O(eligible); memory O(backends).',
  weakness:
    'Knows this gateway’s requests only, and sends a flood to a backend that fails fast. While all are idle, weights do not count.',
  options: z.strictObject({}),
  create: () => new HaproxyLeastconn(),
};
