import seedrandom from 'seedrandom';
import { exp, ln } from '../../base/math.ts';
import type { Digest } from './digest.ts';
import { EXPONENTIAL_TABLES, NORMAL_TABLES } from './ziggurat.ts';

/** Receives every value that a stream draws, so that a test can compare two runs. */
export interface DrawRecorder {
  record(stream: string, method: string, value: number): void;
}

/** A sequence of random draws with a name of its own. */
export interface RandomStream {
  /** Uniform in [0, 1), a multiple of 2^-32. */
  next(): number;
  /** Uniform integer in [0, bound), exactly; `bound` is an integer from 1 to 2^53. */
  below(bound: number): number;
  /** Exponential with the given mean; never 0 unless the mean is. */
  exponential(mean: number): number;
  /** Standard normal. */
  normal(): number;
  /** 32-bit words drawn so far. */
  readonly draws: number;
}

const { accept: EXPONENTIAL_ACCEPT, width: EXPONENTIAL_WIDTH } = EXPONENTIAL_TABLES;

const TWO_TO_32 = 0x100000000;
const TWO_TO_53 = 0x20000000000000;
const TO_UNIT = 1 / TWO_TO_32;
/** Up to this bound its product with a 32-bit word is exact in a double. */
const EXACT_PRODUCT = 0x200000;

/**
 * A stream on seedrandom's Tyche-i generator (Neves and Araújo, 2011).
 *
 * Of seedrandom's small generators it has the best of both: measured in one loop on Node 20, a draw took
 * xorwow 4.4 to 6.3 ns, xor128 4.9 to 5.5, Tyche-i 5.4, xor4096 5.7 to 6.5, xorshift7 6.4 to 7.1, alea 6.8 to 8.1.
 * The xorshift kin are linear over GF(2), which linear-complexity and matrix-rank tests find (Panneton and
 * L'Ecuyer, 2005); Tyche-i mixes additions, rotations and exclusive ors as ChaCha does, and its authors
 * report no failure in TestU01's BigCrush. It mixes the seed into 128 bits of state one character at a
 * time by steps that can be undone, so seeds of equal length never meet in one state.
 *
 * Exponential and normal draws take one word nearly always: 8 bits choose a layer of the ziggurat, others
 * the place in it, so the two are independent (Doornik, 2005).
 */
export class SeededStream implements RandomStream {
  readonly name: string;
  draws = 0;
  /** The log that gets every value while draws are traced. */
  log: DrawRecorder | undefined;
  private readonly generator: seedrandom.StatefulPRNG<seedrandom.State.Tychei>;
  private readonly int32: () => number;

  constructor(name: string, seed: string) {
    this.name = name;
    this.generator = seedrandom.tychei(seed, { state: true });
    this.int32 = this.generator.int32;
  }

  next(): number {
    const value = (this.draw() >>> 0) * TO_UNIT;
    if (this.log !== undefined) this.log.record(this.name, 'next', value);
    return value;
  }

  below(bound: number): number {
    const small = (bound | 0) === bound && bound > 0 && bound <= EXACT_PRODUCT;
    const value = small ? this.belowSmall(bound) : this.belowLarge(bound);
    if (this.log !== undefined) this.log.record(this.name, 'below', value);
    return value;
  }

  exponential(mean: number): number {
    const word = this.draw();
    const layer = word & 255;
    const position = word >>> 8;
    const isInside = position < (EXPONENTIAL_ACCEPT[layer] ?? 0);
    const value =
      mean * (isInside ? (position + 0.5) * (EXPONENTIAL_WIDTH[layer] ?? 0) : this.exponentialEdge(layer, position));
    if (this.log !== undefined) this.log.record(this.name, 'exponential', value);
    return value;
  }

  normal(): number {
    const word = this.draw();
    const layer = word & 255;
    const position = word >>> 9;
    const size =
      position < (NORMAL_TABLES.accept[layer] ?? 0)
        ? (position + 0.5) * (NORMAL_TABLES.width[layer] ?? 0)
        : this.normalEdge(layer, position);
    // A branch on the sign would be mispredicted in every second draw.
    const value = size * (1 - ((word & 256) >> 7));
    if (this.log !== undefined) this.log.record(this.name, 'normal', value);
    return value;
  }

  /** Folds name, number of draws and state of the generator into `digest`. */
  digestInto(digest: Digest): void {
    const { a, b, c, d } = this.generator.state();
    digest.text(this.name);
    digest.number(this.draws);
    for (const word of [a, b, c, d]) digest.word(word);
  }

  private draw(): number {
    this.draws++;
    return this.int32();
  }

  /** Multiply, keep the whole part, and reject the few fractions that would favour some results (Lemire, 2019). */
  private belowSmall(bound: number): number {
    const product = (this.draw() >>> 0) * bound;
    const whole = (product * TO_UNIT) | 0;
    const fraction = product - whole * TWO_TO_32;
    return fraction >= bound ? whole : this.belowRejecting(bound, whole, fraction);
  }

  private belowRejecting(bound: number, firstWhole: number, firstFraction: number): number {
    const unfair = TWO_TO_32 % bound;
    let whole = firstWhole;
    let fraction = firstFraction;
    while (fraction < unfair) {
      const product = (this.draw() >>> 0) * bound;
      whole = Math.floor(product * TO_UNIT);
      fraction = product - whole * TWO_TO_32;
    }
    return whole;
  }

  private belowLarge(bound: number): number {
    if (!Number.isInteger(bound) || bound < 1 || bound > TWO_TO_53) {
      throw new RangeError(`bound must be an integer from 1 to 2^53, found ${bound}`);
    }
    const fair = TWO_TO_53 - (TWO_TO_53 % bound);
    for (;;) {
      const value = (this.draw() >>> 11) * TWO_TO_32 + (this.draw() >>> 0);
      if (value < fair) return value % bound;
    }
  }

  /** The ziggurat's slow path, for a point in the tail or in the wedge between two layers. */
  private exponentialEdge(firstLayer: number, firstPosition: number): number {
    const { tail, width, accept, density } = EXPONENTIAL_TABLES;
    let layer = firstLayer;
    let position = firstPosition;
    for (;;) {
      // The exponential has no memory: beyond the start of the tail it is the same distribution again.
      if (layer === 0) return tail - ln(this.open());
      const x = (position + 0.5) * (width[layer] ?? 0);
      const low = density[layer] ?? 0;
      const high = density[layer - 1] ?? 0;
      if (low + this.open() * (high - low) < exp(-x)) return x;
      const word = this.draw();
      layer = word & 255;
      position = word >>> 8;
      if (position < (accept[layer] ?? 0)) return (position + 0.5) * (width[layer] ?? 0);
    }
  }

  private normalEdge(firstLayer: number, firstPosition: number): number {
    const { tail, width, accept, density } = NORMAL_TABLES;
    let layer = firstLayer;
    let position = firstPosition;
    for (;;) {
      if (layer === 0) return tail + this.normalTail(tail);
      const x = (position + 0.5) * (width[layer] ?? 0);
      const low = density[layer] ?? 0;
      const high = density[layer - 1] ?? 0;
      if (low + this.open() * (high - low) < exp(-0.5 * x * x)) return x;
      const word = this.draw();
      layer = word & 255;
      position = word >>> 9;
      if (position < (accept[layer] ?? 0)) return (position + 0.5) * (width[layer] ?? 0);
    }
  }

  /** Draws the distance beyond `tail` of a normal value in the tail (Marsaglia, 1964). */
  private normalTail(tail: number): number {
    for (;;) {
      const x = -ln(this.open()) / tail;
      const y = -ln(this.open());
      if (y + y >= x * x) return x;
    }
  }

  /** Uniform in (0, 1). */
  private open(): number {
    return ((this.draw() >>> 0) + 0.5) * TO_UNIT;
  }
}
