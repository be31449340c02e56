import { setMaxListeners } from 'node:events';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { UserError } from '../../base/errors.ts';
import { ScratchFolder } from '../../base/files.ts';
import { readUncheckedRecord } from '../../record/read.ts';
import type { RunRecord } from '../../record/schema.ts';
import type { Ablation } from '../ablation.ts';
import { CALL_CPU_LIMIT_MS } from '../custom/hang-watch.ts';
import type { EarlyStopRule, ProbeRecord } from '../observation/probe.ts';
import { type BatchPlan, type BatchScenario, nextBatchId, plannedTrials, taskOf } from './batch-plan.ts';
import { CachedTrials } from './cached-trials.ts';
import { describePluginFailure, runRound, type TrialListener } from './run-tasks.ts';
import type { FinishedTrialSummary } from './trial-report.ts';
import { acquireThreads, keepThreadsForReuse, type TrialThreads } from './trial-threads.ts';
import type { TrialPluginFailure, TrialTask } from './worker.ts';

/**
 * Runs the trials of a scenario and returns their records. Calls may overlap.
 * @throws UserError if custom code fails
 */
export type RunTrials = (subject: BatchScenario, how?: Pick<TrialTask, 'runTwice'>) => Promise<readonly RunRecord[]>;

/**
 * Like {@link RunTrials}, but measures only the clients' figures, and ends each trial early when a stop rule is met.
 */
export type RunProbes = (
  subject: BatchScenario,
  stops: readonly EarlyStopRule[],
  ablation?: Ablation,
) => Promise<readonly ProbeRecord[]>;

/**
 * Runs `search` with functions that run trials on demand, so that it can choose each from earlier results. The trials
 * use threads and cache as a batch does, but leave no files behind.
 */
export async function withTrialRunner<Result>(
  { jobs = availableParallelism(), cache }: Pick<BatchPlan, 'jobs' | 'cache'>,
  interrupt: AbortSignal,
  search: (run: RunTrials, probe: RunProbes) => Promise<Result>,
): Promise<Result> {
  const scratch = new ScratchFolder('trials');
  let threads: Promise<TrialThreads> | undefined;
  // Counts the rounds that are still running, or that have left their threads unfit for another batch.
  let unclean = 0;
  const end = new AbortController();
  const stop = AbortSignal.any([interrupt, end.signal]);
  setMaxListeners(0, stop);
  const play = async <Played>(subject: BatchScenario, change: (task: TrialTask) => TrialTask): Promise<Played[]> => {
    stop.throwIfAborted();
    const batchId = nextBatchId();
    const place = { batchId, folder: join(scratch.path, String(batchId)) };
    const tasks = plannedTrials(subject).map((trial) => change(taskOf(subject, trial, place)));
    const cached = cache === undefined ? undefined : await CachedTrials.open({ ...subject, cache }, () => {});
    const restored = await Promise.all(tasks.map((task) => cached?.restore(task)));
    const fresh = tasks.filter((_, i) => restored[i] === undefined);
    const failures: TrialPluginFailure[] = [];
    const reports: FinishedTrialSummary[] = [];
    const listener: TrialListener = {
      onReport: (report) => reports.push(report),
      onFailure: (failure) => failures.push(failure),
    };
    if (fresh.length > 0) {
      stop.throwIfAborted();
      threads ??= acquireThreads(jobs);
      unclean += 1;
      if (await runRound(fresh, await threads, { jobs, callLimitMs: CALL_CPU_LIMIT_MS }, stop, listener)) unclean -= 1;
    }
    if (failures[0] !== undefined) throw new UserError(describePluginFailure(failures[0]));
    await cached?.keep(fresh, reports);
    return Promise.all(tasks.map(({ file }) => readUncheckedRecord<Played>(join(place.folder, file))));
  };
  const run: RunTrials = (subject, how = { runTwice: false }) => play(subject, (task) => ({ ...task, ...how }));
  // The command is part of the cache key, so a cached probe is never taken for a full trial.
  const probe: RunProbes = (subject, stops, ablation) => {
    const command = `probe ${JSON.stringify([stops, ablation])}`;
    return play(subject, (task) => ({ ...task, stops, ablation, runTwice: false, command }));
  };
  try {
    return await search(run, probe);
  } finally {
    end.abort();
    if (threads !== undefined) await (unclean === 0 ? keepThreadsForReuse(await threads) : (await threads).destroy());
    scratch.remove();
  }
}
