import type { listNames } from '../../experiment/scenario-file/algorithm-list.ts';
import type { TimeUnit } from '../../input/moments.ts';
import type { Shard } from '../../record/shard.ts';

/** What to compare and how to run it. Each field is the option of `evenkeel compare` with that name. */
export interface SessionOptions
  extends TraceOptions,
    FileOptions,
    Readonly<Partial<Record<(typeof listNames)[number], string>>> {
  readonly seeds?: readonly number[] | 'auto';
  /** The trials must be known beforehand, as for a baseline: `auto` then means the default number of seeds. */
  readonly isFixed?: boolean;
  readonly variants?: readonly string[];
  readonly set: readonly string[];
  /** `path=value,value`. */
  readonly sweep?: string;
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

/** Options that replace a part of the scenario, most with a file. */
interface FileOptions {
  readonly code?: readonly string[];
  /** A cluster description, as for `cluster.import`. */
  readonly cluster?: string;
  readonly failures?: string;
  /** The output of `evenkeel calibrate`. */
  readonly machine?: string;
}

/** The equivalent `--set` texts. Explicit `--set` options follow them and take precedence. */
export function fileSettings({ cluster, failures, machine, code = [] }: FileOptions): readonly string[] {
  const settings: [path: string, value: unknown][] = [];
  if (machine !== undefined) settings.push(['machine', machine]);
  if (cluster !== undefined) settings.push(['cluster.import', cluster]);
  if (code.length === 1) settings.push(['cluster.code', code[0]]);
  if (code.length > 1)
    settings.push(
      ['question', 'Which code does best in this scenario?'],
      ['hypothesis', 'None: the codes replace the variants of the scenario.'],
      ['variants', Object.fromEntries(code.map((name) => [`code-${name}`, { code: name }]))],
      ['baseline', `code-${code[0]}`],
      ['predictions', []],
    );
  if (failures !== undefined)
    settings.push(
      ['question', 'Which variant comes through these outages best?'],
      ['hypothesis', 'None: the outages are not those of the scenario, but of a log.'],
      ['faults', [{ kind: 'failure-log', file: failures, timeScale: 'fit' }]],
    );
  return settings.map(([path, value]) => `${path}=${JSON.stringify(value)}`);
}
