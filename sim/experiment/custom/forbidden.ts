import { refuseInCall } from './call-watch.ts';

/** Undo functions of the replaced globals, to be called last first. */
const replaced: (() => void)[] = [];

/** Returns a function that undoes the replacement. */
function replace(holder: object, name: string, value: unknown): () => void {
  const original = Reflect.getOwnPropertyDescriptor(holder, name);
  Reflect.defineProperty(holder, name, { value, configurable: true, writable: true });
  return () =>
    original === undefined ? Reflect.deleteProperty(holder, name) : Reflect.defineProperty(holder, name, original);
}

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
 * From now on, a custom part on this thread fails its variant if it uses `Math.random`, the clock or timers of the machine.
 * All other code may use them. To be called on worker threads before a custom part is loaded.
 */
export function forbidNondeterminism(): void {
  if (replaced.length > 0) return;
  refuse(Math, 'random', 'Math.random');
  refuse(performance, 'now', 'performance.now');
  refuse(process.hrtime, 'bigint', 'process.hrtime.bigint');
  refuse(crypto, 'getRandomValues', 'crypto.getRandomValues');
  // A trial runs in virtual time without yielding, so these callbacks would never run in it.
  for (const name of ['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask']) refuse(globalThis, name, name);
  refuse(process, 'exit', 'process.exit');
  refuse(Date, 'now', 'Date.now');
  const refusingDate = new Proxy(Date, {
    construct(target, args, newTarget) {
      if (args.length === 0) refuseInCall('new Date()');
      return Reflect.construct(target, args, newTarget);
    },
    apply(target, self, args) {
      refuseInCall('Date()');
      return Reflect.apply(target, self, args);
    },
  });
  replaced.push(replace(globalThis, 'Date', refusingDate));
}

/** Runs `work` under {@link forbidNondeterminism}, and leaves the thread as it was. */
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
  const restore = watched.map(([holder, name, what]) => {
    const inner: (...args: readonly unknown[]) => unknown = Reflect.get(holder, name);
    const watching = (...args: readonly unknown[]) => {
      // The compiler uses them too, for this module and for those that it imports.
      const [callers] = String(new Error().stack).split('node:internal/modules');
      if (callers?.includes(file))
        throw new Error(`it uses ${what} while it is loaded; accepted: context.random and context.nowMs`);
      return Reflect.apply(inner, holder, args);
    };
    return replace(holder, name, watching);
  });
  try {
    return await load();
  } finally {
    for (const undo of restore) undo();
  }
}

/** Makes the built-in objects of this thread read-only. An algorithm that changed them would spoil the trials of the others. */
export function freezeBuiltIns(): void {
  for (const { prototype } of [Map, Set, String, Number, Boolean]) Object.freeze(prototype);
  Object.freeze(Math);
  Object.freeze(JSON);
  // With a frozen prototype, V8 takes its slow path for every store into an array or typed array.
  lockMethods(Array.prototype);
  lockMethods(Object.getPrototypeOf(Uint8Array.prototype));
}

/** Leaves out `constructor` and the iterator: redefining them switches off the fast paths of `map`, `slice` and spread. */
function lockMethods(prototype: object): void {
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(prototype)))
    if (typeof value === 'function' && name !== 'constructor')
      Object.defineProperty(prototype, name, { writable: false, configurable: false });
  // V8 has turned it into a hash table, whose methods it does not inline. Using it as a prototype again undoes that.
  Object.setPrototypeOf({}, prototype);
}
