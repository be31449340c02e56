import type { Backend } from '../balancer.ts';

/** Picks are counted in 32 bits: the marks of eligible backends stay in the fastest cache. */
const MAX_PICKS = 0x7fffffff;

/** The set of eligible indices for the current pick. Setting it is O(eligible), a test O(1). */
export class EligibleMarks {
  /** Number of the last pick in which the backend at each place was eligible. */
  #seen = new Int32Array(0);
  #picks = 0;
  #areAll = true;

  resize(backends: number): void {
    if (this.#seen.length === backends) return;
    this.#seen = new Int32Array(backends);
    this.#picks = 0;
  }

  mark(eligible: readonly Backend[]): void {
    this.#areAll = eligible.length === this.#seen.length;
    if (this.#areAll) return;
    if (this.#picks === MAX_PICKS) {
      this.#seen.fill(0);
      this.#picks = 0;
    }
    const pick = ++this.#picks;
    for (let i = 0; i < eligible.length; i++) this.#seen[eligible[i]?.index ?? 0] = pick;
  }

  has(place: number): boolean {
    return this.#areAll || this.#seen[place] === this.#picks;
  }
}
