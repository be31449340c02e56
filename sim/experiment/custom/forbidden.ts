import { hasAmbient, installAmbient, replace } from './ambient.ts';
import { refuseInCall } from './call-watch.ts';

/** Undo functions of the replaced globals, to be called last first. */
const replaced: (() => void)[] = [];

/** Wraps a function so that it throws while a custom part runs. */
function refuse(holder: object, name: string, what: string): void {
  const original: unknown = Reflect.get(holder, name);
  if (typeof original !== 'function') throw new Error(`there is no ${what}`);
  const refusing = new Proxy(original, {
    apply: (target, self, args) => {
      refuseInCall(what);
      return Reflect.apply(target, self, args);
    },
  });
  replaced.push(replace(holder, name, refusing));
}

/**
 * From now on, a custom part on this thread fails its variant if it uses timers, or a source of chance or time that
 * has no seeded stand-in. All other code may use them. To be called on worker threads before a custom part is loaded.
 */
export function forbidNondeterminism(): void {
  if (replaced.length > 0) return;
  installAmbient();
  refuse(process.hrtime, 'bigint', 'process.hrtime.bigint');
  refuse(crypto, 'getRandomValues', 'crypto.getRandomValues');
  // A trial runs in virtual time without yielding, so these callbacks would never run in it.
  for (const name of ['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask']) refuse(globalThis, name, name);
  refuse(process, 'exit', 'process.exit');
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
 * Loads a custom module. If it kept a random number or a time from loading, each thread would run different code.
 *
 * @throws Error if it reads one
 */
export async function loadDeterministically<Module>(file: string, load: () => Promise<Module>): Promise<Module> {
  // Workers load it a second time, and their built-ins can't be replaced: see freezeBuiltIns.
  if (Object.isFrozen(Math)) return load();
  const watched = [
    [Math, 'random', 'Math.random'],
    [Date, 'now', 'Date.now'],
    [performance, 'now', 'performance.now'],
    [crypto, 'getRandomValues', 'crypto.getRandomValues'],
  ] as const;
  let isLoading = true;
  const restore = watched.map(([holder, name, what]) => {
    const inner: (...args: readonly unknown[]) => unknown = Reflect.get(holder, name);
    const watching = (...args: readonly unknown[]) => {
      // The module has kept this function, perhaps from before the globals were replaced.
      if (!isLoading) return Reflect.apply(hasAmbient() ? Reflect.get(holder, name) : inner, holder, args);
      // The compiler uses them too, for this module and for those that it imports.
      const [callers] = String(new Error().stack).split('node:internal/modules');
      if (callers?.includes(file))
        throw new Error(`it uses ${what} while it is loaded; accepted: using it inside create or a method`);
      return Reflect.apply(inner, holder, args);
    };
    return replace(holder, name, watching);
  });
  try {
    return await load();
  } finally {
    isLoading = false;
    for (const undo of restore) undo();
  }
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
 * Leaves out `constructor` and the iterator: redefining them switches off the fast paths of `map`, `slice` and spread.
 */
function lockMethods(prototype: object): void {
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(prototype)))
    if (typeof value === 'function' && name !== 'constructor')
      Object.defineProperty(prototype, name, { writable: false, configurable: false });
  // V8 has turned it into a hash table, whose methods it does not inline. Using it as a prototype again undoes that.
  Object.setPrototypeOf({}, prototype);
}
