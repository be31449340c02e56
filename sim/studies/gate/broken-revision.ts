import { resolve } from 'node:path';
import { acceptedSince } from '../../../reports/gate/acceptances.ts';
import { type Baseline, readBaseline } from '../../../reports/gate/baseline.ts';
import { judgeWithoutBaseline } from '../../../reports/gate/suite.ts';
import { UserError } from '../../base/errors.ts';
import { isCheckout } from '../../installation.ts';
import { acceptHints } from './hints.ts';
import { baselineAt } from './renewed-baselines.ts';
import type { Worktree } from './revision/worktree.ts';
import type { RevisionRun } from './revision-suite.ts';
import { type SuiteOptions, suiteRun } from './suite.ts';

/**
 * The baselines that stand in for scenarios which are broken at another revision, so that their repair can pass.
 *
 * @throws UserError if that revision can't run a scenario that has no baseline
 */
export async function baselinesForBroken(
  root: string,
  tree: Worktree,
  played: readonly RevisionRun[],
  options: SuiteOptions,
) {
  const hint = acceptHints(options).selected;
  // A store that runs nothing must not pass for one that is as good.
  if (isCheckout(root) && played.every(({ refusal }) => refusal)) throw played[0]?.refusal;
  const baselines = new Map<string, Baseline>();
  const notes: string[] = [];
  for (const each of played) {
    const { scenario } = each.run.measurement;
    const why = each.refusal?.message.replace(/^--against: |\n.*/gs, '') ?? describeMissingFigure(each, tree);
    if (why === undefined) continue;
    const today = await readBaseline(resolve(root, options.baselines), scenario, hint);
    const then = await baselineAt(tree, root, options.baselines, scenario);
    // A repair that brings an older baseline back is judged by the newer one.
    const baseline = today && then && acceptedSince(then.accepted, today.accepted).length === 0 ? then : today;
    if (baseline !== undefined) {
      baselines.set(scenario, baseline);
      notes.push(`${scenario} is judged by its baseline, because ${why}`);
    } else if (each.refusal) {
      throw new UserError(`${each.refusal.message}\nA baseline can stand in for that revision; ${hint}`);
    }
  }
  return { baselines, notes, hint };
}

/** A scenario that runs is broken too if it gives no value for a gated figure. */
function describeMissingFigure({ run, measurement }: RevisionRun, { commit }: Worktree): string | undefined {
  if (measurement === undefined) return undefined;
  const missing = judgeWithoutBaseline([{ ...suiteRun(run), measurement, failures: [] }]).find(
    // A row without a policy is of a figure that the revision lacks altogether, which makes it new.
    ({ judgement, policy }) => judgement === 'cannot-judge' && policy !== null && policy !== 'budget',
  );
  return missing && `${commit} gives no ${missing.figure} of ${missing.variant}`;
}
