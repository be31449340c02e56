import { appendFile } from 'node:fs/promises';
import { dirname, relative, resolve } from 'node:path';
import type { Command } from 'commander';
import { messageOf, UserError } from '../../base/errors.ts';
import { checkWritable, writeAtomically } from '../../base/files.ts';

const FLAGS = {
  junit: 'junit',
  markdown: 'markdown',
  bencher: 'bencher',
  bencherV0: 'bencher-v0',
  githubBenchmark: 'github-benchmark',
};
const FORMATS = Object.keys(FLAGS) as (keyof typeof FLAGS)[];

/** Additional output files for CI. */
export type ResultFileOptions = { readonly [Format in keyof typeof FLAGS]?: string };

export function withResultFileOptions(command: Command): Command {
  return command
    .option('--junit <file>', 'write the result as JUnit XML, too')
    .option('--markdown <file>', 'write the result as Markdown, too');
}

/**
 * Checks, before anything runs, that the requested result files can be written.
 *
 * @param baselines - The gate's folder of baselines, in which no result file may be written.
 * @throws UserError if a file cannot be written, is named twice, or is among the baselines
 */
export async function validateResultFilePaths(
  root: string,
  files: ResultFileOptions,
  baselines?: string,
): Promise<void> {
  const claimed = new Set<string>();
  for (const format of FORMATS) {
    const option = FLAGS[format];
    const file = files[format];
    if (file === undefined) continue;
    const path = resolve(root, file);
    if (baselines !== undefined && dirname(path) === resolve(root, baselines))
      throw new UserError(`--${option}: found '${file}', among the baselines; accepted: a file elsewhere`);
    if (claimed.has(path)) throw new UserError(`--${option}: found '${file}' twice; accepted: a file for each output`);
    claimed.add(path);
    await requireWritableFile(path, `--${option}: '${file}'`);
  }
}

/** Writes a result to the files that were asked for; on GitHub also to the job's summary. */
export async function writeResultFiles(
  root: string,
  files: ResultFileOptions,
  writers: { readonly [Format in keyof ResultFileOptions]: () => Promise<string> | string },
): Promise<void> {
  for (const format of FORMATS) {
    const file = files[format];
    const write = writers[format];
    if (file !== undefined && write) await writeAtomically(resolve(root, file), `${(await write()).trimEnd()}\n`);
  }
  const summary = process.env['GITHUB_STEP_SUMMARY'];
  if (summary && writers.markdown) await appendFile(summary, await writers.markdown());
}

/** @throws UserError if the file can't be written. */
export async function requireWritableFile(file: string, place: string): Promise<void> {
  try {
    await checkWritable(file);
  } catch (error) {
    const why = messageOf(error);
    throw new UserError(
      `${place} can't be written (${why}); accepted: a file in ${relative('.', dirname(file)) || '.'}`,
    );
  }
}
