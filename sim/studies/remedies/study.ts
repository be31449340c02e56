import { availableParallelism } from 'node:os';
import { curveOf, plottedMetricForRemedy } from '../../../reports/charts/data/curves.ts';
import { lacksRoom } from '../../../reports/compare/answer.ts';
import { isUserError } from '../../base/errors.ts';
import { withTrialRunner } from '../../experiment/runner/trial-runner.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { trafficOf } from '../../experiment/trial.ts';
import type { Comparison, RemedyRejection, RemedySearch } from '../../record/schema.ts';
import { TrafficPart } from '../../traffic/course/traffic-course.ts';
import type { FinishedComparison } from '../causes/study.ts';
import { listCandidates, type RemedyCandidate } from './candidates.ts';
import { confirmRemedy } from './confirm.ts';
import { distanceFromObjectives, figureChangeOf, findRejection, findSideEffect } from './judge.ts';
import { findMissedObjectives, type VariantMissingObjectives } from './problem.ts';
import { type AttemptResult, type CandidateTester, MAX_CHANGES_TRIED, searchRemedies } from './search.ts';
import { RemedyTrialRunner } from './trials.ts';

interface Progress extends Pick<CandidateTester, 'onTried'> {
  onSkip(): void;
  onStart(search: Pick<RemedySearch, 'variant' | 'seed' | 'budget'>): void;
}

/** The most candidates tried in parallel. More would be wasted, since one of the first few usually works. */
const MAX_JOBS = 4;

/**
 * Searches for a change with which the best variant meets its objectives. Returns the comparison with the results, or
 * unchanged if a variant meets them already.
 *
 * @throws the reason of `interrupt`
 */
export async function findRemedies(
  plan: VariantMissingObjectives['plan'],
  finished: FinishedComparison,
  interrupt: AbortSignal,
  progress?: Progress,
): Promise<Comparison> {
  const { comparison } = finished;
  const problem = comparison.interrupted === undefined ? findMissedObjectives(plan, finished) : undefined;
  if (problem === undefined) {
    progress?.onSkip();
    return comparison;
  }
  const { seed, fingerprint } = problem.harmed;
  const search = { variant: problem.variant, seed, fingerprint, budget: MAX_CHANGES_TRIED };
  progress?.onStart(search);
  const course = await trafficCourseOf(problem);
  return withTrialRunner(plan, interrupt, async (run, probe) => {
    const trials = new RemedyTrialRunner(problem, run, probe);
    const tester: CandidateTester = {
      jobs: Math.min(MAX_JOBS, plan.jobs ?? availableParallelism()),
      attempt: (candidate) => attempt(candidate, problem, trials),
      confirm: (candidate) => confirmRemedy(candidate, problem, trials).catch(rejectionFor),
      onTried: (change, count) => progress?.onTried(change, count),
    };
    const candidates = listCandidates(problem, course);
    const results = await searchRemedies(candidates, tester, lacksRoom(problem.harmed, problem.missed));
    const [best] = results.found;
    // Two long runs show the windows of different moments, so they have no curves to compare.
    const cured = best === undefined || problem.harmed.longRun ? [] : await trials.inPairs(best.set, [seed]);
    const curves = cured.flatMap(({ before, after }) =>
      problem.missed.map((figure) => ({
        figure,
        values: curveOf(after, plottedMetricForRemedy(before, figure, true)),
        isBySending: true as const,
      })),
    );
    return { ...comparison, remedies: { ...search, ...results, curves } };
  });
}

async function trafficCourseOf({ plan, variant, harmed }: VariantMissingObjectives) {
  const traffic = harmed.longRun && (await trafficOf(plan.root, resolveVariant(plan.loaded, variant), harmed.seed));
  return traffic instanceof TrafficPart ? traffic.course : undefined;
}

async function attempt(
  { set }: RemedyCandidate,
  { harmed, objectives, missed }: VariantMissingObjectives,
  trials: RemedyTrialRunner,
): Promise<AttemptResult> {
  try {
    const run = await trials.onHarmedSeed(set);
    return {
      figures: missed.map((figure) => figureChangeOf(figure, [harmed], [run])),
      rejection: findRejection(run, harmed, objectives),
      gain: distanceFromObjectives(harmed, objectives) - distanceFromObjectives(run, objectives, harmed),
      isDamaging: findSideEffect(run, harmed, objectives) !== null,
    };
  } catch (error) {
    return { figures: [], rejection: rejectionFor(error), gain: 0, isDamaging: false };
  }
}

/** Turns a user error into a rejection of one candidate, which may conflict with a setting or make a plugin fail. */
function rejectionFor(error: unknown): RemedyRejection {
  if (!isUserError(error) || error.name === 'WriteError') throw error;
  return { kind: 'fails', failure: error.message };
}
