import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { styleText } from 'node:util';
import Table from 'cli-table3';
import { Command, InvalidArgumentError, Option } from 'commander';
import { formatMs, uncapitalised } from '../../../reports/answer/format.ts';
import { describeCalibrationCpuSteal } from '../../../reports/compare/answer.ts';
import { writeAtomically } from '../../base/files.ts';
import { quoteForShell } from '../../base/shell.ts';
import { parseDuration } from '../../base/units.ts';
import type { MachineFile } from '../../experiment/scenario/file/machine-file.ts';
import { commandLine } from '../../installation.ts';
import { CALIBRATION, type CalibrationPlan, calibrate, machineText } from '../../live/fidelity/calibrate.ts';
import { type LiveSetup, WARM_UP_MS, withDataFolder } from '../../live/fidelity/live-trial.ts';
import { meanOf } from '../../simulator/queueing/sampler.ts';
import { interruptible } from '../interrupt.ts';
import { requireWritableFile } from '../output/result-files.ts';

export const MACHINE_FILE = 'this-machine.yaml';

/** Options of the commands that measure real processes. */
export interface SetupOptions {
  readonly data: string;
  readonly warmUp?: number;
  readonly quiet?: true;
  readonly json?: true;
}

/** `evenkeel calibrate`: measures this machine, and writes the file that `--machine` takes. */
export function calibrateCommand(): Command {
  return withCalibrationOptions(new Command('calibrate'))
    .description('measure this machine inside a running store, and write a file for --machine')
    .option('--out <file>', 'the machine file; an earlier one is replaced', MACHINE_FILE)
    .addOption(
      timeOption('--duration <time>', 'how long to measure', 2_000).default(
        CALIBRATION.durationMs,
        `${CALIBRATION.durationMs / 1_000}s`,
      ),
    )
    .option('--quiet', 'print nothing but the result, warnings and errors')
    .action(async (options: SetupOptions & { readonly out: string; readonly duration: number }) => {
      const plan = { ...CALIBRATION, durationMs: options.duration };
      const machine = await withSetup(options, (setup) => writeCalibration(setup, options.out, plan));
      const next = `${commandLine('compare', 'compare')} web-day --machine ${quoteForShell(options.out)}`;
      process.stdout.write(`${machine.measured?.on}\n${costTable(machine)}\nmachine ${options.out}\nuse it  ${next}\n`);
    });
}

export function withCalibrationOptions(command: Command): Command {
  return command
    .addOption(
      new Option('--data <dir>', 'a folder on the disk to measure; nothing stays there').default(
        tmpdir(),
        'the temporary folder',
      ),
    )
    .addOption(
      timeOption(
        '--warm-up <time>',
        `load before measuring, in which Node compiles the code (default: ${WARM_UP_MS / 1_000}s, more for many processes on few cores)`,
        0,
      ),
    );
}

export function withSetup<T>(options: SetupOptions, work: (setup: LiveSetup) => Promise<T>): Promise<T> {
  const onProgress = (text: string) => {
    if (!options.quiet && !options.json) process.stderr.write(`${text}\n`);
  };
  return interruptible((interrupt) =>
    withDataFolder(resolve(options.data), (folder) =>
      work({ root: process.cwd(), folder, warmUpMs: options.warmUp, interrupt, onProgress }),
    ),
  );
}

export async function writeCalibration(setup: LiveSetup, file: string, plan: CalibrationPlan): Promise<MachineFile> {
  await requireWritableFile(resolve(file), `--out: '${file}'`);
  const onProgress = (text: string) => setup.onProgress(`calibration: ${text}`);
  const calibration = await calibrate({ ...setup, onProgress }, plan);
  await writeAtomically(file, machineText(calibration));
  for (const warning of calibrationWarnings(calibration.machine))
    process.stderr.write(`${styleText('yellow', 'warning')} ${file}: ${warning}\n`);
  return calibration.machine;
}

export function calibrationWarnings({ measured }: MachineFile): string[] {
  const { disturbed = [], stolenCores } = measured ?? {};
  return [
    ...disturbed.map((reason) => `its times may be too long, because ${reason}`),
    ...(stolenCores === undefined ? [] : [uncapitalised(describeCalibrationCpuSteal(stolenCores))]),
  ];
}

function timeOption(flags: string, about: string, leastMs: number): Option {
  return new Option(flags, about).argParser((text) => {
    const ms = parseDuration(text);
    if (ms !== undefined && ms >= leastMs && ms <= 300_000) return ms;
    throw new InvalidArgumentError(`found '${text}'; accepted: a time from ${leastMs / 1_000}s to 5m, such as 30s`);
  });
}

function costTable(machine: MachineFile): string {
  const head = ['Mean time', 'handle', 'send', 'timer', 'stall', 'read', 'append', 'sync'];
  const table = new Table({ head, style: { head: [], border: [], compact: true } });
  for (const role of ['clients', 'gateways', 'metadata', 'data'] as const) {
    const { cpu, disk } = machine[role] ?? {};
    const times = [
      cpu?.costs?.['default'],
      cpu?.send,
      cpu?.timer,
      cpu?.stalls?.length,
      disk?.seek,
      disk?.append,
      disk?.sync,
    ];
    table.push([role, ...times.map((time) => (time === undefined ? '' : formatMs(meanOf(time))))]);
  }
  return table.toString();
}
