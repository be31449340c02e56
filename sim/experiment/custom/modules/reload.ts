import { createRequire, registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';
import { isInNodeModules, isUserCodeFile, OWN_FOLDERS } from './call-stack.ts';

/**
 * Lets a thread load the user's modules again after an edit. Node keeps a module for good under its URL, so each new
 * load adds its number to the URLs. All of the project's modules are loaded again, since any may hold state.
 */

/** The number of the run under `--watch`, or else 0. A trial's task carries it to the thread. */
let version = 0;
let hasLoaded = false;
/** How often this thread has forgotten the user's modules. */
let reloads = 0;

const listeners: (() => void)[] = [];

export function codeVersion(): number {
  return version;
}

/** Makes this thread forget the user's modules, unless it has this version of them. */
export function setCodeVersion(next: number): void {
  if (next === version) return;
  version = next;
  for (const forget of listeners) forget();
  if (!hasLoaded) return;
  if (reloads++ === 0) passLoadOnToImports();
  const { cache } = createRequire(import.meta.url);
  for (const file of Object.keys(cache)) if (isUserCodeFile(file) && !isInNodeModules(file)) delete cache[file];
}

/** Registers a function that drops what was learnt about the user's modules. */
export function onNewCodeVersion(forget: () => void): void {
  listeners.push(forget);
}

/** The URL by which to import the current version of a user's module. */
export function urlToImport(path: string): string {
  hasLoaded = true;
  return pathToFileURL(path).href + (reloads === 0 ? '' : `?load=${reloads}`);
}

/** Gives a module of the project the load's number of the module that imports it. */
function withLoadOf(parent: string | undefined, url: string, kept: readonly string[]): string {
  const load = /[?&](load=\d+)/.exec(parent ?? '')?.[1];
  if (load === undefined || !url.startsWith('file:') || url.includes(load)) return url;
  for (const folder of kept) if (url.includes(folder)) return url;
  return `${url}${url.includes('?') ? '&' : '?'}${load}`;
}

function passLoadOnToImports(): void {
  const kept = ['/node_modules/', ...OWN_FOLDERS.map((folder) => pathToFileURL(folder).href)];
  registerHooks({
    resolve(specifier, context, next) {
      const parent = context.parentURL;
      const found = next(specifier, context);
      return { ...found, url: withLoadOf(parent, found.url, kept) };
    },
  });
}
