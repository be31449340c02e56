import type { LegendEntry } from '../chart.ts';
import type { PageData } from '../data/model.ts';

/** Causes of moves in stacking order. The style sheet has a colour for each. */
const CAUSES = ['repair', 'join', 'leave', 'drain', 'load', 'heat'];

/** The causes for which anything moved under any variant, in their order. */
export function moveCausesOf(page: PageData): string[] {
  return CAUSES.filter((cause) => page.variants.some(({ moved }) => moved[cause]?.some((bytes) => bytes > 0)));
}

export function causeColour(cause: string): string {
  return `var(--${CAUSES.includes(cause) ? cause : 'base'})`;
}

export function causeLegend(page: PageData): LegendEntry[] {
  return moveCausesOf(page).map((cause) => ['area', cause, cause]);
}
