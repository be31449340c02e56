import { formatSeeds } from '../../answer/format.ts';
import type { Scorecard } from '../statistics/scorecard.ts';
import { type Decision, decide } from './decide.ts';
import { describeDecision } from './phrase.ts';

/** A comparison's decision, with the sentence that states it. */
export interface Answer extends Decision {
  readonly sentence: string;
}

/** Decides which variant to use, and says so in one sentence. */
export function answerComparison(card: Scorecard): Answer {
  const decision = decide(card);
  return { sentence: [...describeInterruption(card), describeDecision(decision, card)].join('. '), ...decision };
}

/** A sentence if the comparison was interrupted. */
export function describeInterruption({ interrupted, seeds }: Scorecard): string[] {
  if (interrupted === null) return [];
  const { finished, planned } = interrupted;
  return [`Interrupted after ${finished} of ${planned} trials, so the means cover only ${formatSeeds(seeds)}`];
}
