import { resolve } from 'node:path';
import type { GateReport } from '../../../reports/gate/result.ts';
import { findWorstTrial } from '../../../reports/gate/worst-first.ts';
import { messageOf } from '../../base/errors.ts';
import { filesChangedSince } from './changed-files.ts';
import { explainRegressions, variantsToExplain } from './first-divergence.ts';
import { git } from './revision/git.ts';
import { type Worktree, withWorktree } from './revision/worktree.ts';
import { playAtRevision } from './revision-suite.ts';
import type { Look } from './second-look.ts';
import type { SuiteOptions } from './suite.ts';

type Failures = Pick<GateReport, 'figures' | 'violated'>;

/**
 * Finds the changed files, the first divergences and the earlier runs of the variants that regressed. A baseline holds
 * none of these, so the commit that last changed the baselines is run again.
 */
export async function explainByHistory(
  root: string,
  failures: Failures,
  looks: readonly Look[],
  options: SuiteOptions,
  interrupt: AbortSignal,
) {
  const nothing = { changed: [], divergences: [], looks, notes: [] };
  const regressed = looks.filter(({ run }) => variantsToExplain(root, run, failures.figures).length > 0);
  if (regressed.length === 0) return nothing;
  try {
    const folder = resolve(root, options.baselines);
    const commit = await git(root, 'log', '-1', '--format=%H', '--', folder).catch(() => '');
    if (commit === '') throw new Error('no commit holds the baselines');
    return await withWorktree(root, commit, interrupt, async (tree) => {
      const divergences = await explainRegressions(root, tree, failures.figures, regressed);
      const played: Look[] = [];
      for (const look of looks)
        played.push(regressed.includes(look) ? await withWorstTrial(root, tree, failures, look, options) : look);
      const runs = regressed.map(({ run }) => run);
      return { ...nothing, changed: await filesChangedSince(tree, root, runs), divergences, looks: played };
    });
  } catch (error) {
    interrupt.throwIfAborted();
    // The figures are still valid outside a repository, or if that commit no longer runs.
    return { ...nothing, notes: [`the first divergence is unknown: ${messageOf(error).split('\n')[0]}`] };
  }
}

/** Plays the worst seed by the commit's code. Only runs that took the baseline's course are kept. */
async function withWorstTrial(
  root: string,
  tree: Worktree,
  failures: Failures,
  look: Look,
  options: SuiteOptions,
): Promise<Look> {
  const { run, base } = look;
  const { measurement, file = run.planned.loaded.file } = base ?? {};
  const worst = findWorstTrial(failures, measurement, run.measurement);
  if (worst === undefined) return look;
  const once = { ...run, planned: { ...run.planned, seeds: [worst.seed] } };
  const { records } = await playAtRevision(root, tree, once, file, options, () => {});
  const known = measurement?.variants[worst.variant]?.fingerprints ?? [];
  return { ...look, records: records.filter(({ fingerprint }) => known.includes(fingerprint)) };
}
