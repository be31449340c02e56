import { exp, ln } from '../../base/math.ts';
import { SeededStream } from './random-stream.ts';

/** Random choices for one purpose. Each purpose has its own stream, so a new draw changes no draw elsewhere. */
export class RandomChoices {
  readonly #stream: SeededStream;

  constructor(seed: number, purpose: string) {
    this.#stream = new SeededStream(purpose, `fuzz/${seed}/${purpose}`);
  }

  /** True with the given probability. */
  flipCoin(probability = 0.5): boolean {
    return this.#stream.next() < probability;
  }

  /** A uniform integer from `min` to `max`, both included. */
  integer(min: number, max: number): number {
    return min + this.#stream.below(max - min + 1);
  }

  /** An integer from `min` to `max`, both included, with every order of magnitude equally likely. */
  logUniform(min: number, max: number): number {
    const at = ln(min) + this.#stream.next() * (ln(max) - ln(min));
    return Math.min(max, Math.max(min, Math.round(exp(at))));
  }

  pick<const C extends readonly [unknown, ...unknown[]]>(choices: C): C[number] {
    return choices[this.#stream.below(choices.length)] ?? choices[0];
  }

  /** Keeps each item with the given probability, in the original order. */
  subset<T>(items: readonly T[], probability = 0.5): T[] {
    return items.filter(() => this.flipCoin(probability));
  }

  /** Draws `count` distinct items in random order, or all items if there are fewer. */
  sample<T>(items: readonly T[], count: number): T[] {
    const left = [...items];
    const taken: T[] = [];
    while (taken.length < count && left.length > 0) taken.push(...left.splice(this.#stream.below(left.length), 1));
    return taken;
  }
}
