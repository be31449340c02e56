import type { Gap } from './gaps.ts';
import { STEPS } from './steps.ts';

/**
 * Goes through the steps, each of which rules out the variants that are far behind one that is still in. Returns the
 * variants that are left, and a gap for each of the others.
 */
export function siftByHarm(variants: readonly string[], gaps: readonly Gap[]) {
  let ahead = variants;
  const behind: Gap[] = [];
  for (const step of STEPS) {
    const own = gaps.filter((gap) => gap.step === step && ahead.includes(gap.better));
    const left = ahead.filter((variant) => !own.some(({ worse }) => worse === variant));
    // Variants that stopped early are compared on fewer seeds, so gaps can form a circle.
    if (left.length === 0) continue;
    const telling = [...own.filter(({ better }) => left.includes(better)), ...own].sort(
      (a, b) => Number(b.isClear) - Number(a.isClear),
    );
    behind.push(...ahead.flatMap((variant) => telling.find(({ worse }) => worse === variant) ?? []));
    ahead = left;
  }
  return { ahead, behind: variants.flatMap((variant) => behind.filter(({ worse }) => worse === variant)) };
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
