import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { version } from '../../installation.ts';
import { readOwnRecord } from '../../record/read.ts';
import type { Comparison, RunRecord } from '../../record/schema.ts';
import { RECORD_VERSION } from '../../record/schema.ts';
import { trialsOfShard } from '../../record/shard.ts';
import { hasCustomAlgorithms } from '../custom/parts.ts';
import { resolveVariant } from '../load.ts';
import { UserError } from '../user-error.ts';
import { type BatchPlan, nextBatchId, plannedTrials, type Round, taskOf } from './batch-plan.ts';
import { CachedTrials } from './cached-trials.ts';
import { reproductionCommand } from './command.ts';
import { inputsDigest } from './inputs-digest.ts';
import { describeFailure, runTasks } from './run-tasks.ts';
import { StagedFolder } from './staged-folder.ts';
import type { TrialProgress } from './trial-progress.ts';
import { nothingMeasured, type TrialReport } from './trial-report.ts';
import type { TrialFailure, TrialTask } from './worker.ts';

/** Progress callbacks. Trials are reported in the order in which they end. */
export interface BatchProgress {
  /** Called again with the new total whenever a sequential batch adds trials. */
  onStart(trials: number, isSequential?: boolean): void;
  onTrial(report: TrialReport, finished: number, isCached?: boolean): void;
  /** Called when more results can be compared: another seed has finished, or another trial of the first seed. */
  onResults?(read: () => Promise<{ readonly comparison: Comparison; readonly records: readonly RunRecord[] }>): void;
  /** Called once a second, for the trial that has been running longest. */
  onProgress?(progress: TrialProgress): void;
  /** A variant's custom code failed; its remaining trials are skipped. */
  onFailure?(failure: TrialFailure): void;
  /** Receives notes that affect no result, such as how many trials came from the cache. */
  onNote?(text: string): void;
  /** Called last, when the batch has ended. */
  onEnd?(): void;
}

/** A folder with `comparison.json` and its records. */
export interface BatchResult {
  readonly folder: string;
  readonly comparison: Comparison;
  /** False if the batch was interrupted: the comparison then holds the trials that had ended. */
  readonly complete: boolean;
}

/**
 * Runs variants × seeds on worker threads. The workers write the records into a staging folder; they replace an
 * earlier result only at the end. The results do not depend on the number of workers.
 *
 * A variant whose custom algorithm fails drops out; the others go on.
 *
 * @throws UserError if the output folder can't be written, or every variant failed; the first error of a trial
 * otherwise. Nothing is left behind then.
 */
export async function runBatch(plan: BatchPlan, progress: BatchProgress, interrupt: AbortSignal): Promise<BatchResult> {
  const shard = plan.shard && { ...plan.shard, inputs: await inputsDigest(plan) };
  const files = plannedTrials(plan).map(({ file }) => file);
  const staged = await StagedFolder.claim(plan.outDir, plan.loaded.scenario.name, files);
  const place = { batchId: nextBatchId(), folder: staged.path };
  const tasks: TrialTask[] = [];
  const reports: TrialReport[] = [];
  const failures: TrialFailure[] = [];
  const onReport = (report: TrialReport, isCached = false) => {
    reports.push(report);
    progress.onTrial(report, reports.length, isCached);
    if (progress.onResults === undefined || shard !== undefined) return;
    const surviving = tasks.filter(({ variant }) => hasNotFailed(variant));
    const comparable = comparableSeeds(seeds, surviving, survivingReports());
    if (comparable.includes(report.seed)) progress.onResults(() => resultsOn(comparable));
  };
  const onFailure = (failure: TrialFailure) => {
    failures.push(failure);
    progress.onFailure?.(failure);
  };
  const cached = await openCache(plan, progress);
  const fresh: TrialTask[] = [];
  const records = new Map<string, Promise<RunRecord>>();
  let { seeds } = plan;
  /** The seeds of the last look at a sequential batch, and whether it decided the answer. */
  let lastLook: { readonly seeds: readonly number[]; readonly isFinal: boolean } | undefined;
  const hasNotFailed = (name: string) => !failures.some(({ variant }) => variant === name);
  const survivingPlan = () => ({ ...plan, seeds, variants: plan.variants.filter(hasNotFailed) });
  /** Workers end in any order; the comparison lists trials seed by seed. */
  const survivingReports = () =>
    reports
      .filter(({ variant }) => hasNotFailed(variant))
      .sort(
        (a, b) =>
          seeds.indexOf(a.seed) - seeds.indexOf(b.seed) ||
          plan.variants.indexOf(a.variant) - plan.variants.indexOf(b.variant),
      );
  const recordOf = ({ file }: TrialReport) => {
    const record = records.get(file) ?? readOwnRecord(join(staged.path, file));
    records.set(file, record);
    return record;
  };
  const resultsOn = async (seeds: readonly number[]) => {
    const trials = survivingReports().filter(({ seed }) => seeds.includes(seed));
    const comparison = { ...(await comparisonOf({ ...survivingPlan(), seeds }, trials)), failures };
    return { comparison, records: await Promise.all(trials.map(recordOf)) };
  };
  const nextRound = async () => {
    if (plan.nextRound === undefined || !plan.variants.some(hasNotFailed)) return undefined;
    const results = await resultsOn(seeds);
    const round = plan.nextRound(results.comparison, results.records);
    lastLook = { seeds, isFinal: round === undefined };
    return round;
  };
  /** The trials of each round that the cache does not have. */
  async function* rounds(): AsyncIterable<readonly TrialTask[]> {
    for (let round: Round | undefined = plan; round !== undefined; round = await nextRound()) {
      ({ seeds } = round);
      const open = plannedTrials(plan, round).filter(
        ({ variant, seed }) => !tasks.some((task) => task.variant === variant && task.seed === seed),
      );
      const added = (shard === undefined ? open : trialsOfShard(open, shard)).map((trial) =>
        taskOf(plan, trial, place),
      );
      tasks.push(...added);
      progress.onStart(tasks.length, plan.nextRound !== undefined);
      const earlier = fresh.length;
      for (const task of added) {
        const known = await cached?.restore(task);
        if (known === undefined) fresh.push(task);
        else onReport(known, true);
      }
      if (fresh.length - earlier < added.length)
        progress.onNote?.(
          `${tasks.length - fresh.length} of ${tasks.length} trials ran before: taken from ${plan.cache}`,
        );
      yield fresh.slice(earlier);
    }
  }
  try {
    await runTasks(rounds(), plan, interrupt, {
      onReport,
      onFailure,
      onProgress: (trial) => progress.onProgress?.(trial),
    });
    if (failures.length === plan.variants.length) throw new UserError(failures.map(describeFailure).join('\n'));
    if (failures.length > 0 && shard !== undefined)
      throw new UserError(
        `${failures.map(describeFailure).join('\n')}\n--shard: the other shards would still include this variant; fix the variant or choose others with --variants`,
      );
  } catch (error) {
    if (!interrupt.aborted || reports.length === 0) {
      staged.drop();
      throw error;
    }
  } finally {
    progress.onEnd?.();
  }
  const kept = survivingReports();
  const surviving = survivingPlan();
  const { name, warmup: warmupMs, duration: durationMs } = plan.loaded.scenario;
  // A shard may have no samples by chance, so shards are checked only when they are merged.
  const why = shard === undefined ? nothingMeasured(kept, { name, warmupMs, durationMs }) : undefined;
  if (why !== undefined) {
    staged.drop();
    throw new UserError(why);
  }
  await cached?.keep(fresh, kept);
  const planned = tasks.filter(({ variant }) => surviving.variants.includes(variant)).length;
  const complete = kept.length === planned && (plan.nextRound === undefined || lastLook?.isFinal === true);
  const comparison = {
    ...(await comparisonOf(surviving, kept)),
    ...(complete ? {} : { interrupted: { planned, seeds: [...(lastLook?.seeds ?? wholeSeeds(surviving, kept))] } }),
    failures,
    ...(shard === undefined ? {} : { shard }),
  };
  return { folder: await staged.publish(comparison), comparison, complete };
}

/**
 * The seeds on which the variants can be compared so far. Seeds differ in difficulty, so only finished seeds count;
 * until one has finished, the first seed does.
 */
function comparableSeeds(
  seeds: readonly number[],
  planned: readonly TrialTask[],
  ended: readonly TrialReport[],
): readonly number[] {
  const count = (trials: readonly { readonly seed: number }[], seed: number) =>
    trials.filter((trial) => trial.seed === seed).length;
  const whole = seeds.filter((seed) => count(ended, seed) === count(planned, seed));
  return whole.length > 0 ? whole : seeds.slice(0, 1);
}

/** The seeds that every variant has finished; if there are none, the first seed that has a trial. */
function wholeSeeds({ seeds, variants }: BatchPlan, trials: readonly TrialReport[]): readonly number[] {
  const whole = seeds.filter((seed) => trials.filter((trial) => trial.seed === seed).length === variants.length);
  return whole.length > 0 ? whole : trials.slice(0, 1).map(({ seed }) => seed);
}

async function comparisonOf(plan: BatchPlan, trials: readonly TrialReport[]): Promise<Omit<Comparison, 'failures'>> {
  return {
    version: RECORD_VERSION,
    scenario: plan.loaded.scenario.name,
    digest: combinedDigest(plan),
    command: reproductionCommand(
      'compare',
      plan.reference,
      plan.loaded.overrides,
      plan.variants,
      plan.nextRound ? 'auto' : plan.seeds,
      plan.variants.map((name) => resolveVariant(plan.loaded, name).scout?.name).find(Boolean),
    ),
    variants: [...plan.variants],
    baseline: baselineOf(plan),
    own: plan.variants.filter((name) => hasCustomAlgorithms(resolveVariant(plan.loaded, name).scenario)),
    seeds: [...plan.seeds],
    ...(plan.nextRound === undefined ? {} : { sequential: true }),
    trials: trials.map(({ variant, seed, file, fingerprint }) => ({ variant, seed, file, fingerprint })),
    warnings: [...(plan.warnings ?? [])],
    ...(plan.resemblance === undefined ? {} : { resemblance: plan.resemblance }),
    ...(plan.backends === undefined ? {} : { backends: plan.backends }),
    ...(plan.replay === undefined ? {} : { replay: plan.replay }),
    ...(plan.loaded.sweep === undefined ? {} : { sweep: plan.loaded.sweep.axis }),
    environment: await environment(plan.root),
  };
}

async function openCache({ cache, ...plan }: BatchPlan, progress: BatchProgress): Promise<CachedTrials | undefined> {
  return cache === undefined ? undefined : CachedTrials.open({ ...plan, cache }, (text) => progress.onNote?.(text));
}

function baselineOf({ loaded, variants }: BatchPlan): string {
  const { baseline } = loaded.scenario;
  const chosen = baseline !== undefined && variants.includes(baseline) ? baseline : variants[0];
  if (chosen === undefined) throw new UserError('--variants: found none; accepted: at least one');
  return chosen;
}

function combinedDigest({ loaded, variants }: BatchPlan): string {
  const hash = createHash('sha256');
  for (const name of variants) hash.update(resolveVariant(loaded, name).digest);
  return hash.digest('hex').slice(0, 16);
}

/**
 * The versions that produced a comparison. It has no timestamps, so that a comparison has the same bytes whenever it
 * runs. The revision is null outside a git checkout, and ends in `+` if there are uncommitted changes.
 */
async function environment(root: string): Promise<Comparison['environment']> {
  return {
    evenkeel: version(),
    node: process.versions.node,
    revision: await revision(root),
  };
}

async function revision(root: string): Promise<string | null> {
  const git = async (...args: string[]) => (await promisify(execFile)('git', ['-C', root, ...args])).stdout.trim();
  try {
    const [commit, changes] = await Promise.all([git('rev-parse', '--short=12', 'HEAD'), git('status', '--porcelain')]);
    return changes === '' ? commit : `${commit}+`;
  } catch {
    return null;
  }
}
