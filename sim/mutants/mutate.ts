import { mkdir, readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { ScratchFolder } from '../base/files.ts';
import type { Mutant } from './mutant.ts';

/** Holds the temporary bundles. It lies under the root, so that they find `node_modules`. */
const FOLDER = 'reports/out';

/** The default entry point, which judges trials. */
const CHILD = 'sim/fuzz/mutation/child.ts';

/** A named set of edits. */
type Change = Pick<Mutant, 'id' | 'edits'>;

/** A program that runs trials, with a mutant in it or none. */
export interface MutantProgram {
  /** The file that node runs. */
  readonly script: string;
  remove(): Promise<void>;
}

/**
 * The text of one file with the edits that a mutant makes there.
 *
 * @throws Error if the text to replace does not occur exactly once: the code has changed, and the mutant must follow.
 */
export function mutated(text: string, { id, edits }: Change, file: string): string {
  let changed = text;
  for (const { find, replace } of edits.filter((edit) => edit.file === file)) {
    const times = changed.split(find).length - 1;
    if (times !== 1) throw new Error(`mutant ${id}: ${file}: found ${times} times, accepted: once: ${find}`);
    changed = changed.replace(find, () => replace);
  }
  return changed;
}

/**
 * Bundles all that a trial runs, with the mutant in it if there is one: the project itself holds no planted bugs, and
 * later edits of the sources do not affect the bundle.
 *
 * @param entry - The module to start with, relative to the root.
 * @throws Error if the mutant does not fit the code, or is of a file that no trial runs.
 */
export async function mutantProgram(root: string, mutant?: Change, entry = CHILD): Promise<MutantProgram> {
  await mkdir(join(root, FOLDER), { recursive: true });
  const scratch = new ScratchFolder('mutant', join(root, FOLDER));
  const script = join(scratch.path, 'trials.mjs');
  const remove = async () => scratch.remove();
  const pending = new Map(mutant?.edits.map(({ file }) => [resolve(root, file), file]));
  const plant: Plugin = {
    name: 'plant',
    setup(bundler) {
      bundler.onLoad({ filter: /\.ts$/ }, async ({ path }) => {
        const file = pending.get(path);
        if (mutant === undefined || file === undefined) return undefined;
        pending.delete(path);
        return { contents: mutated(await readFile(path, 'utf8'), mutant, file), loader: 'ts' };
      });
    },
  };
  try {
    await build({
      entryPoints: [join(root, entry)],
      outfile: script,
      bundle: true,
      packages: 'external',
      platform: 'node',
      format: 'esm',
      target: 'node26',
      sourcemap: 'inline',
      logLevel: 'silent',
      plugins: mutant === undefined ? [] : [plant],
    });
    for (const file of pending.values()) throw new Error(`mutant ${mutant?.id}: ${file}: no trial runs this file`);
    return { script, remove };
  } catch (error) {
    await remove();
    throw error;
  }
}
