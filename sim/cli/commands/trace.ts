import { relative, resolve } from 'node:path';
import { Command } from 'commander';
import { commandsOfNotice, formatAndRankNotices } from '../../../reports/answer/notices.ts';
import { bullet } from '../../../reports/export/terminal.ts';
import { checkOutputFolder, STUDY_FILES, writeAtomically } from '../../base/files.ts';
import { quoteForShell } from '../../base/shell.ts';
import { resolveLogFormat } from '../../experiment/custom/load-plugins.ts';
import { keySpaceStudy, mitigationCommands } from '../../studies/key-space/answer.ts';
import type { TraceOptions } from '../../studies/trace-options.ts';
import { mapTrace } from '../../traffic/key-space/map-trace.ts';
import { profileFile, serializeProfile } from '../../traffic/profile/profile-file.ts';
import { describeTrace } from '../../traffic/trace/describe-trace.ts';
import { msFromStart } from '../../traffic/trace/log-clock.ts';
import { readTrace, type TraceReadOptions } from '../../traffic/trace/read-trace.ts';
import { summariseTrace } from '../../traffic/trace/summarise-trace.ts';
import { withTraceOptions } from '../options.ts';
import { presentStudy, reproducibleCommandLine, type StudyOptions } from '../output/study.ts';
import { CHART_WIDTH, formatTraceDescription, originAsJson, traceAnswer } from '../output/trace-description.ts';

interface ProfileCommandOptions extends TraceOptions {
  readonly name?: string;
  readonly source?: string;
  readonly licence?: string;
  readonly date?: string;
  readonly out?: string;
}

export function traceCommand(): Command {
  return new Command('trace')
    .description('work with recorded traces')
    .addCommand(describeCommand())
    .addCommand(profileCommand());
}

function describeCommand(): Command {
  return traceFileCommand('describe')
    .description(
      'show what is in a recorded trace: requests, keys, operations, sizes, skew, hottest keys, rate over time',
    )
    .option('--json', 'print everything as JSON')
    .option('--verbose', 'also print every note and more keys')
    .option('--out <dir>', 'draw the keys against time instead, and name hot keys, hot prefixes and sequential writes')
    .action(async (file: string, allOptions: TraceOptions & Partial<StudyOptions>, command: Command) => {
      const { json = false, verbose = false, out, ...options } = allOptions;
      if (out !== undefined)
        return drawKeySpace(file, options, { out, ...(json && { json }), ...(verbose && { verbose }) }, command);
      const description = describeTrace(await readTrace(file, await resolveReadOptions(file, options)), CHART_WIDTH);
      const { headline, notices } = traceAnswer(description);
      const result = { headline, ...description, origin: originAsJson(description.origin), notices };
      process.stdout.write(
        json ? `${JSON.stringify(result, null, 2)}\n` : formatTraceDescription(description, verbose),
      );
    });
}

/** The units in which options are parsed, by their placeholder. */
const UNITS: Readonly<Record<string, string>> = { '<time>': 'ms', '<size>': 'b' };

async function drawKeySpace(file: string, options: TraceOptions, output: StudyOptions, command: Command) {
  await checkOutputFolder(output.out, STUDY_FILES);
  const mapped = await mapTrace(file, await resolveReadOptions(file, options));
  const values = new Map(Object.entries(options));
  const flags = command.options.flatMap((option) => {
    const value = values.get(option.attributeName());
    const unit = typeof value === 'number' ? (UNITS[option.flags.replace(/.* /, '')] ?? '') : '';
    return value === undefined ? [] : `${option.long}=${value}${unit}`;
  });
  const remedies = mitigationCommands(mapped, flags);
  const study = keySpaceStudy(
    mapped,
    remedies,
    `${reproducibleCommandLine(command)} --out ${quoteForShell(output.out)}`,
  );
  await presentStudy(process.cwd(), '', study, { ...mapped, origin: originAsJson(mapped.origin), remedies }, output);
}

function profileCommand(): Command {
  return traceFileCommand('profile')
    .description('fit a profile to a recorded trace: rate over time, popularity, sizes, mix, re-reference')
    .option('--name <name>', 'name of the profile; by default the name of the file')
    .option('--source <text>', 'where the trace comes from')
    .option('--licence <text>', "the trace's licence")
    .option('--date <text>', 'when it was recorded')
    .option('--out <file>', 'file to write, such as scenarios/profiles/mine.json; by default it is printed')
    .action(async (file: string, { out, ...options }: ProfileCommandOptions) => {
      const { profile, notices } = await profileFile(file, {
        ...options,
        ...(await resolveReadOptions(file, options)),
      });
      // Notices go to stderr, because the profile itself may go to stdout.
      for (const note of formatAndRankNotices(notices))
        if (note.severity !== 'detail') process.stderr.write(`${bullet(note.text, commandsOfNotice(note))}\n`);
      const text = serializeProfile(profile);
      if (out === undefined) process.stdout.write(text);
      else {
        const file = resolve(out);
        await writeAtomically(file, text);
        process.stdout.write(`${relative(process.cwd(), file)}  ${text.length} bytes\n`);
      }
    });
}

function traceFileCommand(name: string): Command {
  return withTraceOptions(new Command(name).argument('<file>', 'the trace, plain or gzip'));
}

async function resolveReadOptions(
  file: string,
  { unknownSize, from, until, ...options }: TraceOptions,
): Promise<TraceReadOptions> {
  const format = options.format && (await resolveLogFormat(options.format, process.cwd(), '--format'));
  const how = { ...options, format, unknownSizeBytes: unknownSize };
  if (typeof from !== 'string' && typeof until !== 'string') return { ...how, fromMs: from, untilMs: until };
  const recording = { path: file, ...(await summariseTrace(file, how)) };
  const place = async (flag: string, moment: number | string | undefined) =>
    moment === undefined ? undefined : msFromStart(flag, moment, recording);
  return { ...how, fromMs: await place('--from', from), untilMs: await place('--until', until) };
}
