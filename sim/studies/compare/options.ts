import { splitNames } from '../../base/names.ts';
import { ALGORITHM_LIST_KEYS } from '../../experiment/scenario/file/algorithm-list.ts';
import { type Override, overrides } from '../../experiment/scenario/file/override.ts';
import { parseJsonOrText, type Sweep } from '../../experiment/scenario/file/set-path.ts';
import type { ComparisonShard } from '../../record/shard.ts';
import type { TraceOptions } from '../trace-options.ts';
import type { AskedObjectives } from './objectives.ts';

/** What to compare and how to run it. Each field is the option of `evenkeel compare` with that name. */
export interface ComparisonOptions
  extends TraceOptions,
    FileOptions,
    Readonly<Partial<Record<(typeof ALGORITHM_LIST_KEYS)[number], string>>> {
  readonly seeds?: readonly number[] | 'auto';
  /**
   * True if the set of trials must be known in advance, as for a baseline. `auto` then means the default number of
   * seeds.
   */
  readonly isFixed?: boolean;
  /** Names, or the text of `--variants`, which cannot be split until the scenario's names are known. */
  readonly variants?: readonly string[] | string;
  readonly set: readonly Override[];
  readonly sweep?: Sweep;
  readonly slo?: AskedObjectives | undefined;
  readonly trace?: string;
  /** The variant that the traced cluster is assumed to run. */
  readonly current?: string;
  /** The replay speed of a trace, as a time scale or as a rate; see `sim/traffic/schema.ts`. */
  readonly timeScale?: number;
  readonly rate?: number;
  /** True in a search over the rate, which judges objectives on the log’s own sizes, but starts from any pace. */
  readonly isSearch?: boolean;
  readonly jobs?: number;
  /** The folder of the trial cache; false turns the cache off. */
  readonly cache: string | false;
  /** Runs only this shard of the trials; `evenkeel merge` combines the shards. */
  readonly shard?: ComparisonShard;
  /** Whether a trial with failed or slow requests is replayed to find their causes. */
  readonly causes?: boolean;
  /** Whether to search for a configuration change that meets the objectives if no variant does. */
  readonly remedies?: boolean;
  readonly out: string;
}

/** Options that replace a part of the scenario, mostly with the contents of a file. */
interface FileOptions {
  readonly code?: readonly string[];
  /** A cluster description, as for `cluster.import`. */
  readonly cluster?: string;
  readonly failures?: string;
  /** The rate at which one disk repairs or moves data, in bytes a second. */
  readonly backfillRate?: number;
  /** The path of a hardware description that `evenkeel calibrate` wrote. */
  readonly machine?: string;
}

/**
 * Turns the command's options, except those for traffic, into scenario overrides. `--set` comes last, since it may
 * refer to settings that the others create.
 */
export function overridesOf(options: ComparisonOptions): readonly Override[] {
  const { cluster, failures, machine, backfillRate, code = [], set } = options;
  const listed = (text: string | undefined) => text && parseJsonOrText(text);
  return [
    ...ALGORITHM_LIST_KEYS.flatMap((list) => overrides(`--${list}`, { [list]: listed(options[list]) })),
    ...overrides('--machine', { machine }),
    ...overrides('--cluster', { 'cluster.import': cluster }),
    ...overrides('--backfill-rate', backfillRate === undefined ? {} : settingsForBackfillRate(backfillRate)),
    ...overrides('--code', code.length > 1 ? settingsToCompareCodes(code) : { 'cluster.code': code[0] }),
    ...overrides('--failures', failures === undefined ? {} : settingsToReplayOutages(failures)),
    ...set,
  ];
}

function settingsToCompareCodes(codes: readonly string[]) {
  return {
    question: 'Which code does best in this scenario?',
    hypothesis: 'None: the codes replace the variants of the scenario.',
    variants: Object.fromEntries(codes.map((code) => [`code-${code}`, { code }])),
    baseline: `code-${codes[0]}`,
    predictions: [],
  };
}

/** Sets the backfill rate, and clears the scenario's own transfer limits, which would take precedence. */
function settingsForBackfillRate(rate: number) {
  return { 'cluster.backfillRate': rate, 'cluster.settings.metadata.transfers': {} };
}

function settingsToReplayOutages(file: string) {
  return {
    question: 'How does the cluster come through these outages?',
    hypothesis: 'None: the outages are not those of the scenario, but of a log.',
    faults: [{ kind: 'failure-log', file, timeScale: 'fit' }],
  };
}

/** The variants that the options name; undefined if they leave the choice to the scenario. */
export function namedVariants(
  { variants }: Pick<ComparisonOptions, 'variants'>,
  known: readonly string[] = [],
): readonly string[] | undefined {
  return typeof variants === 'string' ? splitNames(variants, known) : variants;
}
