import { itemAt } from '../../../base/collections.ts';
import { type Moment, strainsOf } from '../moment.ts';
import type { ClusterCondition } from './period.ts';

/**
 * A later moment must be this much harder to replace an earlier one; otherwise rounding would decide between equals.
 */
const MIN_GAIN = 1.002;
/** The rates of flows are less exact than those of the traffic. */
const MIN_COPYING_GAIN = 1.02;

/** Keeps the moment with the highest score. A score's later numbers decide where its earlier ones are about equal. */
export class HighestScore {
  moment: Moment | undefined;
  readonly #minGain: number;
  #score: readonly number[] = [];

  constructor(minGain = MIN_GAIN) {
    this.#minGain = minGain;
  }

  offer(moment: Moment, score: readonly number[]): void {
    for (const [i, value] of score.entries()) {
      const best = this.#score[i] ?? -1;
      if (value * this.#minGain < best) return;
      if (value <= best * this.#minGain) continue;
      this.moment = moment;
      this.#score = [...this.#score.slice(0, i), ...score.slice(i)];
      return;
    }
  }
}

/** The hardest moments of some time. */
export class HardestMoments {
  readonly #busiest = new HighestScore(MIN_COPYING_GAIN);
  readonly #mostQueued = new HighestScore(MIN_COPYING_GAIN);
  /** One for each strain. */
  readonly #hardest: HighestScore[] = [];

  /**
   * The moment at which transfers get most in the way of clients. If they never do, it is the moment at which most data
   * is moving; if none ever moves, the one with the most under-replicated partitions; and otherwise undefined.
   */
  get busiest(): Moment | undefined {
    return this.#busiest.moment;
  }

  /** The clients' hardest moments: by the busiest device first, then by each rate, and by the queue of blocks. */
  get hardest(): Moment[] {
    return [...this.#hardest, this.#mostQueued].flatMap(({ moment }) => moment ?? []);
  }

  offer(moment: Moment, { copiedBytesPerS, underReplicated }: ClusterCondition): void {
    const { copying, isDisturbed, utilisation } = moment;
    const hardship = hardshipOf(moment);
    for (const [i, strain] of strainsOf(moment).entries()) {
      this.#hardest[i] ??= new HighestScore();
      itemAt(this.#hardest, i).offer(moment, [strain, ...hardship]);
    }
    if (copying.contention > 0) this.#mostQueued.offer(moment, [copying.queueS, copying.contention]);
    if (copying.contention > 0) this.#busiest.offer(moment, [copying.contention]);
    else if (isDisturbed) this.#busiest.offer(moment, [0, copiedBytesPerS, underReplicated, utilisation]);
  }
}

export function hardshipOf({ utilisation, isDisturbed, copying }: Moment): number[] {
  return [utilisation, Number(isDisturbed), copying.contention];
}
