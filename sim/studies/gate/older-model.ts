import { join } from 'node:path';
import { formatList } from '../../../reports/answer/format.ts';
import type { Base } from '../../../reports/gate/suite.ts';
import { mapValues } from '../../base/collections.ts';
import { messageOf } from '../../base/errors.ts';
import { customFilesOf } from './revision/base-install.ts';
import { findSharedCode } from './revision/base-packages.ts';
import { baselineCommit } from './revision/baseline-commit.ts';
import { withWorktree } from './revision/worktree.ts';
import { describeChangedVariants, playRevision, type RevisionRun } from './revision-suite.ts';
import { type Runner, type SuiteOptions, type SuiteTrials, suiteRun } from './suite.ts';

/**
 * Measures baselines of an older model again: the user's code of the commit that holds each, on today's model. A
 * scenario for which that fails gets a note instead.
 */
export async function replayBaselines(
  root: string,
  runs: readonly SuiteTrials[],
  options: SuiteOptions,
  runner: Runner,
) {
  const bases = new Map<string, Base & Pick<RevisionRun, 'file'>>();
  const outcomes: { scenario: string; text: string }[] = [];
  const changes: string[] = [];
  for (const run of runs) {
    const { scenario } = run.measurement;
    try {
      const { commit, base, changed } = await replay(root, run, options, runner);
      bases.set(scenario, base);
      changes.push(...changed);
      outcomes.push({ scenario, text: `the code of ${commit} was played again on today's model, in its place` });
    } catch (error) {
      runner.interrupt.throwIfAborted();
      outcomes.push({ scenario, text: `its code can't be played again: ${messageOf(error).split('\n')[0]}` });
    }
  }
  const notes = Array.from(
    Map.groupBy(outcomes, ({ text }) => text),
    ([text, same]) =>
      `${formatList(same.map(({ scenario }) => scenario))}: the baseline is of an older model, and ${text}`,
  );
  return { bases, notes: [...notes, ...changes] };
}

async function replay(root: string, run: SuiteTrials, options: SuiteOptions, { note, interrupt }: Runner) {
  const { measurement: head, environment } = suiteRun(run);
  const revision = await baselineCommit(root, join(options.baselines, `${head.scenario}.json`));
  // Both sides would run today's version of such code, and so agree whatever it does.
  const [shared] = await findSharedCode(root, (await customFilesOf([run])).modules);
  if (shared !== undefined) throw new Error(`no commit holds ${shared.name}`);
  return withWorktree(root, revision, interrupt, async (tree) => {
    const [played] = (await playRevision(root, tree, [run], options, note)).played;
    if (played?.measurement === undefined) throw played?.refusal ?? new Error(`${tree.commit} lacks the scenario`);
    // Changed settings and algorithms are the change that is judged.
    const variants = mapValues(played.measurement.variants, (variant, name) => ({
      ...variant,
      digest: head.variants[name]?.digest ?? variant.digest,
    }));
    const measurement = { ...played.measurement, variants };
    const changed = describeChangedVariants(played.measurement, head);
    return { commit: tree.commit, changed, base: { measurement, environment, file: played.file } };
  });
}
