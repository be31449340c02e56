import type { RunRecord } from '../../../sim/record/schema.ts';
import type { FindingText, TrialLabel } from '../../answer/findings.ts';
import { uncapitalised } from '../../answer/format.ts';
import { concernsData, findBadEnding } from '../statistics/ending.ts';
import type { Scorecard } from '../statistics/scorecard.ts';
import { type DecidedComparison, trialLabelOf } from './topic.ts';

/** The run that a finding describes. As a rule it is the leader's worst, whose seed is the shown one. */
export interface DescribedRun {
  readonly record: RunRecord;
  readonly trial: TrialLabel;
  /** The number of seeds, if the finding is about the worst of them. */
  readonly worstOf?: number | null;
}

export function describedRun(record: RunRecord, scorecard: Scorecard): DescribedRun {
  return { record, trial: trialLabelOf(scorecard, record.variant.name, record.seed) };
}

/** The runs of a run's variant on all seeds. */
export function seedsBeside({ variant }: RunRecord, { records }: DecidedComparison): RunRecord[] {
  return records.filter((other) => other.variant.name === variant.name);
}

/** Whether the answer tells how a run ends. If nothing happens to the data, the question is about requests. */
export function tellsEnding(worst: RunRecord, compared: DecidedComparison): boolean {
  const isAlone = compared.scorecard.variants.length === 1;
  return (isAlone && compared.records.some(concernsData)) || !!findBadEnding(worst, seedsBeside(worst, compared));
}

export function textOfRun(sentences: string | readonly string[], { trial, worstOf }: DescribedRun): FindingText {
  const clause = [sentences].flat().map(uncapitalised).join('; ');
  return clause && [clause, trial, worstOf != null && worstOf > 1 && `the worst of ${worstOf} seeds`];
}
