import { setMaxListeners } from 'node:events';
import { UserError } from '../base/errors.ts';
import { byName } from '../base/names.ts';
import { WorkerPool } from '../experiment/runner/worker-pool.ts';
import { formatTimeLimit, timeLimit } from '../experiment/watchdog/time-budget.ts';
import { watchThread } from '../experiment/watchdog/watchdog.ts';
import { drawTrial, type FuzzTrial, type TrialKey } from './fuzz-trial.ts';
import { type TrialFailure, type TrialVerdict, verdictWithoutRecord } from './judge.ts';
import { hasSameFailure, shrinkTrial } from './reductions.ts';
import { writeScenario } from './scenario-file.ts';
import type { FuzzTask, Unrunnable } from './worker.ts';

/** The subject of a search: how it draws trials, and the worker module that judges them. */
export interface SearchSubject {
  readonly worker: string;
  draw(seed: number, focus: TrialKey['focus']): FuzzTrial;
}

const STORE: SearchSubject = { worker: 'sim/fuzz/worker.ts', draw: drawTrial };

export interface SearchPlan {
  /** What the search tests; by default the store. */
  readonly subject?: SearchSubject | undefined;
  readonly root: string;
  readonly trials: readonly TrialKey[];
  /** Maximum number of worker threads. */
  readonly jobs: number;
  /** No new trial starts once this much wall-clock time has passed. */
  readonly timeLimitMs: number;
  /** A trial that takes more processor time than this counts as hung. */
  readonly trialLimitMs: number;
  /** Where the scenarios of failures are written. */
  readonly outDir: string;
  /** Whether the search continues after its first failure. */
  readonly keepGoing: boolean;
  /** The number of runs that shrinking may spend on each failure; 0 turns shrinking off. */
  readonly shrinkRuns: number;
}

/** A failing trial, as small as it could be made. */
export interface ShrunkFailure {
  readonly key: TrialKey;
  /** Other trials that failed by the same check. */
  readonly alike: readonly TrialKey[];
  readonly failures: readonly TrialFailure[];
  readonly trial: FuzzTrial;
  readonly runs: number;
  readonly minimal: boolean;
  readonly file: string;
}

export interface SearchProgress {
  onStart(trials: number): void;
  onTrial(seed: number, verdict: TrialVerdict, done: number): void;
  onShrink(seed: number, failure: TrialFailure): void;
  onEnd(): void;
}

export interface SearchResult {
  readonly tallies: Tallies;
  readonly findings: readonly ShrunkFailure[];
  /** Whether all trials ran. A time limit, an interrupt or a first failure may end the search early. */
  readonly complete: boolean;
}

/**
 * Runs random trials until one fails or all are done, then shrinks each failure and saves it as a scenario. The
 * findings do not depend on the number of workers, but the set of trials that ran before the search stopped may.
 */
export async function search(
  plan: SearchPlan,
  progress: SearchProgress,
  interrupt: AbortSignal,
): Promise<SearchResult> {
  // Each open trial listens for the interrupt.
  setMaxListeners(plan.trials.length + plan.jobs + 1, interrupt);
  const pool = await WorkerPool.of<FuzzTask, TrialVerdict | Unrunnable>((plan.subject ?? STORE).worker, plan.jobs);
  const run: RunTrial = (trial) => runWithinLimit(pool, plan, trial, interrupt);
  try {
    const { tallies, failed, complete } = await runTrials(plan, run, progress, interrupt);
    const findings: ShrunkFailure[] = [];
    // Only the first failure of each kind is shrunk.
    for (const [first, ...others] of groupByFailure(failed)) {
      if (interrupt.aborted) break;
      const failure = first?.failures[0];
      if (first === undefined || failure === undefined) continue;
      progress.onShrink(first.key.seed, failure);
      const alike = others.map(({ key }) => key);
      findings.push({ key: first.key, alike, ...(await shrinkAndSave(plan, run, first, failure)) });
    }
    progress.onEnd();
    return { tallies, findings, complete };
  } finally {
    await pool.destroy();
  }
}

/** Runs a trial on a worker thread. A trial that exceeds its time limit fails as `hang`. */
async function runWithinLimit(
  pool: WorkerPool<FuzzTask, TrialVerdict | Unrunnable>,
  plan: SearchPlan,
  trial: FuzzTrial,
  interrupt: AbortSignal,
): Promise<TrialVerdict | Unrunnable> {
  const hang = new AbortController();
  const unwatch = watchThread({ limit: timeLimit(plan.trialLimitMs), onHang: (overrun) => hang.abort(overrun) });
  try {
    return await pool.run({ root: plan.root, trial }, { signal: AbortSignal.any([hang.signal, interrupt]) });
  } catch (error) {
    if (interrupt.aborted || !hang.signal.aborted) throw error;
    const detail = `the trial had not ended after ${formatTimeLimit(hang.signal.reason)}`;
    return verdictWithoutRecord([{ check: 'hang', kind: 'liveness', detail }]);
  } finally {
    unwatch();
  }
}

type RunTrial = (trial: FuzzTrial) => Promise<TrialVerdict | Unrunnable>;

interface FailedTrial {
  readonly key: TrialKey;
  readonly trial: FuzzTrial;
  readonly failures: readonly TrialFailure[];
}

async function runTrials(plan: SearchPlan, run: RunTrial, progress: SearchProgress, interrupt: AbortSignal) {
  const tallies = new Tallies();
  const failed: FailedTrial[] = [];
  const endMs = Date.now() + plan.timeLimitMs;
  let next = 0;
  const work = async (): Promise<void> => {
    while (Date.now() < endMs && !interrupt.aborted && (plan.keepGoing || failed.length === 0)) {
      const key = plan.trials[next];
      if (key === undefined) return;
      next += 1;
      const trial = key.stored?.trial ?? (plan.subject ?? STORE).draw(key.seed, key.focus);
      const verdict = await run(trial);
      if ('userError' in verdict) {
        if (key.stored !== undefined) throw new UserError(`${key.stored.file}: ${verdict.userError}`);
        throw new Error(`trial ${trial.seed} was drawn wrong: ${verdict.userError}`);
      }
      tallies.add(verdict);
      if (verdict.failures.length > 0) failed.push({ key, trial, failures: verdict.failures });
      progress.onTrial(trial.seed, verdict, tallies.trials);
    }
  };
  progress.onStart(plan.trials.length);
  try {
    await Promise.all(Array.from({ length: plan.jobs }, work));
  } catch (error) {
    if (!interrupt.aborted) throw error;
  }
  failed.sort((a, b) => plan.trials.indexOf(a.key) - plan.trials.indexOf(b.key));
  return { tallies, failed, complete: tallies.trials === plan.trials.length };
}

/** Groups the trials that failed in the same way. */
function groupByFailure(failed: readonly FailedTrial[]): FailedTrial[][] {
  const kinds: FailedTrial[][] = [];
  for (const trial of failed) {
    const kind = kinds.find(([first]) =>
      trial.failures.some((failure) => hasSameFailure(first?.failures ?? [], failure)),
    );
    if (kind === undefined) kinds.push([trial]);
    else kind.push(trial);
  }
  return kinds;
}

async function shrinkAndSave(
  plan: SearchPlan,
  run: RunTrial,
  { trial, failures }: FailedTrial,
  failure: TrialFailure,
): Promise<Omit<ShrunkFailure, 'key' | 'alike'>> {
  // Candidates run in parallel, so the last candidate to fail need not be the one that shrinking keeps.
  const found = new Map<string, readonly TrialFailure[]>();
  const judge = async (candidate: FuzzTrial): Promise<TrialVerdict | undefined> => {
    const verdict = await run(candidate);
    if ('userError' in verdict) return undefined;
    found.set(JSON.stringify(candidate.input), verdict.failures);
    return verdict;
  };
  const { value, runs, minimal } = await shrinkTrial(trial, failure, judge, {
    budget: plan.shrinkRuns,
    jobs: plan.jobs,
  });
  const latest = found.get(JSON.stringify(value.input)) ?? failures;
  const input = latest.find(({ check }) => check === failure.check)?.input ?? value.input;
  const file = await writeScenario(plan.root, plan.outDir, { ...value, input }, latest);
  return { failures: latest, trial: value, runs, minimal, file };
}

export type Counts = ReadonlyMap<string, number>;

/** Totals over the trials of a search. */
export class Tallies {
  trials = 0;
  failed = 0;
  requests = 0;
  readonly #faults = new Map<string, number>();
  readonly #judged = new Map<string, number>();
  readonly #violated = new Map<string, number>();

  add({ requests, failures, faults, checks }: TrialVerdict): void {
    this.trials += 1;
    this.requests += requests;
    if (failures.length > 0) this.failed += 1;
    for (const [kind, count] of Object.entries(faults)) increment(this.#faults, kind, count);
    for (const [id, verdict] of Object.entries(checks)) increment(this.#judged, id, verdict === 'not-judged' ? 0 : 1);
    for (const { check } of failures) increment(this.#violated, check, 1);
  }

  /** Faults that took effect, by kind. */
  get faults(): Counts {
    return sortedByName(this.#faults);
  }

  /** Trials in which a check had something to judge, by id. */
  get judged(): Counts {
    return sortedByName(this.#judged);
  }

  /** The number of trials that violated each check, including the pseudo-checks `exception`, `start` and `hang`. */
  get violated(): Counts {
    return sortedByName(this.#violated);
  }
}

function increment(counts: Map<string, number>, name: string, by: number): void {
  counts.set(name, (counts.get(name) ?? 0) + by);
}

function sortedByName(counts: Counts): Counts {
  return new Map([...counts].sort(([a], [b]) => byName(a, b)));
}
