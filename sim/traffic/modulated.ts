import type { RandomStream } from '../host.ts';
import type { Arrivals } from './arrivals.ts';

/** A state of the load: its rate, and how long it lasts. */
interface LoadState {
  /** Requests per unit of time; the mean over both states, weighted by how long they last, must be 1. */
  readonly rate: number;
  /** Draws the length of one stay in this state. */
  lasts(stream: RandomStream): number;
}

/** A Poisson process whose rate alternates between two states. Stateful: each source needs an instance of its own. */
export class ModulatedArrivals implements Arrivals {
  readonly #name: string;
  readonly #calm: LoadState;
  readonly #burst: LoadState;
  readonly #burstShare: number;
  #state: LoadState | undefined;
  #left = 0;

  /** @param burstShare - Share of the time that is burst: the probability that the traffic begins in one. */
  constructor(name: string, calm: LoadState, burst: LoadState, burstShare: number) {
    this.#name = name;
    this.#calm = calm;
    this.#burst = burst;
    this.#burstShare = burstShare;
  }

  /** The next request arrives when the integral of the rate reaches an exponential draw. */
  gap(stream: RandomStream): number {
    let state = this.#state ?? this.#enter(stream.next() < this.#burstShare ? this.#burst : this.#calm, stream);
    let wanted = stream.exponential(1);
    let gap = 0;
    while (wanted >= state.rate * this.#left) {
      wanted -= state.rate * this.#left;
      gap += this.#left;
      state = this.#enter(state === this.#burst ? this.#calm : this.#burst, stream);
    }
    const rest = wanted / state.rate;
    this.#left -= rest;
    return gap + rest;
  }

  describe(): string {
    return this.#name;
  }

  #enter(state: LoadState, stream: RandomStream): LoadState {
    this.#state = state;
    this.#left = state.lasts(stream);
    return state;
  }
}
