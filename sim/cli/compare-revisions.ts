import { join, resolve } from 'node:path';
import { resolveVariant } from '../experiment/load.ts';
import { reproductionCommand } from '../experiment/sweep/command.ts';
import { StagedFolder } from '../experiment/sweep/staged-folder.ts';
import { UserError } from '../experiment/user-error.ts';
import { readComparison, writeComparison } from '../record/comparison-file.ts';
import { RecordError } from '../record/read.ts';
import type { RunRecord } from '../record/schema.ts';
import { writeRecord } from '../record/write.ts';
import { asVariants } from './as-variants.ts';
import { findFirstDivergence } from './gate/first-divergence.ts';
import { runThere } from './gate/suite-there.ts';
import { shareCache, type Worktree, withWorktree } from './gate/worktree.ts';
import type { RunOptions } from './options.ts';
import { type PlannedSession, runTrials, type SessionResult, writeReports } from './session.ts';

/**
 * Runs one variant of a scenario with the working tree and with another revision, and writes one report with both as its variants.
 *
 * @returns undefined if it was interrupted
 * @throws UserError if there is no such revision, it can't run the scenario, or more than one variant was asked for
 */
export async function compareRevisions(
  root: string,
  revision: string,
  planned: PlannedSession,
  options: RunOptions,
): Promise<SessionResult | undefined> {
  const variant = variantOf(planned, options);
  const session = { ...planned, variants: [variant] };
  const { reference, loaded } = session;
  return withWorktree(root, revision, async (tree) => {
    if (options.cache !== false) await shareCache(tree, resolve(root, options.cache));
    const here = await runTrials(root, session, { ...options, out: join(tree.root, 'reports/out/here') });
    if (!here.complete) return undefined;
    if (options.quiet !== true && options.json !== true)
      process.stderr.write(`${loaded.scenario.name} by the code of ${tree.commit}\n`);
    const there = await recordsThere(root, tree, session, options);
    const parted = here.records.find(
      (own) => there.find(({ seed }) => seed === own.seed)?.fingerprint !== own.fingerprint,
    );
    const parting = parted && (await findFirstDivergence(root, tree, { loaded, variant, seed: parted.seed }));
    const { comparison, records } = asVariants({
      revision,
      here,
      there,
      revisions: { variant, base: tree.commit, parting: parting ? { seed: parted.seed, ...parting } : null },
      command: (some) =>
        `${reproductionCommand('compare', reference, loaded.sets, [variant], some)} --against ${tree.commit}`,
    });
    const staged = await StagedFolder.claim(resolve(root, options.out), `${loaded.scenario.name}-revisions`);
    for (const record of records) await writeRecord(staged.path, record);
    await writeComparison(staged.path, comparison);
    const result = { folder: await staged.publish(), comparison, records, complete: true };
    return { ...result, report: await writeReports(root, result, options) };
  });
}

/** The requested variant, or the scenario's baseline. Several variants at two revisions would be two comparisons in one. */
function variantOf({ loaded, variants }: PlannedSession, options: RunOptions): string {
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

async function recordsThere(
  root: string,
  tree: Worktree,
  session: PlannedSession,
  { jobs }: RunOptions,
): Promise<readonly RunRecord[]> {
  const folder = await runThere(root, tree, session, jobs, session.variants[0]);
  try {
    return (await readComparison(folder)).records;
  } catch (error) {
    if (!(error instanceof RecordError)) throw error;
    const [first = ''] = error.message.replaceAll(`${folder}/`, '').split('\n');
    throw new UserError(
      `--against: ${tree.commit} writes another record format than the working tree, so one page can't show both; accepted: a later revision (${first})`,
    );
  }
}
