import type { RandomStream } from '../../../host.ts';
import { CheapestFirst } from '../../placements/shared/cheapest-first.ts';
import type { Backend, Balancer } from '../balancer.ts';
import { firstOf } from './eligible.ts';
import { carryOver, Table } from './table.ts';

/** The most turns that are assumed to have passed before the first one. */
const MAX_TURNS = 429_496_729;

/**
 * Earliest deadline first in virtual time: a backend's next turn is due 1 / weight after its last, and the backend that
 * is due first is picked. If several are due together, the one whose turn was set first.
 *
 * Time never runs backward, though each request has its own replicas. A backend that was not eligible for long is
 * picked at the next chance, once, and does not catch up on all missed turns.
 *
 * Source: Envoy, `EdfScheduler`. A scan of the eligible backends replaces its heap, since they change with each
 * request. Envoy starts again at each change of hosts; here the remaining ones keep their turns.
 */
export class Deadlines implements Balancer {
  readonly #table = new Table();
  readonly #random: RandomStream;
  readonly #weightOf: (backend: Backend) => number;
  #now = 0;
  #due = new Float64Array(0);
  /** Rank in time of when each deadline was set. */
  #order = new Float64Array(0);
  #orders = 0;

  constructor(random: RandomStream, weightOf: (backend: Backend) => number) {
    this.#random = random;
    this.#weightOf = weightOf;
  }

  /** New backends are scheduled as if they had just had a turn. */
  update(backends: readonly Backend[]): void {
    const isFirst = this.#table.size === 0;
    const origins = this.#table.update(backends);
    this.#due = carryOver(this.#due, origins);
    this.#order = carryOver(this.#order, origins);
    // Gateways that start together would all begin with the same backend.
    if (isFirst) this.#startAfter(this.#random.below(MAX_TURNS), backends);
    else for (const backend of backends) if ((origins[backend.index] ?? -1) < 0) this.#schedule(backend);
  }

  /**
   * Begins as if this many turns had passed: first the whole turns of each backend at once, then the remaining ones one
   * by one.
   */
  #startAfter(turns: number, backends: readonly Backend[]): void {
    const byPlace = [...backends].sort((a, b) => a.index - b.index);
    // Without the epsilon, rounding separates equal deadlines for weights such as 25 and 75.
    const weights = byPlace.map((backend) => this.#weightOf(backend) + 1e-13);
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    let left = turns;
    weights.forEach((weight, place) => {
      let own = Math.floor((weight * turns) / total);
      if (own > 0 && own / weight >= turns / total) own--;
      left -= own;
      this.#now = Math.max(this.#now, own / weight);
      this.#due[place] = (own + 1) / weight;
      this.#order[place] = ++this.#orders;
    });
    const waiting = new CheapestFirst(backends.length);
    waiting.costs.set(this.#due);
    waiting.ties.set(this.#order);
    waiting.start();
    for (; left > 0; left--) {
      const place = waiting.first();
      const backend = byPlace[place];
      if (backend === undefined) return;
      this.#now = this.#due[place] ?? 0;
      this.#schedule(backend);
      waiting.costs[place] = this.#due[place] ?? 0;
      waiting.ties[place] = this.#order[place] ?? 0;
      waiting.settleFirst();
    }
  }

  pick(eligible: readonly Backend[]): Backend {
    let earliest = firstOf(eligible);
    let due = this.#due[earliest.index] ?? 0;
    let order = this.#order[earliest.index] ?? 0;
    for (const backend of eligible) {
      const other = this.#due[backend.index] ?? 0;
      if (other > due || (other === due && (this.#order[backend.index] ?? 0) >= order)) continue;
      earliest = backend;
      due = other;
      order = this.#order[backend.index] ?? 0;
    }
    if (due > this.#now) this.#now = due;
    this.#schedule(earliest);
    return earliest;
  }

  onDone(): void {}

  #schedule(backend: Backend): void {
    this.#due[backend.index] = this.#now + 1 / this.#weightOf(backend);
    this.#order[backend.index] = ++this.#orders;
  }
}
