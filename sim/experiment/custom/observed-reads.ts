import fs from 'node:fs';
import { createRequire, isBuiltin, Module, syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { HOME } from '../../installation.ts';

/**
 * Records which files and environment variables custom code and its packages read, since the trial cache must notice
 * when they change.
 */

export interface ObservedRead {
  /** The read as text, such as `process.env.DEBUG` or `fs.readFileSync('tuning.json')`. */
  readonly what: string;
  /** The custom files on the call stack, up to the nearest call from evenkeel. Empty if the callers are unknown. */
  readonly callers: readonly string[];
  /** The module's file, if the read was a `require`. */
  readonly module?: string;
}

/** Modules of Node that read nothing, or whose reads are observed. */
const SAFE_BUILTINS = `assert buffer console constants crypto events fs module os path perf_hooks process punycode
  querystring stream string_decoder timers url util vm zlib`.split(/\s+/);

/** Whether an import is a module of Node that may read unobserved, such as `net` or `child_process`. */
export function readsUnobserved(name: string): boolean {
  return isBuiltin(name) && !SAFE_BUILTINS.includes(name.replace(/^node:|\/.*/g, ''));
}

/** Limits the recorded reads: capturing a call stack is slow, and an algorithm may read a variable in every pick. */
const MAX_READS = 1_000;

const OWN_FOLDERS = [
  dirname(fileURLToPath(import.meta.url)),
  ...['sim', 'reports', '.built', '.evenkeel'].map((folder) => join(HOME, folder)),
].map((folder) => folder + sep);

/** Packages that load and run custom code. Their own reads of files are not the custom code's. */
const LOADERS = /[\\/]node_modules[\\/](tsx|esbuild|get-tsconfig|piscina)[\\/]/;

/** Matches the frames of Node's module loader. Its many reads for one module are recorded as a single read. */
const NODE_LOADER = /^node:internal\/(modules|bootstrap)\/(?!helpers)/;

const reads: ObservedRead[] = [];
let isObserving = false;

/** All reads since the thread started, because a module may keep a value that it read during an earlier trial. */
export function observedReads(): readonly ObservedRead[] {
  return reads;
}

/** Starts recording reads of files and environment variables. Worker threads call this before they load custom code. */
export function observeReads(): void {
  if (isObserving) return;
  isObserving = true;
  for (const [name, holder] of Object.entries({ fs, 'fs.promises': fs.promises, os }))
    for (const method of Object.keys(holder)) observeCalls(holder, method, `${name}.${method}`);
  for (const method of ['cwd', 'dlopen', 'getBuiltinModule', 'loadEnvFile'])
    observeCalls(process, method, `process.${method}`);
  observeCalls(globalThis, 'fetch', 'fetch');
  observeEnvironment();
  observeRequire();
  syncBuiltinESMExports();
}

function observeCalls(holder: object, method: string, name: string): void {
  const original: unknown = Reflect.get(holder, method);
  if (typeof original !== 'function') return;
  const describe = ([first]: readonly unknown[]) =>
    `${name}(${typeof first === 'string' || first instanceof URL ? `'${first}'` : ''})`;
  const observed = new Proxy(original, {
    apply(target, self, args) {
      noteRead(describe(args));
      return Reflect.apply(target, self, args);
    },
    construct(target, args, newTarget) {
      noteRead(describe(args));
      return Reflect.construct(target, args, newTarget);
    },
  });
  Reflect.set(holder, method, observed);
}

function observeEnvironment(): void {
  const observing =
    <Args extends [NodeJS.ProcessEnv, ...PropertyKey[]], Result>(read: (...args: Args) => Result) =>
    (...args: Args) => {
      noteRead(args[1] === undefined ? 'process.env' : `process.env.${String(args[1])}`);
      return read(...args);
    };
  process.env = new Proxy(process.env, {
    get: observing((env: NodeJS.ProcessEnv, name: PropertyKey) => Reflect.get(env, name)),
    has: observing(Reflect.has),
    getOwnPropertyDescriptor: observing(Reflect.getOwnPropertyDescriptor),
    ownKeys: observing(Reflect.ownKeys),
    // With the proxy as its receiver, an assignment would define a property, which the environment refuses.
    set: (env, name, value) => Reflect.set(env, name, value),
  });
}

/**
 * Records calls of `require`, because the bundler that hashes custom code cannot follow a computed path such as
 * `require(folder + name)`.
 */
function observeRequire(): void {
  const original = Module.prototype.require;
  Module.prototype.require = function (this: Module, id: string) {
    if (readsUnobserved(id)) noteRead(id);
    else if (!isBuiltin(id) && !/^evenkeel(\/|$)/.test(id)) noteRead(`require('${id}')`, () => resolveModule(id, this));
    return original.call(this, id);
  };
}

function resolveModule(id: string, { filename }: Module): string | undefined {
  try {
    return createRequire(filename).resolve(id);
  } catch {
    return undefined;
  }
}

/**
 * Records a read unless evenkeel or a module loader made it. The observing wrapper must call this directly, since one
 * stack frame is skipped.
 */
function noteRead(what: string, findModule?: () => string | undefined): void {
  if (reads.length > MAX_READS) return;
  const [_observer, ...stack] = filesOnStack();
  const nearest = stack.find((file) => !file.startsWith('node:') || NODE_LOADER.test(file));
  if (nearest === undefined || !isCustom(nearest)) return;
  const module = findModule?.();
  // Frames beyond the first of evenkeel's are ignored: importing evenkeel does not make its packages' reads custom.
  const end = stack.findIndex(isOwn);
  const callers = [...new Set((end === -1 ? stack : stack.slice(0, end)).filter(isCustom))];
  // Reads beyond the limit are not recorded, so this last entry names no caller and thus counts against every file.
  if (reads.length === MAX_READS) reads.push({ what, callers: [] });
  else reads.push({ what, callers, ...(module !== undefined && { module }) });
}

function isCustom(file: string): boolean {
  return !file.startsWith('node:') && !LOADERS.test(file) && !isOwn(file);
}

function isOwn(file: string): boolean {
  return OWN_FOLDERS.some((folder) => file.startsWith(folder));
}

/** The files of the frames below {@link noteRead}, nearest first. */
function filesOnStack(): readonly string[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const trace: { stack?: readonly NodeJS.CallSite[] } = {};
  Error.prepareStackTrace = (_error, sites) => sites;
  Error.stackTraceLimit = 30;
  Error.captureStackTrace(trace, noteRead);
  const sites = trace.stack ?? [];
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return sites
    .flatMap((site) => site.getFileName() || [])
    .map((file) => (file.startsWith('file:') ? fileURLToPath(file) : file));
}
