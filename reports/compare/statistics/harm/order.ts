import type { Gap } from './gaps.ts';
import { STEPS } from './steps.ts';

/** Goes through the steps, each of which rules out the variants that are far behind one that is still in. */
export function siftByHarm(variants: readonly string[], gaps: readonly Gap[]): readonly string[] {
  return STEPS.reduce((left, step) => {
    const own = gaps.filter((gap) => gap.step === step && left.includes(gap.better));
    const ahead = left.filter((variant) => !own.some(({ worse }) => worse === variant));
    // Variants that stopped early are compared on fewer seeds, so gaps can form a circle.
    return ahead.length === 0 ? left : ahead;
  }, variants);
}

/** The gaps by which one variant beats another. Those after a step in which it is behind do not count. */
export function leadsOver(one: string, other: string, gaps: readonly Gap[]): Gap[] {
  const between = gaps.filter(({ better, worse }) => [better, worse].every((each) => each === one || each === other));
  const behind = between.findIndex(({ better }) => better === other);
  return behind < 0 ? between : between.slice(0, behind);
}

/** The first clear gap by which one variant beats another, or else the first. */
export function leadOver(one: string, other: string, gaps: readonly Gap[]): Gap | undefined {
  const leads = leadsOver(one, other, gaps);
  return leads.find(({ isClear }) => isClear) ?? leads[0];
}

/** The gap that speaks most for the variants that are ahead: the first clear one over any other, or else the first. */
export function decidingGap(ahead: readonly string[], gaps: readonly Gap[]): Gap | undefined {
  const leads = gaps.filter((gap) => ahead.includes(gap.better) && gap === leadOver(gap.better, gap.worse, gaps));
  return leads.find(({ isClear }) => isClear) ?? leads[0];
}
