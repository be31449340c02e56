import type { Notice } from './notice.ts';

/** The kinds of notice which can mean that a run is easier than the user's input. No objective is then met. */
export const EASINGS = [
  'sizes-assumed',
  'used-bytes-replaced',
  'classes-at-risk',
  'disks-stand-in',
  'outages-of-unknown-nodes',
  'outages-omitted',
] as const satisfies readonly Notice['kind'][];

export type Easing = (typeof EASINGS)[number];

/** Fewer requests than this share do not decide a p99. */
const MIN_UNSIZED_SHARE = 0.01;

/** @param quantile - That of the figure in question. The higher it is, the fewer requests decide it. */
export function easingOf({ kind, facts }: Notice, quantile = 0): Easing | undefined {
  if (kind === 'sizes-assumed' && (facts.requestShare ?? 0) < Math.min(MIN_UNSIZED_SHARE, 1 - quantile))
    return undefined;
  if (kind === 'disks-stand-in' && !facts.forHosts) return undefined;
  return EASINGS.find((each) => each === kind);
}
