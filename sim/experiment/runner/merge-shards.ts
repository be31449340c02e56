import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { UserError } from '../../base/errors.ts';
import { writeAtomically } from '../../base/files.ts';
import { hasComparison, readComparisonWithRecords, readRecords } from '../../record/comparison-file.ts';
import type { Comparison, RunRecord } from '../../record/schema.ts';
import { trialsOfShard } from '../../record/shard.ts';
import { StagedFolder } from './staged-folder.ts';
import { describeEmptyResult, summariseFinishedTrial } from './trial-report.ts';

/** A comparison merged from its shards, with the same bytes as if one machine had run it. */
export interface MergedComparison {
  readonly folder: string;
  readonly comparison: Comparison;
  readonly records: readonly RunRecord[];
  /** A digest of all inputs that affect the records. */
  readonly inputs: string;
  readonly source: ShardMark['source'];
}

type ShardMark = NonNullable<Comparison['shard']>;

/** One shard of one scenario. */
interface Part {
  readonly folder: string;
  readonly comparison: Comparison;
  readonly shard: ShardMark;
  readonly records: readonly RunRecord[];
}

/**
 * Merges shards scenario by scenario, each into a subfolder of `outDir` named after the scenario.
 *
 * @param folders - What `--shard` wrote: folders of comparisons, or folders that hold these.
 * @throws UserError or RecordError, before anything is written, if a shard is missing, duplicated, incomplete, or of
 * another run
 */
export async function mergeShards(folders: readonly string[], outDir: string): Promise<readonly MergedComparison[]> {
  const parts = await Promise.all((await Promise.all(folders.map(comparisonsIn))).flat().map(readPart));
  const scenarios = [...new Set(parts.map(({ comparison }) => comparison.scenario))];
  const groups = scenarios.map((name) => {
    const group = parts.filter(({ comparison }) => comparison.scenario === name);
    const comparison = joinShards(group);
    const records = group.flatMap((part) => part.records);
    const why =
      records[0] &&
      describeEmptyResult(
        records.map((record) => summariseFinishedTrial(record, '')),
        records[0].scenario,
      );
    if (why !== undefined) throw new UserError(why);
    return { group, comparison };
  });
  const claimed = [];
  for (const { group, comparison } of groups) {
    const files = comparison.trials.map(({ file }) => file);
    claimed.push({ group, comparison, staged: await StagedFolder.claim(outDir, comparison.scenario, files) });
  }
  const merged: MergedComparison[] = [];
  for (const { group, comparison, staged } of claimed) {
    for (const { folder, comparison: part } of group)
      for (const { file } of part.trials)
        await writeAtomically(join(staged.path, file), await readFile(join(folder, file)), { sync: false });
    const records = await readRecords(staged.path, comparison);
    const folder = await staged.publish(comparison);
    merged.push({ folder, comparison, records, inputs: group[0]?.shard.inputs ?? '', source: group[0]?.shard.source });
  }
  return merged;
}

async function comparisonsIn(folder: string): Promise<readonly string[]> {
  if (await hasComparison(folder)) return [folder];
  const inner = (await readdir(folder).catch(() => [])).sort().map((name) => join(folder, name));
  const found = [];
  for (const candidate of inner) if (await hasComparison(candidate)) found.push(candidate);
  if (found.length === 0) throw new UserError(`${folder}: found no comparison; accepted: a folder that --shard wrote`);
  return found;
}

async function readPart(folder: string): Promise<Part> {
  const { comparison, records } = await readComparisonWithRecords(folder);
  const { shard, trials } = comparison;
  if (shard === undefined)
    throw new UserError(`${folder}: found a whole comparison; accepted: one part of it, as --shard writes them`);
  const stray = trials.find(({ fingerprint }, i) => fingerprint !== records[i]?.fingerprint);
  if (stray !== undefined)
    throw new UserError(`${join(folder, stray.file)}: found another run than the one that comparison.json names`);
  return { folder, comparison, shard, records };
}

/** Joins shards into one comparison. @throws UserError unless they are exactly the shards of one comparison */
function joinShards(parts: readonly Part[]): Comparison {
  const [first] = parts;
  if (first === undefined) throw new UserError('merge: found no shard; accepted: all of a comparison');
  for (const part of parts) refuseOtherRun(first, part);
  const { of } = first.shard;
  const missing: string[] = [];
  for (let number = 1; number <= of; number += 1) {
    const [found, again] = parts.filter(({ shard }) => shard.number === number);
    if (again !== undefined && found !== undefined)
      throw new UserError(
        `shard ${number}/${of}: found in ${found.folder} and in ${again.folder}; accepted: each once`,
      );
    if (found === undefined) missing.push(`${number}/${of}`);
    else refuseGaps(found);
  }
  if (missing.length > 0)
    throw new UserError(`${first.comparison.scenario}: shard ${missing.join(', ')} is missing; accepted: all ${of}`);
  const trials = parts.flatMap(({ comparison }) => comparison.trials);
  const { shard: _part, ...whole } = first.comparison;
  return {
    ...whole,
    trials: plannedTrialsOf(whole).flatMap(({ variant, seed }) =>
      trials.filter((trial) => trial.variant === variant && trial.seed === seed),
    ),
  };
}

/** The fields on which all shards must agree. */
const SHARED_FIELDS: readonly (readonly [what: string, of: (part: Part) => unknown])[] = [
  ['number of shards', ({ shard }) => shard.of],
  ['digest of the scenario', ({ comparison }) => comparison.digest],
  ['command', ({ comparison }) => comparison.command],
  ['revision', ({ comparison }) => comparison.environment.revision],
  ['version of Node', ({ comparison }) => comparison.environment.node],
  ['version of evenkeel', ({ comparison }) => comparison.environment.evenkeel],
  ['digest of code, scenario and traces', ({ shard }) => shard.inputs],
];

function refuseOtherRun(first: Part, part: Part): void {
  const different = SHARED_FIELDS.find(([, of]) => of(part) !== of(first));
  if (different === undefined) return;
  const [what, of] = different;
  throw new UserError(
    `${part.folder}: ${what}: found ${of(part)}, and ${of(first)} in ${first.folder}; accepted: shards of one run`,
  );
}

function refuseGaps({ folder, comparison, shard }: Part): void {
  const gap = trialsOfShard(plannedTrialsOf(comparison), shard).find(
    ({ variant, seed }) => !comparison.trials.some((trial) => trial.variant === variant && trial.seed === seed),
  );
  if (gap !== undefined)
    throw new UserError(
      `${folder}: variant ${gap.variant}, seed ${gap.seed} is missing: shard ${shard.number}/${shard.of} was interrupted; run it again`,
    );
}

/** The trials of a comparison in their order: seed by seed. */
function plannedTrialsOf({ seeds, variants }: Pick<Comparison, 'seeds' | 'variants'>) {
  return seeds.flatMap((seed) => variants.map((variant) => ({ variant, seed })));
}
