import { join, resolve } from 'node:path';
import { UserError } from '../../../base/errors.ts';
import { reproductionCommand } from '../../../experiment/runner/command.ts';
import { StagedFolder } from '../../../experiment/runner/staged-folder.ts';
import { resolveVariant } from '../../../experiment/scenario/load.ts';
import { readComparisonWithRecords } from '../../../record/comparison-file.ts';
import { checkRecord, RecordError } from '../../../record/read.ts';
import type { Comparison, RunRecord } from '../../../record/schema.ts';
import { recordFileName } from '../../../record/write.ts';
import type { ComparisonPlan } from '../../../studies/compare/plan.ts';
import { type ComparisonResult, writeReports } from '../../../studies/compare/run.ts';
import { findFirstDivergence } from '../../../studies/gate/first-divergence.ts';
import { installChangedPackages } from '../../../studies/gate/revision/base-install.ts';
import { runBase } from '../../../studies/gate/revision/base-revision.ts';
import { shareCache, type Worktree, withWorktree } from '../../../studies/gate/revision/worktree.ts';
import { interruptible } from '../../interrupt.ts';
import type { RunOptions } from '../../options.ts';
import { runTrials } from '../../run-comparison.ts';

/**
 * Runs one variant of a scenario with the working tree and with another revision, and writes one report with both as
 * its variants.
 *
 * @returns undefined if it was interrupted
 * @throws UserError if there is no such revision, it can't run the scenario, or more than one variant was asked for
 */
export async function compareRevisions(
  root: string,
  revision: string,
  requested: ComparisonPlan,
  options: RunOptions,
): Promise<ComparisonResult | undefined> {
  const variant = chooseVariant(requested, options);
  const planned = { ...requested, variants: [variant] };
  const { reference, loaded } = planned;
  const name = `${loaded.scenario.name}-revisions`;
  (await StagedFolder.claim(resolve(root, options.out), name)).drop();
  const compareWith = async (tree: Worktree) => {
    const here = await runTrials(root, planned, { ...options, out: join(tree.root, 'reports/out/here') });
    if (!here.complete) return undefined;
    const note = (text: string) => {
      if (options.quiet !== true && options.json !== true) process.stderr.write(`${text}\n`);
    };
    await installChangedPackages(root, tree, [{ planned, trials: here }], note);
    if (options.cache !== false) await shareCache(root, tree, options.cache);
    note(`${loaded.scenario.name} by the code of ${tree.commit}`);
    const there = await baseRecords(root, tree, planned, options);
    const diverged = here.records.find(
      (own) => there.find(({ seed }) => seed === own.seed)?.fingerprint !== own.fingerprint,
    );
    const divergence = diverged && (await findFirstDivergence(root, tree, { loaded, variant, seed: diverged.seed }));
    const { comparison, records } = revisionsAsVariants({
      revision,
      here,
      there,
      revisions: { variant, base: tree.commit, parting: divergence ? { seed: diverged.seed, ...divergence } : null },
      command: (some) =>
        `${reproductionCommand('compare', reference, loaded.overrides, [variant], some)} --against ${tree.commit}`,
    });
    const result = {
      folder: resolve(root, options.out, name),
      comparison,
      records: records.map((record) => checkRecord(record, name)),
      complete: true,
    };
    return { ...result, report: await writeReports(root, result, options) };
  };
  return interruptible((interrupt) => withWorktree(root, revision, interrupt, compareWith));
}

/** Picks the one variant to run at both revisions: the requested one, or else the scenario's baseline. */
function chooseVariant({ loaded, variants }: ComparisonPlan, options: RunOptions): string {
  const { baseline, name } = loaded.scenario;
  const [first = ''] = variants;
  if (options.variants !== undefined && variants.length > 1)
    throw new UserError(`--variants: found ${variants.join(', ')}; accepted with --against: one`);
  const variant = options.variants === undefined ? (baseline ?? first) : first;
  if (resolveVariant(loaded, variant).defect !== undefined)
    throw new UserError(
      `--against: found the variant ${variant} of ${name}, which is broken on purpose; accepted: others, by --variants`,
    );
  return variant;
}

async function baseRecords(
  root: string,
  tree: Worktree,
  planned: ComparisonPlan,
  { jobs }: RunOptions,
): Promise<readonly RunRecord[]> {
  const folder = await runBase(root, tree, planned, jobs, planned.variants[0]);
  try {
    return (await readComparisonWithRecords(folder)).records;
  } catch (error) {
    if (!(error instanceof RecordError)) throw error;
    const [first = ''] = error.message.replaceAll(`${folder}/`, '').split('\n');
    throw new UserError(
      `--against: ${tree.commit} writes another record format than the working tree, so one page can't show both; accepted: a later revision (${first})`,
    );
  }
}

/** The working tree's name in a comparison with another revision. */
const HERE = 'here';

/** One variant, run on the same seeds by the working tree and by another revision. */
export interface RevisionPairResults {
  /** The other revision as the user named it, such as `main`. */
  readonly revision: string;
  readonly here: { readonly comparison: Comparison; readonly records: readonly RunRecord[] };
  readonly there: readonly RunRecord[];
  readonly revisions: NonNullable<Comparison['revisions']>;
  /** The command line that runs both revisions again on the given seeds. */
  readonly command: (seeds: readonly number[]) => string;
}

/** Builds a comparison in which each of two revisions is a variant, with the other revision as the baseline. */
export function revisionsAsVariants({ revision, here, there, revisions, command }: RevisionPairResults) {
  const baseline = revision === HERE ? revisions.base : revision;
  const records = here.records.flatMap((own) => {
    const other = there.find(({ seed }) => seed === own.seed);
    if (other === undefined) throw new Error(`${revisions.base} left no record of seed ${own.seed}`);
    // The other revision ran without the scenario's expectations and incident.
    const scenario = { ...other.scenario, incident: own.scenario.incident };
    const variant = { ...other.variant, name: baseline, expected: own.variant.expected };
    return [
      { ...other, scenario, variant, command: command([own.seed]) },
      { ...own, variant: { ...own.variant, name: HERE }, command: command([own.seed]) },
    ];
  });
  const comparison = {
    ...here.comparison,
    command: command(here.comparison.seeds),
    variants: [baseline, HERE],
    baseline,
    trials: records.map(({ variant: { name }, seed, fingerprint }) => ({
      variant: name,
      seed,
      file: recordFileName(name, seed, [baseline, HERE]),
      fingerprint,
    })),
    revisions,
  };
  return { comparison, records };
}
