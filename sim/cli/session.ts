import { join, resolve } from 'node:path';
import pc from 'picocolors';
import { LOOKS } from '../../reports/compare/certainty.ts';
import { describeReplay } from '../../reports/compare/load.ts';
import { nextRound } from '../../reports/compare/race.ts';
import { scorecard } from '../../reports/compare/scorecard.ts';
import { hasCustomAlgorithms } from '../experiment/custom/load-parts.ts';
import { lint } from '../experiment/lint/lint.ts';
import { type LoadedScenario, resolveVariant } from '../experiment/load.ts';
import { DEFAULT_SEEDS } from '../experiment/scenario.ts';
import { listNames } from '../experiment/scenario-file/algorithm-list.ts';
import { firstSeeds, type Round, type SweepPlan } from '../experiment/sweep/sweep-plan.ts';
import { type SweepProgress, type SweepResult, sweep } from '../experiment/sweep.ts';
import { checkTrial } from '../experiment/trial.ts';
import { UserError, withErrorPrefix } from '../experiment/user-error.ts';
import type { Warning } from '../experiment/warning.ts';
import { didYouMean } from '../names.ts';
import { readComparison } from '../record/comparison-file.ts';
import type { Comparison, RunRecord } from '../record/schema.ts';
import { resemblanceOf } from '../studies/compare/resemblance.ts';
import { BAD_INPUT, exitCodeOfRuns, worseOf } from './failure.ts';
import { interruptedCode, interruptible } from './interrupt.ts';
import { fileSettings, type RunOptions } from './options.ts';
import { progressLines, progressOf } from './output/progress.ts';
import { loadWithTraffic } from './traffic.ts';

export interface SessionTrials extends SweepResult {
  readonly records: readonly RunRecord[];
}

export interface SessionResult extends SessionTrials {
  readonly report: string;
}

/** A scenario that was loaded and checked, with the variants and seeds to run. */
export interface PlannedSession extends Pick<SweepPlan, 'nextRound'> {
  readonly reference: string;
  readonly loaded: LoadedScenario;
  readonly variants: readonly string[];
  readonly seeds: readonly number[];
  readonly warnings: readonly Warning[];
  /** The variant that the traced cluster is assumed to run. */
  readonly current: string;
  readonly replay?: Comparison['replay'];
}

/**
 * Loads and checks everything that a session needs, down to the traffic's files, before anything runs or is written.
 *
 * @throws UserError, TrafficError or AlgorithmError on the first mistake.
 */
export async function planSession(
  root: string,
  reference: string,
  options: RunOptions,
  defaultSeeds?: number,
): Promise<PlannedSession> {
  const loaded = await loadSession(root, reference, options);
  const known = Object.keys(loaded.scenario.variants);
  const variants = options.variants ?? known;
  const { current } = options;
  const named = variants.map((name) => ['variants', name] as const);
  for (const [option, name] of current === undefined ? named : [...named, ['current', current] as const]) {
    if (!known.includes(name))
      throw new UserError(
        `--${option}: found '${name}'; accepted in ${loaded.scenario.name}: ${known.join(', ')}${didYouMean(name, known)}`,
      );
  }
  for (const name of variants) {
    const variant = resolveVariant(loaded, name);
    // Custom algorithms run only on workers, which can be terminated if they hang.
    if (!hasCustomAlgorithms(variant.scenario))
      await withErrorPrefix(`${loaded.file}, variant ${name}`, () => checkTrial(root, variant));
  }
  const wanted = options.seeds ?? defaultSeeds ?? loaded.scenario.seeds;
  const isSequential = wanted === 'auto' && variants.length > 1 && options.shard === undefined && !options.isFixed;
  const fixed = wanted === 'auto' ? DEFAULT_SEEDS : wanted;
  const seeds = typeof fixed === 'number' ? firstSeeds(isSequential ? LOOKS[0].seeds : fixed) : fixed;
  return {
    reference,
    loaded,
    variants,
    seeds,
    ...(isSequential ? { nextRound: planNextRound } : {}),
    ...(await lint(root, loaded, variants, options.seeds && seeds.length)),
    current: current ?? inUse(loaded, variants),
  };
}

/** The scenario with all that the command line changes in it. */
export function loadSession(root: string, reference: string, options: RunOptions): Promise<LoadedScenario> {
  const lists = listNames.flatMap((list) => (options[list] === undefined ? [] : [`${list}=${options[list]}`]));
  // `--set` comes last, since it may refer to variants that a list creates.
  const sets = [...lists, ...fileSettings(options), ...options.set];
  return loadWithTraffic(root, reference, sets, options);
}

function planNextRound(comparison: Comparison, records: readonly RunRecord[]): Round | undefined {
  const round = nextRound(scorecard(comparison, records));
  return round && { variants: round.variants, seeds: firstSeeds(round.seeds) };
}

/** Runs what was planned, writes the report and says where it is. After Ctrl-C or SIGTERM the finished trials are kept. */
export async function runSession(root: string, session: PlannedSession, options: RunOptions): Promise<SessionResult> {
  const trials = await runTrials(root, session, options);
  return { ...trials, report: await writeReports(root, trials, options) };
}

/** Writes the report of a sweep, and the index over all reports beside it. Gives the report's path. */
export async function writeReports(
  root: string,
  { folder, comparison, records }: SessionTrials,
  { out }: Pick<RunOptions, 'out'>,
): Promise<string> {
  // The chart libraries take half a second to load, which must not delay the first line of a run.
  const { writeReport } = await import('../../reports/page/report.ts');
  const { writeIndex } = await import('../../reports/page/index-page.ts');
  const report = join(folder, 'report.html');
  await writeReport({ comparison, records }, report);
  await writeIndex(resolve(root, out));
  return report;
}

/** The part of {@link runSession} that leaves records and no page. */
export async function runTrials(
  root: string,
  session: PlannedSession,
  options: Pick<RunOptions, 'out' | 'jobs' | 'cache' | 'shard' | 'quiet' | 'json'>,
): Promise<SessionTrials> {
  const isSilent = options.quiet === true || options.json === true;
  const say = progressLines(session.loaded.scenario.name, options);
  if (session.loaded.clusterReading !== undefined) say(session.loaded.clusterReading);
  if (session.replay !== undefined) say(describeReplay(session.replay));
  // With `--json`, warnings are part of the result.
  for (const { path, message } of options.json === true ? [] : session.warnings)
    process.stderr.write(`${pc.yellow('warning')} ${session.loaded.file}: ${path}: ${message}\n`);
  for (const text of session.loaded.scenario.outages?.played ?? []) say(text);
  return interruptible(async (interrupt) => {
    const progress = progressOf(session.loaded.scenario.name, isSilent);
    const result = await sweepSession(root, session, options, progress, interrupt);
    const { trials, interrupted } = result.comparison;
    if (interrupted !== undefined) {
      process.exitCode = interruptedCode();
      const share = `${trials.length} of ${interrupted.planned}`;
      process.stderr.write(`${pc.yellow('interrupted')}: ${share} trials are finished and kept\n`);
    }
    for (const { variant, seed, failure } of result.comparison.failures) {
      process.exitCode = BAD_INPUT;
      process.stderr.write(`${pc.red('failed')}: variant ${variant}, seed ${seed}: ${failure}; it is left out\n`);
    }
    const code = exitCodeOfRuns(result.records);
    // The worst of several runs decides; an interrupt does not hide a violation. A shard judges nothing: merging does.
    if (code !== 0 && options.shard === undefined) process.exitCode = worseOf(code, process.exitCode);
    return result;
  });
}

/** The trials of a session with their records. Prints nothing, and leaves the process's exit code alone. */
export async function sweepSession(
  root: string,
  session: PlannedSession,
  { shard, out, ...options }: Pick<RunOptions, 'out' | 'jobs' | 'cache' | 'shard'>,
  progress: SweepProgress,
  interrupt: AbortSignal,
): Promise<SessionTrials> {
  const limits = trialLimits(root, options);
  const resemblance = await resemblanceOf(
    { root, ...session, ...limits, variant: session.current },
    (text) => progress.onNote?.(text),
    interrupt,
  );
  const outDir = resolve(root, out);
  const plan = { root, ...session, ...limits, resemblance, outDir, ...(shard === undefined ? {} : { shard }) };
  let known: readonly RunRecord[] = [];
  const nextRound: SweepPlan['nextRound'] = (comparison, records) => {
    known = records;
    return session.nextRound?.(comparison, records);
  };
  const result = await sweep(session.nextRound ? { ...plan, nextRound } : plan, progress, interrupt);
  return { ...result, records: (await readComparison(result.folder, known)).records };
}

/** The baseline, unless that is a custom algorithm under test. */
function inUse(loaded: LoadedScenario, variants: readonly string[]): string {
  const { baseline } = loaded.scenario;
  const [first = ''] = variants;
  const likely = baseline !== undefined && variants.includes(baseline) ? [baseline, ...variants] : variants;
  return likely.find((name) => !hasCustomAlgorithms(resolveVariant(loaded, name).scenario)) ?? first;
}

export function trialLimits(root: string, { jobs, cache }: Pick<RunOptions, 'jobs' | 'cache'>) {
  return { ...(jobs === undefined ? {} : { jobs }), ...(cache === false ? {} : { cache: resolve(root, cache) }) };
}
