import type { RandomStream } from '../../host.ts';
import { Kernel } from '../../simulator/kernel/kernel.ts';

/**
 * A random stream of the simulated trial. With other draws, a balancer's luck would move a node's load by about a
 * point.
 */
export class SimulatedDraws implements RandomStream {
  readonly #open: () => RandomStream;
  #stream: RandomStream;

  constructor(seed: number, name: string) {
    this.#open = () => new Kernel(String(seed)).stream(name);
    this.#stream = this.#open();
  }

  /** Takes back the draws of the warm-up, which the simulation does not have. */
  rewind(): void {
    this.#stream = this.#open();
  }

  readonly next = () => this.#stream.next();
  readonly below = (bound: number) => this.#stream.below(bound);
  readonly exponential = (mean: number) => this.#stream.exponential(mean);
  readonly normal = () => this.#stream.normal();
}
