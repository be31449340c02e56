import type { PageData } from '../data/model.ts';

/** What each cause of moves is called, in stacking order. The style sheet has a colour for each cause. */
const NAMES: Readonly<Record<string, string>> = {
  repair: 'repair',
  join: 'moves to new disks',
  leave: 'moves off leaving disks',
  drain: 'moves off drained disks',
  load: 'moves to even out data',
  heat: 'moves off hot disks',
  'new-copy': 'new copies',
};
const CAUSES = Object.keys(NAMES);

/** The causes for which any variant moved data, in stacking order. */
export function moveCausesOf(page: PageData): string[] {
  return CAUSES.filter((cause) =>
    page.variants.some(({ lanes }) => lanes.copying?.some((point) => point.cause === cause)),
  );
}

export function causeColour(cause: string): string {
  return `var(--${CAUSES.includes(cause) ? cause : 'base'})`;
}

export function nameCopying(cause: string): string {
  return NAMES[cause] ?? cause;
}
