import { resolve } from 'node:path';
import type { GateReport } from '../../../reports/gate/result.ts';
import { findWorstTrial } from '../../../reports/gate/worst-first.ts';
import { messageOf } from '../../base/errors.ts';
import { filesChangedSince } from './changed-files.ts';
import { type Bases, explainRegressions, variantsToExplain } from './first-divergence.ts';
import { git } from './revision/git.ts';
import { type Worktree, withWorktree } from './revision/worktree.ts';
import { playAtRevision } from './revision-suite.ts';
import type { SuiteOptions, SuiteTrials } from './suite.ts';

type Failures = Pick<GateReport, 'figures' | 'violated'>;

/**
 * Finds the changed files, the first divergences and the earlier runs of the variants that regressed. A baseline holds
 * none of these, so the commit that last changed the baselines is run again.
 */
export async function explainByHistory(
  root: string,
  failures: Failures,
  runs: readonly SuiteTrials[],
  bases: Bases,
  options: SuiteOptions,
  interrupt: AbortSignal,
) {
  const nothing = { changed: [], divergences: [], played: [], notes: [] };
  const regressed = runs.filter((run) => variantsToExplain(root, run, failures.figures).length > 0);
  if (regressed.length === 0) return nothing;
  try {
    const folder = resolve(root, options.baselines);
    const commit = await git(root, 'log', '-1', '--format=%H', '--', folder).catch(() => '');
    if (commit === '') throw new Error('no commit holds the baselines');
    return await withWorktree(root, commit, interrupt, async (tree) => {
      const divergences = await explainRegressions(root, tree, failures.figures, regressed, bases);
      const played = [];
      for (const run of regressed) played.push(await playWorstTrial(root, tree, failures, run, bases, options));
      return { ...nothing, changed: await filesChangedSince(tree, root, regressed), divergences, played };
    });
  } catch (error) {
    interrupt.throwIfAborted();
    // The figures are still valid outside a repository, or if that commit no longer runs.
    return { ...nothing, notes: [`the first divergence is unknown: ${messageOf(error).split('\n')[0]}`] };
  }
}

/** Plays the worst seed by the commit's code. Only runs that took the baseline's course are kept. */
async function playWorstTrial(
  root: string,
  tree: Worktree,
  failures: Failures,
  run: SuiteTrials,
  bases: Bases,
  options: SuiteOptions,
) {
  const { measurement, file = run.planned.loaded.file } = bases.get(run.measurement.scenario) ?? {};
  const worst = findWorstTrial(failures, measurement, run.measurement);
  if (worst === undefined) return { run, measurement, records: [] };
  const once = { ...run, planned: { ...run.planned, seeds: [worst.seed] } };
  const { records } = await playAtRevision(root, tree, once, file, options, () => {});
  const known = measurement?.variants[worst.variant]?.fingerprints ?? [];
  return { run, measurement, records: records.filter(({ fingerprint }) => known.includes(fingerprint)) };
}
