import { failIfInPluginCall } from './call-guard.ts';
import { installDeterministicGlobals, replaceProperty } from './deterministic-globals.ts';

/** Functions that restore the replaced globals, to be called in reverse order. */
const replaced: (() => void)[] = [];

/** Wraps a function so that it throws while a plugin runs. */
function forbidInCustomCode(holder: object, name: string, what: string): void {
  const original: unknown = Reflect.get(holder, name);
  if (typeof original !== 'function') throw new Error(`there is no ${what}`);
  const refusing = new Proxy(original, {
    apply: (target, self, args) => {
      failIfInPluginCall(what);
      return Reflect.apply(target, self, args);
    },
  });
  replaced.push(replaceProperty(holder, name, refusing));
}

/**
 * From now on, a plugin on this thread fails its variant if it uses timers, or randomness or a clock that has no
 * deterministic replacement. All other code may use them. Worker threads call this before they load custom code.
 */
export function forbidNondeterminism(): void {
  if (replaced.length > 0) return;
  installDeterministicGlobals();
  forbidInCustomCode(process.hrtime, 'bigint', 'process.hrtime.bigint');
  forbidInCustomCode(crypto, 'getRandomValues', 'crypto.getRandomValues');
  // A trial runs in virtual time without yielding, so these callbacks would never run in it.
  for (const name of ['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask'])
    forbidInCustomCode(globalThis, name, name);
  forbidInCustomCode(process, 'exit', 'process.exit');
}

/** Runs `work` under {@link forbidNondeterminism}, and lifts the ban afterwards. */
export function withoutNondeterminism<Result>(work: () => Result): Result {
  if (replaced.length > 0) return work();
  forbidNondeterminism();
  try {
    return work();
  } finally {
    allowNondeterminism();
  }
}

/** Undoes {@link forbidNondeterminism}. */
export function allowNondeterminism(): void {
  for (let undo = replaced.pop(); undo !== undefined; undo = replaced.pop()) undo();
}

/**
 * Makes the built-in objects of this thread read-only. An algorithm that changed them would spoil the trials of the
 * others.
 */
export function freezeBuiltIns(): void {
  for (const { prototype } of [Map, Set, String, Number, Boolean]) Object.freeze(prototype);
  Object.freeze(Math);
  Object.freeze(JSON);
  // With a frozen prototype, V8 takes its slow path for every store into an array or typed array.
  lockMethods(Array.prototype);
  lockMethods(Object.getPrototypeOf(Uint8Array.prototype));
}

/**
 * Makes a prototype's methods read-only, except `constructor` and the iterator: redefining those two switches off V8's
 * fast paths for `map`, `slice` and spread.
 */
function lockMethods(prototype: object): void {
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(prototype)))
    if (typeof value === 'function' && name !== 'constructor')
      Object.defineProperty(prototype, name, { writable: false, configurable: false });
  // V8 has now turned the prototype into a hash table and no longer inlines its methods. Using it as a prototype again
  // makes it fast.
  Object.setPrototypeOf({}, prototype);
}
