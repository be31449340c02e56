import { existsSync } from 'node:fs';
import { readdir, realpath, symlink } from 'node:fs/promises';
import { dirname, join, relative, sep } from 'node:path';
import { makeFolder } from '../../../base/files.ts';
import { HOME } from '../../../installation.ts';
import { git } from './git.ts';

/**
 * Sets up the packages for another revision of a user's project: workspace packages are that revision's, and all other
 * packages are those installed today, unless base-install.ts finds that one of them matters and differs.
 */

/**
 * Links the installed packages into a worktree, from every `node_modules` folder between the project and the
 * repository's root.
 */
export async function linkPackages(root: string, worktree: string): Promise<void> {
  const repository = await git(root, 'rev-parse', '--show-toplevel');
  const counterpart = (path: string) => join(worktree, relative(repository, path));
  const visited = new Set<string>();

  async function linkUpwards(folder: string): Promise<void> {
    if (visited.has(folder)) return;
    visited.add(folder);
    await linkEach(join(folder, 'node_modules'));
    if (folder !== repository) await linkUpwards(dirname(folder));
  }

  async function linkEach(folder: string): Promise<void> {
    for (const name of await readdir(folder).catch(() => [])) {
      const installed = join(folder, name);
      if (name.startsWith('@')) await linkEach(installed);
      else await link(await packageFor(installed), counterpart(installed));
    }
  }

  async function packageFor(installed: string): Promise<string> {
    const real = await realpath(installed).catch(() => installed);
    const isWorkspace = real !== HOME && isWithin(repository, real) && !isInstalled(repository, real);
    if (!isWorkspace || !existsSync(join(counterpart(real), 'package.json'))) return installed;
    if (visited.has(real)) return counterpart(real);
    await linkUpwards(real);
    // A workspace package's build output is in no commit, so link today's output.
    const ignored = await git(real, 'ls-files', '-z', '--others', '--ignored', '--exclude-standard', '--directory');
    for (const entry of ignored.split('\0').filter((each) => each !== '' && !each.includes('node_modules')))
      await link(join(real, entry), counterpart(join(real, entry)));
    return counterpart(real);
  }

  await linkUpwards(await realpath(root));
}

async function link(target: string, path: string): Promise<void> {
  if (existsSync(path)) return;
  await makeFolder(dirname(path));
  await symlink(target, path);
}

/** A file that may have changed since a revision, but that both revisions run in today's version. */
export interface SharedCode {
  /** Git ignores the file, or it lies outside the repository. */
  readonly cause: 'ignored' | 'outside';
  /** The file's path from the root. */
  readonly name: string;
}

/** Finds the modules that both revisions run in today's version, and that no lock file describes. */
export async function findSharedCode(root: string, modules: readonly string[]): Promise<SharedCode[]> {
  const repository = await git(root, 'rev-parse', '--show-toplevel');
  const own = modules.filter((file) => !isInstalled(repository, file));
  const inside = own.filter((file) => isWithin(repository, file));
  // `git check-ignore` exits with 1 if none of the files is ignored.
  const ignored = await git(repository, '-c', 'core.quotePath=false', 'check-ignore', '--', ...inside).catch(() => '');
  const files = (cause: SharedCode['cause'], paths: readonly string[]) =>
    paths.map((path) => ({ cause, name: relative(root, path) }));
  return [
    ...files('ignored', ignored.split('\n').filter(Boolean)),
    ...files(
      'outside',
      own.filter((file) => !inside.includes(file)),
    ),
  ];
}

function isWithin(folder: string, path: string): boolean {
  return relative(folder, path).split(sep)[0] !== '..';
}

function isInstalled(repository: string, path: string): boolean {
  return relative(repository, path).split(sep).includes('node_modules');
}
