import { relative, resolve } from 'node:path';
import type { Measurement } from '../../../reports/gate/measurement.ts';
import { UserError } from '../../errors.ts';
import { isCheckout } from '../../installation.ts';
import type { RunRecord } from '../../record/schema.ts';
import { installChangedPackages } from './revision/base-install.ts';
import { measureBase } from './revision/base-revision.ts';
import { shareCache, type Worktree } from './revision/worktree.ts';
import type { Runner, SuiteOptions, SuiteTrials } from './suite.ts';
import { baseScenarios, findBaseScenario } from './unjudged.ts';

/** One of today's scenarios, as another revision has played it. */
export interface RevisionRun {
  readonly run: SuiteTrials;
  /** The scenario's file at that revision. */
  readonly file: string;
  /** Undefined if the scenario is new since then, or refused. */
  readonly measurement: Measurement | undefined;
  /** Why that revision can't run the scenario. */
  readonly refusal?: UserError;
  readonly records: readonly RunRecord[];
}

/**
 * Plays scenarios that have run today by the code of another revision.
 *
 * @throws UserError if that revision can't be installed
 */
export async function playRevision(
  root: string,
  tree: Worktree,
  runs: readonly SuiteTrials[],
  options: SuiteOptions,
  note: Runner['note'],
) {
  await installChangedPackages(root, tree, runs, note);
  if (options.cache !== false) await shareCache(root, tree, options.cache);
  const earlier = await baseScenarios(tree, relative(root, resolve(root, options.suite)));
  const played: RevisionRun[] = [];
  for (const run of runs) {
    const { scenario } = run.measurement;
    note(`${scenario} by the code of ${tree.commit}`);
    const { loaded } = run.planned;
    const own = relative(root, resolve(root, loaded.file));
    const known = findBaseScenario(earlier, { name: scenario, file: own });
    // A user's scenario may have had another file at that revision. evenkeel's checkout copies today's file instead.
    const file = isCheckout(root) ? own : (known?.file ?? own);
    const planned = { ...run.planned, loaded: { ...loaded, file } };
    try {
      const base = await measureBase(root, tree, planned, options.jobs);
      played.push({ run, file, measurement: base?.measurement, records: base?.records ?? [] });
    } catch (error) {
      if (!(error instanceof UserError) || tree.interrupt.aborted) throw error;
      played.push({ run, file, measurement: undefined, records: [], refusal: error });
    }
  }
  return { earlier, played };
}

/** An easier scenario can hide worse code, and a harder one can fail good code, so the reader must know of either. */
export function describeChangedVariants(there: Measurement | undefined, { scenario, variants }: Measurement): string[] {
  return Object.entries(variants).flatMap(([name, now]) => {
    const before = there?.variants[name];
    if (before === undefined || before.digest === now.digest) return [];
    return `${scenario}, ${name}: its settings or custom files have changed, which is judged as part of the change`;
  });
}
