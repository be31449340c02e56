import type { RandomStream } from '../../../host.ts';
import type { Backend } from '../balancer.ts';

/**
 * The first of `eligible`.
 *
 * @throws RangeError if there is none: the caller must answer such a request itself.
 */
export function firstOf(eligible: readonly Backend[]): Backend {
  const first = eligible[0];
  if (first === undefined) throw new RangeError('eligible: found an empty list, accepted: at least one backend');
  return first;
}

/** Whether `a` has fewer requests in flight than `b` in proportion to weight. Exact for whole weights: no division. */
export function isLessLoaded(a: Backend, b: Backend): boolean {
  return a.inFlight * b.weight < b.inFlight * a.weight;
}

export function isEquallyLoaded(a: Backend, b: Backend): boolean {
  return a.inFlight * b.weight === b.inFlight * a.weight;
}

/** Uses no random number if there is only one. */
export function drawUniformly(eligible: readonly Backend[], random: RandomStream): Backend {
  const first = firstOf(eligible);
  return eligible.length === 1 ? first : (eligible[random.below(eligible.length)] ?? first);
}

/** Draws one of `eligible` by weight, in O(eligible). */
export function drawByWeight(eligible: readonly Backend[], random: RandomStream): Backend {
  let picked = firstOf(eligible);
  let total = 0;
  for (const backend of eligible) total += backend.weight;
  let left = random.next() * total;
  for (const backend of eligible) {
    picked = backend;
    left -= backend.weight;
    if (left < 0) break;
  }
  return picked;
}

export function haveOneWeight(backends: readonly Backend[]): boolean {
  const weight = backends[0]?.weight;
  return backends.every((backend) => backend.weight === weight);
}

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

/** The largest weight that is taken as it is: HAProxy's. */
const MAX_WEIGHT = 256;

/**
 * Weights as the whole numbers that nginx and HAProxy know. Whole weights up to 256 stay as they are; others are scaled
 * so that the largest is `scale`, and rounded, none to less than 1.
 */
export function wholeWeights(backends: readonly Backend[], scale = MAX_WEIGHT): readonly number[] {
  const largest = backends.reduce((most, { weight }) => Math.max(most, weight), 0);
  const areWhole = largest <= MAX_WEIGHT && backends.every(({ weight }) => Number.isInteger(weight));
  return backends.map(({ weight }) => (areWhole ? weight : Math.max(1, Math.round((weight / largest) * scale))));
}
