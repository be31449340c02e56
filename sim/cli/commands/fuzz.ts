import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { styleText } from 'node:util';
import { Command, InvalidArgumentError, Option } from 'commander';
import { ruledTable, wrapText } from '../../../reports/export/terminal.ts';
import { drawAudit } from '../../audit/properties/draw.ts';
import { UserError } from '../../base/errors.ts';
import { didYouMean } from '../../base/names.ts';
import { displayPath, FUZZ_FINDINGS_DIR } from '../../experiment/scenario/file/find.ts';
import { readFailedTrials } from '../../fuzz/failed-trials.ts';
import { FOCI, isFocus } from '../../fuzz/focus.ts';
import type { TrialKey } from '../../fuzz/fuzz-trial.ts';
import { replayCommand } from '../../fuzz/scenario-file.ts';
import { type Counts, type SearchResult, type ShrunkFailure, search } from '../../fuzz/search.ts';
import { commandLine } from '../../installation.ts';
import type { FocusName } from '../../mutants/mutant.ts';
import { setExitCode } from '../failure.ts';
import { interruptible } from '../interrupt.ts';
import { jobsOption, parseDurationArgument, parseTrialCount, parseWholeNumber } from '../options.ts';
import { fuzzProgress } from '../output/progress.ts';

/** The value of `--focus` that checks the reported figures instead of the store. */
const FIGURES = 'figures';
const AUDIT = { worker: 'sim/audit/worker.ts', draw: drawAudit };

interface FuzzOptions {
  readonly trials: number;
  readonly seed: number;
  readonly jobs?: number;
  readonly focus?: readonly FocusName[] | typeof FIGURES;
  readonly failedBefore?: true;
  readonly timeLimit?: number;
  readonly trialLimit: number;
  readonly shrinkRuns: number;
  readonly out: string;
  readonly keepGoing?: true;
  readonly quiet?: true;
}

export function fuzzCommand(): Command {
  return new Command('fuzz')
    .description('search for faults under which the store fails a check; failures are shrunk and written as scenarios')
    .option('--trials <n>', 'trials to run', parseTrialCount, 200)
    .option('--seed <n>', 'seed of the first trial; later trials count up from it', parseWholeNumber, 1)
    .option(
      '--focus <names>',
      `run --trials trials of each of these kinds, or of all: ${Object.keys(FOCI).join(', ')}; ` +
        `${FIGURES}, alone, checks the properties of figures and answers`,
      parseFoci,
    )
    .option('--failed-before', 'also run the trials that failed in the past')
    .addOption(jobsOption())
    .option('--time-limit <time>', 'begin no trial after this time, such as 90s or 10m', parseDurationArgument)
    .addOption(
      new Option('--trial-limit <time>', 'a trial that takes more processor time counts as hung')
        .argParser(parseDurationArgument)
        .default(60_000, '60s'),
    )
    .option('--shrink-runs <n>', 'maximum trials for shrinking one failure; 0: no shrinking', parseWholeNumber, 200)
    .option('--out <dir>', 'folder for the scenarios of failures', FUZZ_FINDINGS_DIR)
    .option('--keep-going', 'go on after the first failure')
    .option('--quiet', 'print nothing but the result and errors')
    .action((options: FuzzOptions) =>
      interruptible(async (interrupt) => {
        const root = process.cwd();
        const startedMs = Date.now();
        const trials = planTrials(options);
        const isAudit = options.focus === FIGURES;
        const result = await search(
          {
            root,
            subject: isAudit ? AUDIT : undefined,
            trials,
            jobs: Math.min(options.jobs ?? availableParallelism(), trials.length),
            timeLimitMs: options.timeLimit ?? Number.POSITIVE_INFINITY,
            trialLimitMs: options.trialLimit,
            outDir: resolve(root, options.out),
            keepGoing: options.keepGoing === true,
            shrinkRuns: options.shrinkRuns,
          },
          fuzzProgress(options.quiet === true),
          interrupt,
        );
        printTallies(result, (Date.now() - startedMs) / 1_000, isAudit);
        for (const finding of result.findings) printFinding(root, finding, isAudit);
        setExitCode({
          violated: result.findings.flatMap(({ failures }) => failures),
          isInterrupted: interrupt.aborted,
        });
      }),
    );
}

function planTrials({ trials, seed, focus, failedBefore }: FuzzOptions): readonly TrialKey[] {
  if (focus === FIGURES && failedBefore)
    throw new UserError(`--failed-before cannot be used with --focus ${FIGURES}; leave one of them out`);
  const drawn = (typeof focus === 'object' ? focus : [undefined]).flatMap((each) =>
    Array.from({ length: trials }, (_, i) => ({ seed: seed + i, focus: each })),
  );
  return failedBefore ? [...readFailedTrials(), ...drawn] : drawn;
}

function printTallies({ tallies, complete }: SearchResult, seconds: number, isAudit: boolean): void {
  const rows = [
    ['trials', `${tallies.trials}${complete ? '' : ' (ended early)'}, ${tallies.failed} failed`],
    ['requests', String(tallies.requests)],
    [isAudit ? 'faults' : 'faults with effect', formatCounts(tallies.faults)],
    [isAudit ? 'properties checked' : 'checks judged', formatCounts(tallies.judged)],
    [
      isAudit ? 'properties violated' : 'checks violated',
      tallies.violated.size === 0 ? 'none' : formatCounts(tallies.violated),
    ],
    ['seconds', seconds.toFixed(1)],
  ];
  process.stdout.write(`${ruledTable([], rows)}\n`);
}

function formatCounts(counts: Counts): string {
  const entries = Array.from(counts, ([name, count]) => `${name} ${count}`);
  return wrapText(entries.join(', '), 90);
}

function printFinding(
  root: string,
  { key, alike, failures, trial, runs, minimal, file }: ShrunkFailure,
  isAudit: boolean,
): void {
  const again = ({ seed, focus, stored }: TrialKey) =>
    stored ? replayCommand(root, stored.file, stored.trial) : searchCommand(seed, isAudit ? FIGURES : focus);
  for (const { check, detail } of failures)
    process.stdout.write(`${styleText('red', 'violated')} ${check}: ${detail}\n`);
  const { faults = [] } = trial.input;
  const how = minimal ? 'nothing more can be left out' : 'no more runs were allowed';
  const lines = [
    `trial ${key.seed}, replay: ${again(key)}`,
    `shrunk in ${runs} runs (${how}) to ${faults.length} faults: ${displayPath(root, file)}`,
    `replay: ${replayCommand(root, file, trial)}`,
    ...alike.map((other) => `failed by the same check: ${again(other)}`),
  ];
  for (const line of lines) process.stdout.write(`  ${line}\n`);
}

function searchCommand(seed: number, focus: string | undefined): string {
  return `${commandLine('fuzz', 'fuzz')} --seed ${seed} --trials 1${focus === undefined ? '' : ` --focus ${focus}`}`;
}

function parseFoci(text: string): FuzzOptions['focus'] {
  if (text.trim() === FIGURES) return FIGURES;
  return (text === 'all' ? Object.keys(FOCI) : text.split(',')).map((name) => parseFocus(name.trim()));
}

function parseFocus(text: string): FocusName {
  const names = Object.keys(FOCI);
  if (isFocus(text)) return text;
  const hint = text === FIGURES ? '' : didYouMean(text, [...names, FIGURES]);
  throw new InvalidArgumentError(`found '${text}'; accepted: ${names.join(', ')}, or ${FIGURES} alone${hint}`);
}
