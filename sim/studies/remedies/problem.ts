import { answerComparison, chooseVariantToRemedy } from '../../../reports/compare/answer.ts';
import type { RunRecord } from '../../record/schema.ts';
import type { FinishedComparison, ReplayContext } from '../causes/study.ts';
import type { ComparisonPlan } from '../compare/plan.ts';
import { distanceFromObjectives, isMissed, type RecordedObjective } from './judge.ts';

/** A variant that misses its objectives. */
export interface VariantMissingObjectives {
  readonly plan: ReplayContext & Pick<ComparisonPlan, 'fittedTimeScale'>;
  readonly variant: string;
  /** The records of the variant's trials in the comparison. */
  readonly records: readonly RunRecord[];
  /** The trial that is furthest from the objectives. */
  readonly harmed: RunRecord;
  readonly objectives: readonly RecordedObjective[];
  /** The figures whose objective the variant missed in any trial. */
  readonly missed: readonly string[];
}

/** Describes how the best variant misses its objectives. Undefined if some variant meets them. */
export function findMissedObjectives(
  plan: VariantMissingObjectives['plan'],
  finished: FinishedComparison,
): VariantMissingObjectives | undefined {
  const variant = chooseVariantToRemedy(answerComparison(finished));
  const records = finished.records.filter((record) => record.variant.name === variant);
  const objectives = records[0]?.scenario.slo ?? [];
  const missed = objectives.filter((objective) => records.some((record) => isMissed(record, objective)));
  const [harmed] = records
    .filter((record) => missed.some((objective) => isMissed(record, objective)))
    .sort((a, b) => distanceFromObjectives(b, objectives) - distanceFromObjectives(a, objectives));
  if (variant === undefined || harmed === undefined) return undefined;
  return { plan, variant, records, harmed, objectives, missed: missed.map(({ figure }) => figure) };
}
