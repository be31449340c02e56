import { significanceLevel } from '../../../reports/gate/judge/judge.ts';
import { scenariosForSecondLook, seedsOfSecondLook, withSecondLook } from '../../../reports/gate/judge/second-look.ts';
import type { JudgedFigure } from '../../../reports/gate/result.ts';
import { caseOf, failedVariants } from '../../../reports/gate/suite.ts';
import { describeViolation } from '../../../reports/gate/words.ts';
import type { Worktree } from './revision/worktree.ts';
import { playAtRevision, type RevisionRun, revisionAsBaseline } from './revision-suite.ts';
import { type Runner, runSuite, type SuiteOptions, suiteRun } from './suite.ts';

/**
 * Plays more seeds on both revisions where a paired figure exceeds its allowance, and judges those figures again.
 * Undefined if it was interrupted.
 *
 * @param first - All scenarios of the gate's run, on their own seeds.
 */
export async function lookAgain(
  root: string,
  tree: Worktree,
  first: { readonly played: readonly RevisionRun[]; readonly figures: readonly JudgedFigure[] },
  options: SuiteOptions,
  runner: Runner,
) {
  const scenarios = scenariosForSecondLook(first.figures);
  const played: RevisionRun[] = [];
  const notes: string[] = [];
  for (const { run, file, measurement } of first.played) {
    const { scenario } = run.measurement;
    if (!scenarios.includes(scenario) || measurement === undefined) continue;
    const seeds = seedsOfSecondLook(run.planned.seeds);
    runner.note(
      `a figure of ${scenario} exceeds its allowance, so both revisions play ${seeds.length} seeds to decide`,
    );
    const [head] = (await runSuite(root, { plans: [{ ...run.planned, seeds }] }, options, runner)) ?? [];
    if (head === undefined) return undefined;
    const both = await playAtRevision(root, tree, head, file, options, runner.note);
    played.push(both);
    if (both.refusal !== undefined) notes.push(`${scenario} got no second look: ${both.refusal.message}`);
    // The verdict must not depend on whether a second look was needed, but a violation is worth knowing.
    notes.push(...head.violations.slice(0, 1).map((each) => `on the further seeds, ${describeViolation(each)}`));
  }
  const level = significanceLevel(first.played.map(({ run }) => caseOf(suiteRun(run), undefined)));
  const cases = played.flatMap((each) => (each.refusal ? [] : caseOf(suiteRun(each.run), revisionAsBaseline(each))));
  // Code that fails on a further seed is broken, whatever its figures are.
  const failed = played.flatMap(({ run }) => failedVariants(suiteRun(run)));
  return { played, figures: [...failed, ...withSecondLook(first.figures, cases, level)], notes };
}
