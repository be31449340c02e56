import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { HOME } from '../../../installation.ts';

/** Tells from the call stack whose code is running: the user's, evenkeel's or a module loader's. */

export const OWN_FOLDERS = [
  dirname(fileURLToPath(import.meta.url)),
  ...['sim', 'reports', '.built', '.evenkeel'].map((folder) => join(HOME, folder)),
].map((folder) => folder + sep);

/** Packages that load and run custom code. What they do is not the custom code's doing. */
const LOADERS = /[\\/]node_modules[\\/](tsx|esbuild|get-tsconfig|piscina)[\\/]|\.pnp\.(cjs|loader\.mjs)$/;

/**
 * Matches the frames of Node's module loader. Its cache of source maps reads the environment for each `new Function`,
 * which zod calls for a schema of options.
 */
const NODE_LOADER = /^node:internal\/((modules|bootstrap)\/(?!helpers)|source_map\/source_map_cache)/;

export function isModuleLoaderFile(file: string): boolean {
  return NODE_LOADER.test(file) || LOADERS.test(file);
}

export function isEvenkeelFile(file: string): boolean {
  return OWN_FOLDERS.some((folder) => file.startsWith(folder));
}

export function isUserCodeFile(file: string): boolean {
  return !isModuleLoaderFile(file) && !isEvenkeelFile(file);
}

export function isInNodeModules(file: string): boolean {
  return file.split(sep).includes('node_modules');
}

/** The files of the frames that led to `callee`, nearest first. Of Node's own frames, only the loader's are listed. */
export function callerFilesOf(callee: (...args: never) => unknown, maxFrames = 30): readonly string[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const trace: { stack?: readonly NodeJS.CallSite[] } = {};
  Error.prepareStackTrace = (_error, sites) => sites;
  Error.stackTraceLimit = maxFrames;
  Error.captureStackTrace(trace, callee);
  const sites = trace.stack ?? [];
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return sites
    .flatMap((site) => site.getFileName() || [])
    .filter((file) => !file.startsWith('node:') || NODE_LOADER.test(file))
    .map(modulePathOf);
}

/** A module's file, from its URL or its name in CommonJS. tsx appends queries to both, which are no part of a path. */
export function modulePathOf(module: string): string {
  return (module.startsWith('file:') ? fileURLToPath(module) : module).replace(/\?[\w-]+=[^\\/]*$/, '');
}

/** The custom module whose top level has called evenkeel, directly or through other modules; undefined if none has. */
export function userModuleBeingLoaded(): string | undefined {
  const stack = callerFilesOf(userModuleBeingLoaded, Number.POSITIVE_INFINITY);
  const outside = stack.slice(stack.findIndex((file) => !isEvenkeelFile(file)));
  const end = outside.findIndex((file) => !isUserCodeFile(file));
  return (end === -1 ? outside : outside.slice(0, end)).at(-1);
}
