import type { Decision } from '../compare/answer.ts';
import { TIE_MARGIN } from '../compare/statistics/margins.ts';
import { cellOf, rankVariants, type Scorecard } from '../compare/statistics/scorecard.ts';

/**
 * The variant to show beside the baseline: the first one that the answer discusses, or else the best one that differs
 * from the baseline. Undefined if all variants ran exactly like the baseline.
 */
export function chooseComparedVariant(
  { rows, variants, baseline, alike, fitness }: Scorecard,
  decision: Decision,
  subjects: readonly string[] = [],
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
  return [
    ...subjects,
    ...decision.best,
    ...decision.leaders,
    decision.against ?? baseline,
    ...unlike,
    ...order,
    ...variants,
  ].find((variant) => variants.includes(variant) && !identical.includes(variant));
}

/** The label beside a variant's name in a picture: `baseline`, `recommended`, both, or ''. */
export function variantRoleLabel(variant: string, { variants, baseline }: Scorecard, { best }: Decision): string {
  const roles = [variants.length > 1 && variant === baseline && 'baseline', best.includes(variant) && 'recommended'];
  return roles.filter(Boolean).join(', ');
}
