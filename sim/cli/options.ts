import { type Command, InvalidArgumentError, Option } from 'commander';
import type { z } from 'zod';
import { listNames } from '../experiment/scenario-file/algorithm-list.ts';
import { firstSeeds } from '../experiment/sweep/sweep-plan.ts';
import type { TimeUnit } from '../input/moments.ts';
import type { Shard } from '../record/shard.ts';
import { traceMoment } from '../traffic/log-clock.ts';
import { byteSize, TIME_UNITS, timeUnit } from '../traffic/units.ts';
import { openOption } from './open-report.ts';

/** Options that every command which runs trials understands. */
export interface RunOptions
  extends TraceOptions,
    FileOptions,
    Readonly<Partial<Record<(typeof listNames)[number], string>>> {
  readonly seeds?: readonly number[] | 'auto';
  /** The trials must be known beforehand, as for a baseline: `auto` then means the default number of seeds. */
  readonly isFixed?: boolean;
  readonly variants?: readonly string[];
  readonly set: readonly string[];
  readonly trace?: string;
  /** The variant that the traced cluster is assumed to run. */
  readonly current?: string;
  /** The replay speed; see the fields of these names in `sim/traffic/schema.ts`. */
  readonly timeScale?: number;
  readonly rate?: number;
  readonly jobs?: number;
  /** Folder in which the records of trials are kept; false to run them all. */
  readonly cache: string | false;
  /** Only this part of the trials; see `evenkeel merge`. */
  readonly shard?: Shard;
  readonly out: string;
  readonly json?: true;
  readonly quiet?: true;
  readonly watch?: true;
  readonly open?: true;
}

const MAX_SEEDS = 1_000;

/** Adds the part of {@link RunOptions} that chooses scenario and trials, and leaves pace and output open. */
export function withScenarioOptions(command: Command): Command {
  for (const list of listNames) {
    const others = listNames.filter((other) => other !== list);
    const about = `replace the variants with these ${list}: all, names, or paths of custom ones, comma-separated`;
    command.addOption(new Option(`--${list} <list>`, about).conflicts(others));
  }
  return withTraceOptions(withCacheOptions(command))
    .option(
      '--seeds <n|list>',
      'a number of seeds (10: seeds 1 to 10), a list (1,2,7; a single seed is "7,"), or auto: as many as the answer needs',
      parseSeeds,
    )
    .option('--variants <names>', 'only these variants, comma-separated', parseNames)
    .addOption(
      new Option('--set <path=value>', 'override any path of the scenario; may be repeated')
        .argParser(collect)
        .default([], 'none'),
    )
    .option(
      '--trace <file>',
      'replay this recorded trace in place of the traffic (plain or gzip; its format is recognised)',
    )
    .option('--failures <file>', 'replace the faults with the outages in this table, sped up to fit the run')
    .option('--cluster <file>', 'run on this cluster: what `ceph osd df tree -f json` prints, or a table')
    .option('--machine <file>', 'simulate this hardware: what `calibrate` writes')
    .option('--jobs <n>', 'maximum number of worker threads; one per core by default', parseCount);
}

/** Adds {@link RunOptions} to a command. */
export function withRunOptions(command: Command, out: string): Command {
  return withScenarioOptions(command)
    .option(
      '--current <variant>',
      'the variant that your cluster runs; its simulated times are compared with those in the log (default: the baseline)',
    )
    .addOption(
      new Option('--time-scale <factor>', '60 plays an hour in a minute; by default what suits the cluster')
        .argParser(parsePositive)
        .conflicts('rate'),
    )
    .option('--rate <n>', 'requests per second to aim at', parsePositive)
    .option('--out <dir>', 'folder for records and reports; replaces earlier results of the same scenario', out)
    .option('--watch', 'rerun the affected trials whenever a file of the scenario changes')
    .addOption(openOption())
    .option('--json', 'print the result as JSON')
    .option('--quiet', 'print nothing but the result, warnings and errors');
}

/** How a trace is read, and which part of it. Named as the fields in `sim/traffic/schema.ts` that they set. */
export interface TraceOptions {
  readonly from?: number | string;
  readonly until?: number | string;
  readonly format?: string;
  readonly maxBadLines?: number;
  readonly timeUnit?: TimeUnit;
  readonly unknownSize?: number;
}

/** Adds {@link TraceOptions} to a command that takes a trace. */
export function withTraceOptions(command: Command): Command {
  return command
    .option(
      '--from <time>',
      "start of the part of the trace to use: '90m' after its first request, or '14:05' on its clock",
      parseMoment,
    )
    .option('--until <time>', 'end of the part of the trace to use, written like --from', parseMoment)
    .option('--format <name>', 'format of the trace, or the file of a custom one; by default recognised by its content')
    .option('--max-bad-lines <n>', 'malformed lines that are skipped before the trace is refused', parseWhole)
    .option(
      '--time-unit <unit>',
      `unit of times that do not count from 1970: ${TIME_UNITS.join(', ')}`,
      parsed(timeUnit),
    )
    .option('--unknown-size <size>', "size of objects whose size no line gives, such as '64kb'", parsed(byteSize));
}

/** Adds `--cache` and `--no-cache`. */
export function withCacheOptions(command: Command): Command {
  return command
    .option('--cache <dir>', 'folder that keeps the records of trials, so that only what changed is run', '.evenkeel')
    .option('--no-cache', 'run every trial, and keep none');
}

/** `10` gives 1 to 10; `1,2,7` these; `7,` only 7. */
export function parseSeeds(text: string): readonly number[] | 'auto' {
  if (text === 'auto') return text;
  if (/^\d+$/.test(text)) {
    const count = Number(text);
    if (count < 1 || count > MAX_SEEDS)
      throw new InvalidArgumentError(`found '${text}'; accepted: 1 to ${MAX_SEEDS} seeds`);
    return firstSeeds(count);
  }
  if (!/^\d+(,\d+)*,?$/.test(text))
    throw new InvalidArgumentError(`found '${text}'; accepted: a number such as 10, or a list such as 1,2,7, or auto`);
  const seeds = text
    .split(',')
    .filter((part) => part !== '')
    .map(Number);
  const strange = seeds.find((seed) => !Number.isSafeInteger(seed));
  if (strange !== undefined)
    throw new InvalidArgumentError(
      `found the seed ${strange}; accepted: whole numbers up to ${Number.MAX_SAFE_INTEGER}`,
    );
  if (new Set(seeds).size !== seeds.length)
    throw new InvalidArgumentError(`found a seed twice in '${text}'; accepted: distinct seeds`);
  return seeds;
}

/** Parses comma-separated names, dropping duplicates. */
export function parseNames(text: string): readonly string[] {
  const names = text
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '');
  if (names.length === 0) throw new InvalidArgumentError(`found '${text}'; accepted: names, by commas`);
  return [...new Set(names)];
}

export function parsePositive(text: string): number {
  const value = text.trim() === '' ? Number.NaN : Number(text);
  if (!(value > 0 && value < Infinity)) throw new InvalidArgumentError(`found '${text}'; accepted: a number above 0`);
  return value;
}

function parseMoment(text: string): number | string {
  const { data, error } = traceMoment.safeParse(text);
  if (data === undefined) throw new InvalidArgumentError(error?.issues[0]?.message ?? '');
  return data;
}

export function parseCount(text: string): number {
  const count = Number(text);
  if (!/^\d+$/.test(text) || !Number.isSafeInteger(count) || count < 1)
    throw new InvalidArgumentError(`found '${text}'; accepted: a whole number from 1`);
  return count;
}

export function parseWhole(text: string): number {
  const count = Number(text);
  if (!/^\d+$/.test(text) || !Number.isSafeInteger(count))
    throw new InvalidArgumentError(`found '${text}'; accepted: a whole number from 0`);
  return count;
}

function collect(text: string, earlier: unknown): readonly string[] {
  return [...(Array.isArray(earlier) ? earlier : []), text];
}

/** Reads the text of an option as a scenario's field is read. */
function parsed<T>(field: z.ZodType<T>): (text: string) => T {
  return (text) => {
    const { data, error } = field.safeParse(text, { reportInput: true });
    if (data !== undefined) return data;
    throw new InvalidArgumentError((error?.issues ?? []).map(({ message }) => message).join('; '));
  };
}

/** Options that replace a part of the scenario with a file. */
interface FileOptions {
  /** A cluster description, as for `cluster.import`. */
  readonly cluster?: string;
  readonly failures?: string;
  /** The output of `evenkeel calibrate`. */
  readonly machine?: string;
}

/** The equivalent `--set` texts. Explicit `--set` options follow them and take precedence. */
export function fileSettings({ cluster, failures, machine }: FileOptions): readonly string[] {
  const settings: [path: string, value: unknown][] = [];
  if (machine !== undefined) settings.push(['machine', machine]);
  if (cluster !== undefined) settings.push(['cluster.import', cluster]);
  if (failures !== undefined)
    settings.push(
      ['question', 'Which variant comes through these outages best?'],
      ['hypothesis', 'None: the outages are not those of the scenario, but of a log.'],
      ['faults', [{ kind: 'failure-log', file: failures, timeScale: 'fit' }]],
    );
  return settings.map(([path, value]) => `${path}=${JSON.stringify(value)}`);
}
