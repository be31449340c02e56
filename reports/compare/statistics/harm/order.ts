import type { LargeHarmGap } from './gaps.ts';
import { HARM_CRITERION_KINDS } from './steps.ts';

/**
 * Goes through the kinds of harm, the gravest first, and drops each variant that is far behind a remaining one. Returns
 * the remaining variants, and for each dropped variant the gap that ruled it out.
 */
export function eliminateByHarm(variants: readonly string[], gaps: readonly LargeHarmGap[]) {
  let ahead = variants;
  const behind: LargeHarmGap[] = [];
  for (const step of HARM_CRITERION_KINDS) {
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

/** The kinds of harm in which `one` beats `other`. A win does not count if `one` loses in a more serious kind. */
export function harmGapsInFavourOf(one: string, other: string, gaps: readonly LargeHarmGap[]): LargeHarmGap[] {
  const between = gaps.filter(({ better, worse }) => [better, worse].every((each) => each === one || each === other));
  const behind = between.findIndex(({ better }) => better === other);
  return behind < 0 ? between : between.slice(0, behind);
}

/** The first significant gap in harm by which one variant beats another, or else its first gap of any kind. */
export function mainHarmGapInFavourOf(
  one: string,
  other: string,
  gaps: readonly LargeHarmGap[],
): LargeHarmGap | undefined {
  const leads = harmGapsInFavourOf(one, other, gaps);
  return leads.find(({ isClear }) => isClear) ?? leads[0];
}

/** The gaps of variants that meet a latency objective over the whole run, but trail a rival by far under stress. */
export function latencyGapsUnderStress(gaps: readonly LargeHarmGap[]): LargeHarmGap[] {
  return gaps.filter((gap) => gap.step === 'stress' && harmGapsInFavourOf(gap.better, gap.worse, gaps).includes(gap));
}

/** The strongest evidence for the contenders that harm least: their first significant gap, or else their first gap. */
export function decidingGap(contenders: readonly string[], gaps: readonly LargeHarmGap[]): LargeHarmGap | null {
  const { ahead } = eliminateByHarm(contenders, gaps);
  const leads = gaps.filter(
    (gap) => ahead.includes(gap.better) && gap === mainHarmGapInFavourOf(gap.better, gap.worse, gaps),
  );
  return leads.find(({ isClear }) => isClear) ?? leads[0] ?? null;
}
