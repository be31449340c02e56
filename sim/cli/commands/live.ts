import { join, resolve } from 'node:path';
import { styleText } from 'node:util';
import Table from 'cli-table3';
import { Command, Option } from 'commander';
import { type LiveSummary, liveSummary } from '../../../reports/compare/answer.ts';
import { bullet, wrapText } from '../../../reports/export/terminal.ts';
import { UserError, withErrorPrefix } from '../../base/errors.ts';
import { quoteForShell } from '../../base/shell.ts';
import { displayPath } from '../../experiment/scenario/file/find.ts';
import { readMachineFile } from '../../experiment/scenario/file/machine-file.ts';
import { overrides } from '../../experiment/scenario/file/override.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { commandLine } from '../../installation.ts';
import { calibrationFor } from '../../live/fidelity/calibrate.ts';
import { checkPlayable, type LiveSetup } from '../../live/fidelity/live-trial.ts';
import { compareLive } from '../../live/fidelity/rounds.ts';
import { planComparison } from '../../studies/compare/plan.ts';
import { runComparisonTrials, writeReports } from '../../studies/compare/run.ts';
import { setExitCode } from '../failure.ts';
import { MAX_SEEDS, type RunOptions, wholeNumberParser, withRunOptions } from '../options.ts';
import { openReport } from '../output/open-report.ts';
import { createBatchProgress } from '../output/progress.ts';
import { requireWritableFile } from '../output/result-files.ts';
import { runTrials } from '../run-comparison.ts';
import { MACHINE_FILE, type SetupOptions, withCalibrationOptions, withSetup, writeCalibration } from './calibrate.ts';

interface LiveOptions extends RunOptions, SetupOptions {
  readonly rounds?: number;
}

const ROUNDS = 3;

/** `evenkeel live <scenario>`: the same trials in the simulator and on real processes, side by side. */
export function liveCommand(): Command {
  const command = new Command('live')
    .description('play a scenario on real processes in real time, and compare winners and figures with the simulation')
    .argument('<scenario>', 'a name that `list` shows, or the path of a file')
    .addOption(
      new Option('--rounds <n>', `how often each variant is played, each time with the next seed (default: ${ROUNDS})`)
        .argParser(wholeNumberParser(1, MAX_SEEDS))
        .conflicts('seeds'),
    );
  withRunOptions(withCalibrationOptions(command), 'reports/out/live');
  command.options.find(({ long }) => long === '--watch')?.hideHelp();
  return command.action((reference: string, options: LiveOptions) =>
    withSetup(options, (setup) => runLive(reference, options, setup, command.parent?.args.slice(1) ?? [])),
  );
}

async function runLive(
  reference: string,
  requested: LiveOptions,
  setup: LiveSetup,
  words: readonly string[],
): Promise<void> {
  const { root, folder, interrupt } = setup;
  const options = await prepareLiveOptions(reference, requested, setup);
  const planned = await planComparison(root, reference, options, ROUNDS);
  // Simulate into the temporary folder, so that an earlier result stays until the new result is complete.
  const { records, complete } = await runTrials(root, planned, { ...options, out: join(folder, 'simulated') });
  if (!complete || records.length === 0) return;
  const machine = readMachineFile(root, options.machine);
  const rounds = await compareLive({ ...planned, machine, records }, setup);
  const result = { ...rounds, command: [commandLine('live'), ...words.map(quoteForShell)].join(' ') };
  const summary = liveSummary(result);
  setExitCode({ isInterrupted: interrupt.aborted });
  if (!options.json) printSummary(summary);

  const cached = await runComparisonTrials(
    root,
    planned,
    options,
    createBatchProgress('', true),
    new AbortController().signal,
  );
  const comparison = { ...cached.comparison, live: result };
  const report = displayPath(root, await writeReports(root, { ...cached, comparison }, options));
  if (options.json) process.stdout.write(`${JSON.stringify({ ...summary, live: result, report }, null, 2)}\n`);
  else process.stdout.write(`machine ${options.machine}\nreport  ${report}\n`);
  if (options.open) await openReport(resolve(root, report));
}

/**
 * Validates the scenario before minutes are spent, calibrates unless a machine file is given, and returns the options
 * for the simulation.
 */
async function prepareLiveOptions(reference: string, requested: LiveOptions, setup: LiveSetup) {
  if (requested.watch) throw new UserError('--watch: found with live; accepted with run and compare');
  if (requested.seeds === 'auto') throw new UserError("--seeds: found 'auto' with live; accepted: a number or a list");
  // Real processes store only the traffic's objects, and their rebalancer gets no time before the traffic.
  const set = [...requested.set, ...overrides('study', { 'cluster.stored': 'none', 'cluster.start': 'placed' })];
  const { loaded, variants } = await planComparison(setup.root, reference, { ...requested, set }, ROUNDS);
  for (const name of variants)
    await withErrorPrefix(`${loaded.file}, variant ${name}`, () => checkPlayable(resolveVariant(loaded, name), setup));
  const calibrated = join(requested.out, MACHINE_FILE);
  await requireWritableFile(resolve(calibrated), `--out: '${requested.out}'`);
  if (requested.machine === undefined)
    await writeCalibration(setup, calibrated, calibrationFor(loaded.scenario.cluster));
  const [firstSeed = 1] = requested.seeds ?? [];
  return {
    ...requested,
    ...(requested.rounds === undefined
      ? {}
      : { seeds: Array.from({ length: requested.rounds }, (_, i) => firstSeed + i) }),
    machine: requested.machine ?? calibrated,
    // Real processes are always filled by puts.
    set: [...set, ...overrides('study', { fill: 'clients', 'cluster.hosts.single': true })],
    cache: requested.cache || join(setup.folder, 'cache'),
  };
}

function printSummary({ answer, lines: details, tables, notes }: LiveSummary): void {
  const lines = [styleText('bold', wrapText(`${answer}.`)), ...details.map((line) => bullet(`${line}.`))];
  for (const { variant, rows } of tables) {
    const table = new Table({
      head: [variant, 'Simulated', 'Live', 'Error', 'Target'],
      style: { head: [], border: [], compact: true },
      colWidths: [28],
      wordWrap: true,
    });
    for (const { label, simulated, live, error, interval, isWithin, verdict } of rows)
      table.push([
        label,
        simulated,
        live,
        `${error} ${interval}`.trim(),
        styleText(isWithin ? 'green' : 'red', verdict),
      ]);
    lines.push(table.toString());
  }
  process.stdout.write(`${[...lines, ...notes.map((note) => bullet(`${note}.`))].join('\n')}\n`);
}
