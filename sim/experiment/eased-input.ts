import { mapValues } from '../base/collections.ts';
import { type Easing, easingOf } from '../notices/easing.ts';
import type { Notice } from '../notices/notice.ts';
import { definitionOf, isAbout, type RunRecord } from '../record/schema.ts';
import { limitsOf } from './long-run/omissions/played-run.ts';
import { needsRealSize } from './real-size.ts';
import type { Trial } from './trial-input.ts';

/** The figures that each easing could turn. */
const TURNS: Readonly<Record<Easing, (figure: string) => boolean>> = {
  'sizes-assumed': () => true,
  'used-bytes-replaced': needsRealSize,
  'classes-at-risk': (figure) => isAbout(figure, 'fill'),
  'disks-stand-in': () => true,
  'outages-of-unknown-nodes': () => true,
  'outages-omitted': () => true,
};

/**
 * Leaves limits open if evenkeel played something easier than the user's log, listing or outages. A limit that is
 * missed even so stays missed.
 *
 * @param ofTraffic - What was assumed about the trial's logs.
 */
export function markIfInputIsEased(
  record: RunRecord,
  trial: Pick<Trial, 'variant'>,
  ofTraffic: readonly Notice[],
): RunRecord {
  const limits = limitsOf(trial);
  const figures = mapValues(record.figures, (figure, name) => {
    if (!(name in limits)) return figure;
    const ofLogs = ofTraffic.flatMap((each) => easingOf(each, definitionOf(name).quantile) ?? []);
    const easing = [...(trial.variant.easings ?? []), ...ofLogs].find((each) => TURNS[each](name));
    return easing === undefined ? figure : { ...figure, notPlayed: easing };
  });
  return { ...record, figures };
}
