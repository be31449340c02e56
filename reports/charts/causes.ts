import type { LegendEntry } from './chart.ts';
import type { PageData } from './model.ts';

/** Causes of moves in stacking order. The style sheet has a colour for each. */
const CAUSES = ['repair', 'join', 'leave', 'drain', 'load', 'heat'];

/** The causes for which anything moved under any variant, in their order. */
export function causesOf(page: PageData): string[] {
  const present = new Set(
    page.variants.flatMap((variant) =>
      Object.entries(variant.moved).flatMap(([cause, series]) => (series.some((v) => v > 0) ? [cause] : [])),
    ),
  );
  return CAUSES.filter((cause) => present.has(cause));
}

export function causeColour(cause: string): string {
  return `var(--${CAUSES.includes(cause) ? cause : 'base'})`;
}

export function causeLegend(page: PageData): LegendEntry[] {
  return causesOf(page).map((cause) => ['area', cause, cause]);
}
