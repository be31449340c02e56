import { pairOf } from '../../charts/data/model.ts';
import type { Subject } from './clip.ts';
import type { AnimationPanel } from './scene.ts';

/** The films of a report, in the order of its variants. */
export interface Playlist {
  readonly reels: readonly AnimationPanel[];
  readonly baseline: number;
  /** The index of the variant that is shown beside the baseline until the reader chooses another; -1 for none. */
  readonly rival: number;
  /** What the picture shows at first. */
  readonly subject: Subject;
}

export function shownPair({ reels, baseline, rival }: Omit<Playlist, 'subject'>, chosen = baseline): AnimationPanel[] {
  return pairOf({ baseline, rival }, chosen).flatMap((variant) => reels[variant] ?? []);
}
