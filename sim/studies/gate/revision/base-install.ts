import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readFile, realpath } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { promisify } from 'node:util';
import { formatList } from '../../../../reports/answer/format.ts';
import { propertiesOf } from '../../../base/collections.ts';
import { messageOf, UserError } from '../../../base/errors.ts';
import { makeFolder, ScratchFolder, writeAtomically } from '../../../base/files.ts';
import { filesInImportGraph } from '../../../experiment/custom/modules/loaded-code.ts';
import { tryImportInWorker } from '../../../experiment/custom/modules/test-load.ts';
import { pluginsOf } from '../../../experiment/custom/plugins.ts';
import { resolveVariant } from '../../../experiment/scenario/load.ts';
import { isCheckout } from '../../../installation.ts';
import type { ComparisonPlan } from '../../compare/plan.ts';
import type { ComparisonTrials } from '../../compare/run.ts';
import { linkPackages } from './base-packages.ts';
import { changedPackages, hasOtherManifests, patchesIn, type Trees } from './changed-packages.ts';
import { git } from './git.ts';
import { archivesOf, findLock, foldersUpTo, type Lock } from './package-manager.ts';
import type { Worktree } from './worktree.ts';

/** Gives another revision of a user's project its own packages, where today's would hide a change. */

const run = promisify(execFile);

const IS_PNP = process.versions['pnp'] !== undefined;

/** A scenario that has run in the working tree. */
export interface PlayedComparison {
  readonly planned: ComparisonPlan;
  readonly trials: ComparisonTrials | undefined;
}

/** The entry files of the custom code of these scenarios, and all files that it has loaded. */
export async function customFilesOf(played: readonly PlayedComparison[]) {
  const parts = played.flatMap(({ planned: { loaded, variants } }) =>
    variants.flatMap((variant) => pluginsOf(resolveVariant(loaded, variant).scenario)),
  );
  const entries = [...new Set(parts.flatMap(({ file, program }) => (program ? [] : file)))];
  const modules = new Set([...(await filesInImportGraph(entries)), ...parts.map(({ file }) => file)]);
  // A module may require another one only during a trial.
  const imports = played.flatMap(({ trials }) => trials?.imports ?? []);
  for (let size = 0; size < modules.size;) {
    size = modules.size;
    for (const { parent, module } of imports) if (modules.has(parent) && existsSync(module)) modules.add(module);
  }
  return { entries, modules: [...modules] };
}

/**
 * Installs the other revision's lock file if the custom code of either side loads a package that differs.
 *
 * @throws UserError if that is needed and fails, since both sides would then run the same version
 */
export async function installChangedPackages(
  root: string,
  tree: Worktree,
  played: readonly PlayedComparison[],
  note: (text: string) => void,
): Promise<void> {
  if (isCheckout(root)) return;
  const [here, there] = await Promise.all([topOf(root), topOf(tree.root)]);
  const trees = { root: await realpath(root), here, there };
  const counterpart = (path: string) => join(there, relative(here, path));
  const { entries, modules } = await customFilesOf(played);
  const base = hasOtherManifests(trees) ? await loadBaseCode(entries.map(counterpart)) : undefined;
  const changed = changedPackages(trees, [...modules, ...(base?.modules ?? [])]);
  const names = formatList([...new Set(changed.map(({ name }) => name))]);
  const refusal = (why: string) =>
    new UserError(
      `--against: ${tree.commit} needs its own ${names === '' ? 'packages' : `version of ${names}`}, but ${why}; ` +
        'accepted: a revision whose lock file can be installed, or a gate against baselines',
    );
  const needed = changed.map(({ owner }) => findLock(counterpart(owner), there));
  if (needed.includes(undefined)) throw refusal('has no lock file of npm, pnpm or Yarn');
  // Yarn's Plug'n'Play has no folders to link, and a package that the revision imports may be gone today.
  if (IS_PNP || base?.hasLoaded === false) needed.push(findLock(tree.root, there));
  const locks = new Map(needed.flatMap((lock) => (lock === undefined ? [] : [[lock.folder, lock] as const])));
  if (locks.size === 0) return;
  note(`installing the packages of ${tree.commit}${names === '' ? '' : `, for its version of ${names}`}`);
  // Remove the links to today's packages, through which the install would write.
  await git(there, 'clean', '-ffdxq');
  await makeFolder(tree.root);
  for (const lock of locks.values())
    try {
      await copyArchives(lock, trees);
      await install(lock, tree);
      await applyPatches(lock, trees);
    } catch (error) {
      throw refusal(describeFailedInstall(error));
    }
  await useTodaysEvenkeel(trees, tree);
}

function topOf(folder: string): Promise<string> {
  return git(folder, 'rev-parse', '--show-toplevel');
}

/** What the other revision's code loads with today's packages. Its run reports a module that never finishes loading. */
async function loadBaseCode(entries: readonly string[]) {
  const reports = [];
  for (const file of entries.filter(existsSync)) reports.push(await tryImportInWorker(file).catch(() => undefined));
  return {
    hasLoaded: reports.every((report) => report?.hasLoaded !== false),
    modules: reports.flatMap((report) => report?.imports.map(({ module }) => module) ?? []),
  };
}

/** Archives outside the repository, or ignored by git, are in no commit. The lock file's checksums vouch for them. */
async function copyArchives({ folder }: Lock, { root, here, there }: Trees): Promise<void> {
  // Yarn counts such a path from the workspace that names it.
  const origins = [join(here, relative(there, folder)), root];
  const files = archivesOf(folder).flatMap((path) => origins.map((origin) => join(origin, path)));
  for (const file of files.filter(existsSync)) {
    const copy = join(there, relative(here, file));
    if (!existsSync(copy)) await writeAtomically(copy, await readFile(file), { sync: false });
  }
}

/** The install runs no scripts, so patch-package has not run. */
async function applyPatches({ folder }: Lock, { there }: Trees): Promise<void> {
  for (const patch of patchesIn(folder)) await git(there, 'apply', `--directory=${relative(there, folder)}`, patch);
}

async function install({ folder, manager }: Lock, { root, interrupt: signal }: Worktree): Promise<void> {
  // Development dependencies are needed too, and the install must not run under today's Plug'n'Play.
  // Nor may it set up a second one: Yarn cannot tell which of two a package in its shared cache belongs to.
  const env = { ...process.env, NODE_ENV: 'development', NODE_OPTIONS: '', YARN_NODE_LINKER: 'node-modules' };
  // The revision's evenkeel is not used, and its address may be a path outside the worktree. Only npm can skip it.
  if (manager.name === 'npm' && existsSync(join(root, 'package.json')))
    await run('npm', ['pkg', 'delete', 'dependencies.evenkeel', 'devDependencies.evenkeel'], {
      cwd: root,
      env,
      signal,
    });
  const words = [...manager.install, ...manager.withoutScripts];
  await run(manager.name, words, { cwd: folder, env, signal, maxBuffer: Infinity });
}

function describeFailedInstall(error: unknown): string {
  const { cmd = 'the install', stdout = '', stderr = '' } = propertiesOf(error);
  const lines = `${stderr}\n${stdout}`.split('\n').filter((line) => /err|ENOENT|YN0(?!000)/i.test(line));
  return `\`${cmd}\` failed (${lines.slice(0, 3).join(' ') || messageOf(error).split('\n')[0]})`;
}

/** Both sides run today's evenkeel, so their code must import it too. This also links what workspaces have built. */
async function useTodaysEvenkeel({ root, there }: Trees, tree: Worktree): Promise<void> {
  // Under Plug'n'Play today's evenkeel lies in an archive, to which no link can lead.
  const folders = IS_PNP ? [] : foldersUpTo(tree.root, there);
  for (const folder of folders.map((each) => join(each, 'node_modules/evenkeel'))) {
    if (!existsSync(folder)) continue;
    const bin = new ScratchFolder('evenkeel');
    bin.takeIn(folder);
    bin.remove();
  }
  await linkPackages(root, there);
}
