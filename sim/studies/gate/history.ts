import { resolve } from 'node:path';
import { type Baseline, parseBaseline, readBaselines } from '../../../reports/gate/baseline.ts';
import { historyOf, type Revision } from '../../../reports/gate/output/history.ts';
import { acceptHint } from '../../../reports/gate/words.ts';
import { UserError } from '../../base/errors.ts';
import { requireKnown } from '../known-names.ts';
import { git } from './revision/git.ts';
import type { SuiteOptions } from './suite.ts';

export interface HistoryQuery extends Pick<SuiteOptions, 'baselines' | 'only'> {
  /** The number of commits to read for each scenario. */
  readonly last: number;
}

/** @throws UserError if the folder holds no baseline, or git has no log for it */
export async function readHistory(root: string, { baselines, only, last }: HistoryQuery) {
  const folder = resolve(root, baselines);
  const current = await readBaselines(folder);
  if (current.size === 0) throw new UserError(`no baseline in ${baselines}; ${acceptHint()}`);
  requireKnown('--only', only, [...current.keys()]);
  const isShallow = await git(folder, 'rev-parse', '--is-shallow-repository', 'HEAD').catch(() => {
    throw new UserError(`--baselines: found no git log for '${baselines}'; accepted: a committed folder`);
  });
  const notes = isShallow.startsWith('true') ? ['The clone is shallow; git fetch --unshallow gets older commits.'] : [];
  const scenarios = [];
  for (const [scenario, baseline] of current) {
    if (only?.includes(scenario) === false) continue;
    const { revisions, skipped } = await readBaselineRevisions(folder, baseline, last);
    if (skipped > 0) notes.push(`${scenario}: left out ${skipped} of its commits, which hold no readable baseline.`);
    scenarios.push(historyOf(scenario, revisions));
  }
  return { scenarios, notes };
}

async function readBaselineRevisions(folder: string, current: Baseline, last: number) {
  const file = `./${current.measurement.scenario}.json`;
  const log = await git(folder, 'log', `-${last}`, '--first-parent', '--reverse', '--format=%h', '--', file);
  const commits = log.split('\n').filter(Boolean);
  const revisions: Revision[] = [];
  for (const commit of commits) {
    // At that commit the baseline may have been deleted, badly merged, or in an older format.
    const baseline = await git(folder, 'show', `${commit}:${file}`)
      .then((text) => parseBaseline(file, text))
      .catch(() => undefined);
    if (baseline !== undefined) revisions.push({ commit, baseline });
  }
  const skipped = commits.length - revisions.length;
  if (revisions.at(-1)?.baseline.digest !== current.digest)
    revisions.push({ commit: 'uncommitted', baseline: current });
  return { revisions, skipped };
}
