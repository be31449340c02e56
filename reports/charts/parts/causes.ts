import type { LegendEntry } from '../chart.ts';
import type { PageData } from '../data/model.ts';

/** The causes of moves, in stacking order. The style sheet has a colour for each cause. */
const CAUSES = ['repair', 'join', 'leave', 'drain', 'load', 'heat'];

/** The causes for which any variant moved data, in stacking order. */
export function moveCausesOf(page: PageData): string[] {
  return CAUSES.filter((cause) =>
    page.variants.some(({ lanes }) => lanes.copying?.some((point) => point.cause === cause)),
  );
}

export function causeColour(cause: string): string {
  return `var(--${CAUSES.includes(cause) ? cause : 'base'})`;
}

export function causeLegend(page: PageData): LegendEntry[] {
  return moveCausesOf(page).map((cause) => ['area', cause, cause]);
}
