import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, realpath, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { refuseWindows } from '../../experiment/platform.ts';
import { UserError } from '../../experiment/user-error.ts';
import { isCheckout } from '../../installation.ts';
import { interruptible } from '../interrupt.ts';

const run = promisify(execFile);

/** Another revision of the project, checked out in a folder of its own. */
export interface Worktree {
  readonly root: string;
  /** Abbreviated commit. */
  readonly commit: string;
  /** Stops the worktree's processes on Ctrl-C or SIGTERM. */
  readonly interrupt: AbortSignal;
}

/**
 * Checks a revision out beside the project, with packages installed, for as long as `work` takes. Nothing of it stays, also after Ctrl-C.
 *
 * @throws UserError if there is no such revision, or this is no git repository; Error with name `AbortError` after an interrupt
 */
export async function withWorktree<T>(
  root: string,
  revision: string,
  work: (tree: Worktree) => Promise<T>,
): Promise<T> {
  refuseWindows('a comparison with another revision (--against)', 'it needs symbolic links');
  const commit = await commitOf(root, revision);
  const folder = await mkdtemp(join(tmpdir(), 'evenkeel-base-'));
  return interruptible(async (interrupt) => {
    try {
      // A user's project may be one folder of a larger repository.
      const within = await git(root, 'rev-parse', '--show-prefix');
      const top = join(await realpath(folder), 'tree');
      const tree = { root: resolve(top, within), commit: commit.slice(0, 12), interrupt };
      await git(root, 'worktree', 'add', '--quiet', '--detach', top, commit);
      await mkdir(tree.root, { recursive: true });
      await (isCheckout(root) ? installPackages(root, tree.root) : linkPackages(root, tree.root, top));
      return await work(tree);
    } catch (error) {
      // On a terminal the processes that run there get the signal too, and fail for whatever reason comes first.
      interrupt.throwIfAborted();
      throw error;
    } finally {
      await rm(folder, { recursive: true, force: true });
      await git(root, 'worktree', 'prune');
    }
  });
}

/** Shares the trial cache with a revision, at the default path, because old revisions have no option for it. */
export async function shareCache({ root }: Worktree, folder: string): Promise<void> {
  await mkdir(folder, { recursive: true });
  await rm(join(root, '.evenkeel'), { recursive: true, force: true });
  await symlink(folder, join(root, '.evenkeel'));
}

async function commitOf(root: string, revision: string): Promise<string> {
  try {
    return await git(root, 'rev-parse', '--verify', '--end-of-options', `${revision}^{commit}`);
  } catch {
    throw new UserError(
      `--against: found '${revision}'; accepted: a branch, tag or commit that this repository holds (a shallow clone holds few)`,
    );
  }
}

/** Reuses the installed packages, unless the revision has other dependencies. */
async function installPackages(root: string, tree: string): Promise<void> {
  const [here, there] = await Promise.all(
    [root, tree].map((folder) => readFile(join(folder, 'package-lock.json'), 'utf8')),
  );
  if (here === there) await symlink(join(root, 'node_modules'), join(tree, 'node_modules'));
  else await run('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: tree });
}

/** Both revisions of a user's project run with the installed packages, evenkeel among them, wherever in the repository those lie. */
async function linkPackages(here: string, there: string, top: string): Promise<void> {
  const [packages, link] = [join(here, 'node_modules'), join(there, 'node_modules')];
  if (existsSync(packages) && !existsSync(link)) await symlink(packages, link, 'junction');
  if (there !== top) await linkPackages(dirname(here), dirname(there), top);
}

export async function git(root: string, ...words: string[]): Promise<string> {
  return (await run('git', ['-C', root, ...words], { maxBuffer: Infinity })).stdout.trim();
}
