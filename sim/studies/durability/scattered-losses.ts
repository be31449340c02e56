import { sumSimple } from 'simple-statistics';
import type { Scatter } from '../../topology/replica-sets/scatter.ts';

/**
 * Counts a year's losses where the replica sets are not listed. Each destroyed set that may hold data counts as a loss,
 * and `chance` says whether any of them did.
 */
export class ScatteredLosses {
  readonly #scatter: Scatter;
  readonly #fatal: number;
  /** The share of the data that the destroyed sets hold on average. */
  #share = 0;

  constructor(scatter: Scatter, fatal: number) {
    this.#scatter = scatter;
    this.#fatal = fatal;
  }

  get chance(): number {
    return this.#scatter.chanceOfAny(this.#share);
  }

  /** The share of the data that is lost, if any is. */
  get lostShare(): number {
    return this.#share > 0 ? Math.min(1, this.#share / this.chance) : 0;
  }

  clear(): void {
    this.#share = 0;
  }

  /** The number of losses that one event completes. @param open - The failures that are not repaired yet. */
  recordFailure(nodes: readonly number[], open: readonly { readonly node: number }[]): number {
    if (nodes.length === 0 || open.length + nodes.length < this.#fatal) return 0;
    const before = open.map(({ node }) => node);
    const gainOf = (measure: (down: readonly number[]) => number) =>
      measure([...before, ...nodes]) - (before.length < this.#fatal ? 0 : measure(before));
    const losses = gainOf((down) => this.#scatter.countAmong(down, this.#fatal));
    if (losses > 0)
      this.#share += Math.max(
        0,
        gainOf((down) => sumSimple(this.#scatter.sharesOn(down).slice(this.#fatal))),
      );
    return losses;
  }
}
