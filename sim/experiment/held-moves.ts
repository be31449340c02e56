import { mapValues } from '../base/collections.ts';
import { isAbout, type RunRecord } from '../record/schema.ts';
import { limitsOf } from './long-run/omissions/played-run.ts';
import type { Trial } from './trial-input.ts';

/**
 * Leaves the limits on fill open while a setting holds a repair or a drain back, since the disks have yet to take that
 * data. A limit that is missed without it stays missed.
 */
export function markIfMovesAreHeld(record: RunRecord, trial: Pick<Trial, 'variant'>): RunRecord {
  if (record.workLeft?.heldBy === undefined) return record;
  const figures = mapValues(record.figures, (figure, name) =>
    name in limitsOf(trial) && isAbout(name, 'fill') && !figure.isCustom && figure.notPlayed !== 'real-size'
      ? { ...figure, notPlayed: 'held-moves' }
      : figure,
  );
  return { ...record, figures };
}
