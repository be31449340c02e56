import { type GateCase, judgeCase, significanceLevel } from '../judge/judge.ts';
import { figuresForSecondLook, withSecondLook } from '../judge/second-look.ts';
import { firstLookOf } from './draw.ts';

/** A way to run the gate: on a share of each scenario's seeds, and with a second look or without. */
export interface GateMode {
  readonly share: number;
  readonly looksAgain: boolean;
}

/** Judges a gate run whose cases hold the seeds of both looks. */
export function judgeLooks(cases: readonly GateCase[], looksAgain: boolean, level = significanceLevel(cases)) {
  const first = cases.flatMap((each) => judgeCase(firstLookOf(each), level));
  const open = looksAgain ? figuresForSecondLook(first) : [];
  const again = cases.filter(({ head }) => open.some(({ scenario }) => scenario === head.scenario));
  return { figures: withSecondLook(first, again, level), hasLookedAgain: again.length > 0 };
}
