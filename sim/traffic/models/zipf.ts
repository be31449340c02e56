import { exp, expm1, ln, log1p } from '../../base/math.ts';
import type { RandomStream } from '../../host.ts';

/**
 * Exact Zipf draws for any exponent from 0 and any count, in constant time and memory: rejection-inversion
 * (Hörmann & Derflinger, "Rejection-inversion to generate variates from monotone discrete distributions",
 * ACM TOMACS 6(3), 1996). The continuous density x^-s is inverted, and the rank to which the point rounds
 * is kept with the probability that makes the result exact; more than 80 % are kept at the first try.
 */
export class ZipfPopularity {
  readonly #count: number;
  readonly #exponent: number;
  /**
   * The bounds of the integral from which a point is drawn: from the left edge of rank 1's bar to the right edge of the
   * last rank's.
   */
  readonly #from: number;
  readonly #to: number;
  /** A point at most this far below its rank is kept without a look at the density. */
  readonly #squeeze: number;

  constructor(count: number, exponent: number) {
    this.#count = count;
    this.#exponent = exponent;
    this.#from = this.#integral(1.5) - 1;
    this.#to = this.#integral(count + 0.5);
    this.#squeeze = 2 - this.#inverse(this.#integral(2.5) - this.#density(2));
  }

  rank(stream: RandomStream): number {
    for (;;) {
      const area = this.#to + stream.next() * (this.#from - this.#to);
      const x = this.#inverse(area);
      const rank = Math.min(this.#count, Math.max(1, Math.floor(x + 0.5)));
      if (rank - x <= this.#squeeze || area >= this.#integral(rank + 0.5) - this.#density(rank)) return rank - 1;
    }
  }

  /** About the share of the draws that are for so many of the hottest ranks. */
  shareOfHottest(ranks: number): number {
    if (ranks === 0) return 0;
    return (this.#integral(Math.min(ranks, this.#count) + 0.5) - this.#from) / (this.#to - this.#from);
  }

  describe(): string {
    return `Zipf ${this.#exponent}`;
  }

  /** The unnormalised density, x^-s. */
  #density(x: number): number {
    return exp(-this.#exponent * ln(x));
  }

  /** The integral of x^-s from 1 to x: (x^(1-s) - 1) / (1 - s), and its limit log x at s = 1. */
  #integral(x: number): number {
    const log = ln(x);
    const power = (1 - this.#exponent) * log;
    return power === 0 ? log : (log * expm1(power)) / power;
  }

  /** The x at which the integral has this value. */
  #inverse(area: number): number {
    // The lower bound catches rounding just below the end of the support when s > 1.
    const power = Math.max(-1, area * (1 - this.#exponent));
    return power === 0 ? exp(area) : exp((area * log1p(power)) / power);
  }
}
