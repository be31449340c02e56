import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { isInPluginCall } from '../call-guard.ts';
import { callerFilesOf, isEvenkeelFile, isInNodeModules, isUserCodeFile } from './call-stack.ts';
import { onNewCodeVersion } from './reload.ts';

/**
 * Records which files and environment variables custom code and its packages read, since the trial cache must notice
 * when they change.
 */

export interface ExternalRead {
  /** The read as text, such as `process.env.DEBUG` or `fs.readFileSync('tuning.json')`. */
  readonly what: string;
  /** The custom files on the call stack, up to the nearest call from evenkeel. Empty if the callers are unknown. */
  readonly callers: readonly string[];
}

/** Limits custom code's reads: capturing a call stack is slow, and an algorithm may read a variable in every pick. */
const MAX_READS = 1_000;

/** The first read of each list of callers. */
const reads = new Map<string, ExternalRead>();
let customReads = 0;
let isObserving = false;

onNewCodeVersion(() => {
  reads.clear();
  customReads = 0;
});

/** The reads since the code was loaded, because a module may keep a value that it read during an earlier trial. */
export function recordedExternalReads(): readonly ExternalRead[] {
  return [...reads.values()];
}

/** Starts recording reads of files and environment variables. Worker threads call this before they load custom code. */
export function observeExternalReads(): void {
  if (isObserving) return;
  isObserving = true;
  for (const [name, holder] of Object.entries({ fs, 'fs.promises': fs.promises, os }))
    for (const method of Object.keys(holder)) observeCalls(holder, method, `${name}.${method}`);
  for (const method of ['cwd', 'dlopen', 'getBuiltinModule', 'loadEnvFile'])
    observeCalls(process, method, `process.${method}`);
  observeCalls(globalThis, 'fetch', 'fetch');
  observeEnvironment();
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
 * Records a read unless evenkeel or a module loader made it. The observing wrapper must call this directly, since one
 * stack frame is skipped.
 */
function noteRead(what: string): void {
  if (customReads > MAX_READS) return;
  const [_observer, ...stack] = callerFilesOf(noteRead);
  if (stack[0] === undefined || !isUserCodeFile(stack[0])) return;
  // Frames beyond the first of evenkeel's are ignored: importing evenkeel does not make its packages' reads custom.
  const end = stack.findIndex(isEvenkeelFile);
  const callers = [...new Set((end === -1 ? stack : stack.slice(0, end)).filter(isUserCodeFile))];
  // Once evenkeel is installed, its own packages look like custom code, and `yaml` reads a variable for each token.
  if (isInPluginCall() || !callers.every(isInNodeModules)) customReads++;
  // Reads beyond the limit are not recorded, so the last entry names no caller and thus counts against every file.
  const read = { what, callers: customReads > MAX_READS ? [] : callers };
  const key = read.callers.join('\0');
  if (!reads.has(key)) reads.set(key, read);
}
