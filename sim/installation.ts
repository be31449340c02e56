import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';

/**
 * Locates evenkeel's files. It runs from its sources (tests), from a program built in a checkout, or from an installed
 * package.
 */

/** The build sets this to the path from the program's folder to {@link HOME}. */
declare const BUILT_HOME: string;

const here = resolve(fileURLToPath(import.meta.url), '..');
const builtHome = typeof BUILT_HOME === 'string' ? BUILT_HOME : undefined;

/** Folder of the built program that this process runs. Undefined where the sources run as they are. */
export const programFolder: string | undefined = builtHome === undefined ? undefined : here;

/**
 * The folder of evenkeel's package.json. Worker threads inherit it, since their code may be bundled into a temporary
 * folder.
 */
export const HOME = String(getEnvironmentData('evenkeel-home') ?? resolve(here, builtHome ?? '..'));
setEnvironmentData('evenkeel-home', HOME);

/** The folder of the built program in an installed package, which ships without the source tree. */
export const PACKAGED_PROGRAM = join(HOME, '.built');
export const isPackaged = programFolder === PACKAGED_PROGRAM;

/** The module that lets a process or thread import TypeScript. */
export const TYPESCRIPT_LOADERS = pathToFileURL(join(HOME, 'sim/experiment/typescript-loaders.mjs')).href;

/** The index of the manual, as a path from {@link HOME}. */
export const MANUAL = 'sim/docs/README.md';

export function version(): string {
  return String(JSON.parse(readFileSync(join(HOME, 'package.json'), 'utf8')).version);
}

/** Whether `root` is evenkeel's own checkout rather than a user's project. */
export function isCheckout(root: string): boolean {
  return !isPackaged && resolve(root) === HOME;
}

/**
 * How the user starts a command, for hints and replay commands. `--no-install` keeps npx from fetching an unrelated
 * package of this name.
 *
 * @param script - The checkout's npm script for the command, if it has one.
 */
export function commandLine(command: string, script?: string): string {
  // Yarn's Plug'n'Play has no node_modules folder in which npx could find evenkeel.
  if (process.versions['pnp'] !== undefined) return `yarn evenkeel ${command}`;
  if (!isCheckout(process.cwd())) return `npx --no-install evenkeel ${command}`;
  return script === undefined ? `npm run evenkeel -- ${command}` : `npm run ${script} --`;
}

/**
 * Returns the built file for an entry point that `cli/package/build.mjs` lists, given its source path from
 * {@link HOME}. Undefined if this process runs from the sources.
 */
export function builtEntry(entry: string): string | undefined {
  return programFolder && join(programFolder, entry.replaceAll('/', '-').replace(/\.\w+$/, '.mjs'));
}

/** Arguments for `node` that run an entry point in a process of its own. */
export function nodeArguments(entry: string): readonly string[] {
  const built = builtEntry(entry);
  return built === undefined ? ['--import', TYPESCRIPT_LOADERS, join(HOME, entry)] : [built];
}
