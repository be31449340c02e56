import { answerComparison, chooseUnmetVariant } from '../../../reports/compare/answer.ts';
import type { RunRecord } from '../../record/schema.ts';
import type { Finished, ReplayPlan } from '../causes/study.ts';
import type { ComparisonPlan } from '../compare/plan.ts';
import { distanceOf, isMissed, type Objective } from './judge.ts';

/** A variant that misses its objectives. */
export interface Problem {
  readonly plan: ReplayPlan & Pick<ComparisonPlan, 'fittedTimeScale'>;
  readonly variant: string;
  /** Its trials in the comparison. */
  readonly records: readonly RunRecord[];
  /** The trial that is furthest from the objectives. */
  readonly harmed: RunRecord;
  readonly objectives: readonly Objective[];
  /** The figures that any of its trials missed. */
  readonly missed: readonly string[];
}

/** The problem of the best variant. Undefined if a variant meets the objectives. */
export function findProblem(plan: Problem['plan'], finished: Finished): Problem | undefined {
  const variant = chooseUnmetVariant(answerComparison(finished));
  const records = finished.records.filter((record) => record.variant.name === variant);
  const objectives = records[0]?.scenario.slo ?? [];
  const missed = objectives.filter((objective) => records.some((record) => isMissed(record, objective)));
  const [harmed] = records
    .filter((record) => missed.some((objective) => isMissed(record, objective)))
    .sort((a, b) => distanceOf(b, objectives) - distanceOf(a, objectives));
  if (variant === undefined || harmed === undefined) return undefined;
  return { plan, variant, records, harmed, objectives, missed: missed.map(({ figure }) => figure) };
}
