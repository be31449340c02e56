import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Finds the package manager of a project, and knows its commands. */

export interface PackageManager {
  readonly name: 'npm' | 'pnpm' | 'yarn';
  /** The arguments that install exactly what the lock file says. */
  readonly install: readonly string[];
  /** Further arguments, with which no package runs a script. */
  readonly withoutScripts: readonly string[];
  /** The words before the name of an installed program. */
  readonly exec: string;
}

const NPM: PackageManager = {
  name: 'npm',
  install: ['ci'],
  withoutScripts: ['--ignore-scripts', '--no-audit', '--no-fund'],
  exec: 'npx --no-install',
};
const PNPM: PackageManager = {
  name: 'pnpm',
  install: ['install', '--frozen-lockfile'],
  withoutScripts: ['--ignore-scripts'],
  exec: 'pnpm exec',
};
const YARN_1: PackageManager = { ...PNPM, name: 'yarn', exec: 'yarn' };
const YARN: PackageManager = { ...YARN_1, install: ['install', '--immutable'], withoutScripts: ['--mode=skip-build'] };

const BY_LOCK_FILE: Readonly<Record<string, PackageManager>> = {
  'pnpm-lock.yaml': PNPM,
  'yarn.lock': YARN,
  'npm-shrinkwrap.json': NPM,
  'package-lock.json': NPM,
};

export const LOCK_FILES = Object.keys(BY_LOCK_FILE);

/** A project without a lock file is installed from its package.json. */
export const WITHOUT_LOCK_FILE: PackageManager = { ...NPM, install: ['install'] };

/** A lock file, and the package manager that installs it. */
export interface Lock {
  readonly folder: string;
  readonly manager: PackageManager;
}

/** The lock file nearest to a folder, up to `top`. Among several, `packageManager` in package.json decides. */
export function findLock(from: string, top: string): Lock | undefined {
  for (const folder of foldersUpTo(from, top)) {
    const found = Object.entries(BY_LOCK_FILE).filter(([file]) => existsSync(join(folder, file)));
    const declared = /"packageManager"\s*:\s*"(\w+)@/.exec(textOf(join(folder, 'package.json')))?.[1];
    const [file, manager] = found.find(([, { name }]) => name === declared) ?? found[0] ?? [];
    if (file === undefined || manager === undefined) continue;
    const isYarn1 = manager === YARN && !/^__metadata:/m.test(textOf(join(folder, file)));
    return { folder, manager: isYarn1 ? YARN_1 : manager };
  }
  return undefined;
}

/** The command line that runs a script of package.json with further arguments. Only npm needs `--` before them. */
export function scriptLine({ name }: PackageManager, script: string, words = ''): string {
  return [name, 'run', script, name === 'npm' && words && '--', words].filter(Boolean).join(' ');
}

/** The archives of `npm pack` that the lock files of a folder name, as relative paths. */
export function archivesOf(folder: string): string[] {
  const text = LOCK_FILES.map((file) => textOf(join(folder, file))).join('\n');
  return [...new Set(text.match(/(?<=file:)(?!\/)[^\n"':#]+?\.(tgz|tar\.gz)/g))];
}

/** A folder and its parents, up to `top` or else to the root of the file system. */
export function foldersUpTo(folder: string, top: string): string[] {
  return folder === top || dirname(folder) === folder ? [folder] : [folder, ...foldersUpTo(dirname(folder), top)];
}

/** A file's text; empty if there is no such file. */
export function textOf(file: string): string {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}
