import { relative, resolve } from 'node:path';
import { formatShortList } from '../../../reports/answer/format.ts';
import type { Measurement } from '../../../reports/gate/measurement.ts';
import { UserError } from '../../base/errors.ts';
import { isCheckout } from '../../installation.ts';
import type { RunRecord } from '../../record/schema.ts';
import { installChangedPackages } from './revision/base-install.ts';
import { measureBase } from './revision/base-revision.ts';
import { shareCache, type Worktree } from './revision/worktree.ts';
import type { EarlierSide } from './second-look.ts';
import { type Runner, type SuiteOptions, type SuiteTrials, suiteRun } from './suite.ts';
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
    const { loaded } = run.planned;
    const own = relative(root, resolve(root, loaded.file));
    const known = findBaseScenario(earlier, { name: scenario, file: own });
    // A user's scenario may have had another file at that revision. evenkeel's checkout copies today's file instead.
    const file = isCheckout(root) ? own : (known?.file ?? own);
    played.push(await playAtRevision(root, tree, run, file, options, note));
  }
  return { earlier, played };
}

/** Plays one scenario in a worktree that {@link playRevision} has prepared. */
export async function playAtRevision(
  root: string,
  tree: Worktree,
  run: SuiteTrials,
  file: string,
  { jobs }: SuiteOptions,
  note: Runner['note'],
): Promise<RevisionRun> {
  note(`${run.measurement.scenario} by the code of ${tree.commit}`);
  try {
    const base = await measureBase(root, tree, { ...run.planned, loaded: { ...run.planned.loaded, file } }, jobs);
    return { run, file, measurement: base?.measurement, records: base?.records ?? [] };
  } catch (error) {
    if (!(error instanceof UserError) || tree.interrupt.aborted) throw error;
    return { run, file, measurement: undefined, records: [], refusal: error };
  }
}

/** The other revision as the earlier side of a second look, which plays it again. */
export function revisionSide(
  root: string,
  tree: Worktree,
  { file, measurement }: RevisionRun,
  options: SuiteOptions,
  note: Runner['note'],
): EarlierSide {
  return {
    variants: Object.keys(measurement?.variants ?? {}),
    async beside(run) {
      const played = await playAtRevision(root, tree, run, file, options, note);
      return played.refusal ?? { run, base: revisionAsBaseline(played), records: played.records };
    },
  };
}

/** An easier scenario can hide worse code, and a harder one can fail good code, so the reader must know of either. */
export function describeChangedVariants(there: Measurement | undefined, { scenario, variants }: Measurement): string[] {
  return Object.entries(variants).flatMap(([name, now]) => {
    const before = there?.variants[name];
    if (before === undefined || before.digest === now.digest) return [];
    return `${scenario}, ${name}: its settings or custom files have changed, which is judged as part of the change`;
  });
}

/**
 * What the other revision measured, as a baseline for today's variants. Changed settings and algorithms are the change
 * that is judged. A new variant or figure is compared with itself, so only its budgets and checks can fail it.
 */
export function revisionAsBaseline({ run, file, measurement: there }: RevisionRun) {
  const { measurement: head, environment } = suiteRun(run);
  const notes = describeChangedVariants(there, head);
  const newFigures = new Set<string>();
  const variants = Object.entries(head.variants).map(([name, now]) => {
    const before = there?.variants[name];
    if (before === undefined)
      notes.push(`${head.scenario}, ${name}: new since that revision, so only its budgets and checks are judged`);
    for (const figure of Object.keys(now.figures))
      if (before !== undefined && !(figure in before.figures)) newFigures.add(figure);
    return [name, { ...(before ?? now), figures: { ...now.figures, ...before?.figures }, digest: now.digest }];
  });
  if (newFigures.size > 0) {
    const [is, it] = newFigures.size === 1 ? ['is', 'it'] : ['are', 'them'];
    notes.push(
      `${head.scenario}: ${formatShortList([...newFigures], 5)} ${is} new since that revision, ` +
        `so only a budget can fail ${it}`,
    );
  }
  return { measurement: { ...(there ?? head), variants: Object.fromEntries(variants) }, environment, file, notes };
}
