import { sideBySideVariants } from '../../charts/data/model.ts';
import type { AnimationMode } from './clip.ts';
import type { AnimationPanel } from './scene.ts';

/** The animations of a report, one panel for each variant in order, and which of them are shown at first. */
export interface ReportPlaylist {
  readonly reels: readonly AnimationPanel[];
  readonly baseline: number;
  /** The index of the variant that is shown beside the baseline until the reader chooses another; -1 for none. */
  readonly rival: number;
  /** Whether the player shows load or data at first. */
  readonly subject: AnimationMode;
}

export function shownPanels(
  { reels: panels, baseline, rival }: Omit<ReportPlaylist, 'subject'>,
  chosen = baseline,
): AnimationPanel[] {
  return sideBySideVariants({ baseline, rival }, chosen).flatMap((variant) => panels[variant] ?? []);
}
