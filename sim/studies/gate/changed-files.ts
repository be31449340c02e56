import { readFile, realpath } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import { isInNodeModules } from '../../experiment/custom/modules/call-stack.ts';
import { pluginsOf } from '../../experiment/custom/plugins.ts';
import { displayPath } from '../../experiment/scenario/file/find.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import type { Bases } from './first-divergence.ts';
import { customFilesOf } from './revision/base-install.ts';
import type { Worktree } from './revision/worktree.ts';
import type { SuiteTrials } from './suite.ts';

/** The scenario files and the custom code, with all that it imports, that differ from another revision's. */
export async function filesChangedSince(tree: Worktree, root: string, runs: readonly SuiteTrials[]): Promise<string[]> {
  const here = await realpath(root);
  const { modules } = await customFilesOf(runs);
  const files = [...modules, ...runs.map(({ planned }) => resolve(here, planned.loaded.file))];
  const read = (file: string) => readFile(file, 'latin1').catch(() => undefined);
  const changed: string[] = [];
  for (const file of new Set(files.filter((each) => !isInNodeModules(each)))) {
    const before = await read(join(tree.root, relative(here, file)));
    // A file that the revision lacks may only be ignored by git.
    if (before !== undefined && before !== (await read(file))) changed.push(displayPath(here, file));
  }
  return changed;
}

/** The files of the custom algorithms whose digests are not in the baselines. A digest does not cover imports. */
export function algorithmFilesChangedSince(bases: Bases, root: string, runs: readonly SuiteTrials[]): string[] {
  return runs.flatMap(({ planned, measurement }) =>
    Object.entries(bases.get(measurement.scenario)?.measurement.variants ?? {}).flatMap(([name, { shape }]) => {
      if (shape === undefined || !(name in measurement.variants)) return [];
      const labels = Object.values(shape);
      const plugins = pluginsOf(resolveVariant(planned.loaded, name).scenario);
      return plugins.flatMap(({ label, file }) => (labels.includes(label) ? [] : displayPath(root, file)));
    }),
  );
}
