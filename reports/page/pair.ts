import type { Decision } from '../compare/answer.ts';
import { TIE_MARGIN } from '../compare/statistics/margins.ts';
import { cellOf, rankVariants, type Scorecard } from '../compare/statistics/scorecard.ts';

/**
 * The variant to show beside the baseline: the first one that the answer discusses, or else the best one that differs
 * from the baseline. A variant that was ruled out is left to the reader to choose, except that a leading baseline gets
 * a rival that is merely behind it. Undefined if no variant remains.
 *
 * @param own - The variants with an algorithm of the user's own. One of them is always shown, however it did.
 */
export function chooseComparedVariant(
  { rows, variants, baseline, alike, fitness }: Scorecard,
  decision: Decision,
  subjects: readonly string[] = [],
  own: readonly string[] = [],
): string | undefined {
  const row = rows.find(({ figure }) => figure === decision.figure);
  const order = row === undefined ? [] : rankVariants(row, fitness.contenders);
  const meanOf = (variant: string) => (row && cellOf(row, variant)?.mean) ?? null;
  const baselineMean = meanOf(baseline);
  const unlike = order.filter((variant) => {
    const mean = meanOf(variant);
    return mean !== null && (baselineMean === null || Math.abs(mean / baselineMean - 1) > TIE_MARGIN);
  });
  const identical = alike.find((group) => group.includes(baseline)) ?? [baseline];
  const candidates = [
    ...subjects,
    ...decision.best,
    ...decision.leaders,
    decision.against ?? baseline,
    ...unlike,
    ...order,
    ...variants,
  ].filter((variant) => variants.includes(variant) && !identical.includes(variant));
  return (
    candidates.find((variant) => own.includes(variant) && !own.includes(baseline)) ??
    candidates.find((variant) => exclusionOf(variant, decision) === undefined) ??
    candidates.find((variant) => exclusionOf(variant, decision)?.reason === 'behind')
  );
}

/** The variant that gets the winner's colour: the one beside the baseline, or else the baseline, unless it is out. */
export function chooseHighlightedVariant(
  { baseline }: Scorecard,
  decision: Decision,
  rival: string | undefined,
): string | undefined {
  return [rival, baseline].find((variant) => variant !== undefined && exclusionOf(variant, decision) === undefined);
}

function exclusionOf(name: string, { ruledOut = [] }: Decision) {
  return ruledOut.find(({ variant }) => variant === name);
}

/** The label beside a variant's name in a picture: `baseline`, `recommended`, both, or ''. */
export function variantRoleLabel(variant: string, { variants, baseline }: Scorecard, { best }: Decision): string {
  const roles = [variants.length > 1 && variant === baseline && 'baseline', best.includes(variant) && 'recommended'];
  return roles.filter(Boolean).join(', ');
}
