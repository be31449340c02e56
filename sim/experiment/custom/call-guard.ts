import { messageOf } from '../../base/errors.ts';
import { isObject } from '../../input/fields.ts';
import { type DeterministicGlobals, swapGlobals } from './deterministic-globals.ts';
import { appendMinimalExample } from './minimal-example.ts';
import { PluginError, type PluginKind } from './plugin-error.ts';

/** The methods of plugins. */
export const PLUGIN_METHODS = [
  'create',
  'update',
  'pick',
  'onDone',
  'onFeedback',
  'refresh',
  'replicas',
  'table',
  'plan',
  'serve',
  'whyNone',
  'onEvent',
  'value',
  'finish',
  'handle',
  'director',
  'modifyResponse',
  'onTimer',
  'parse',
] as const;
export type PluginMethod = (typeof PLUGIN_METHODS)[number];

/**
 * Indexes into the watchdog state, the memory that a worker shares with its watchdog. The state holds a counter of the
 * outermost calls' starts and ends, and the method of the innermost call.
 */
export const PROGRESS_COUNTER_SLOT = 0;
const CALL_SLOT = 1;

export function createWatchdogState(): Int32Array<SharedArrayBuffer> {
  return new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));
}

/** Reads which method of custom code a worker is running. `count` changes whenever a call begins or ends. */
export function readWatchdogState(watchdogState: Int32Array): {
  readonly count: number;
  readonly running: PluginMethod | undefined;
} {
  const count = Atomics.load(watchdogState, PROGRESS_COUNTER_SLOT);
  return { count, running: count % 2 === 0 ? undefined : PLUGIN_METHODS[Atomics.load(watchdogState, CALL_SLOT)] };
}

let watchdogState: Int32Array = new Int32Array(2);
/** The contract violation of the running call. It is stored here because custom code may catch the thrown error. */
let violation: string | undefined;
/** The contract violation of the custom call that finished last, if it had one. */
let lastViolation: string | undefined;
/**
 * The saved state of each running call's caller. Calls nest, for example when a layer passes a request to a balancer.
 */
const callers: Caller[] = [];

interface Caller {
  readonly guard: PluginCallGuard;
  readonly call: number;
  readonly violation: string | undefined;
  readonly globals: DeterministicGlobals | undefined;
}

/** Makes this thread report its calls of custom code in `shared`, which the watchdog reads. */
export function publishWatchdogStateTo(shared: Int32Array): void {
  watchdogState = shared;
}

let onPluginRuns: ((plugin: string) => void) | undefined;

/** Names each plugin to `listener` as it gets control. A page in a browser has no shared memory for a watchdog. */
export function reportRunningPluginsTo(listener: typeof onPluginRuns): void {
  onPluginRuns = listener;
}

/** Signals progress to the watchdog, during a call that has its own time limit. */
export function kickWatchdog(): void {
  Atomics.add(watchdogState, PROGRESS_COUNTER_SLOT, 2);
}

/** Whether a method of a plugin is running. */
export function isInPluginCall(): boolean {
  return callers.length > 0;
}

/**
 * Throws if custom code is running. The wrappers of forbidden globals call this.
 *
 * @throws Error if a plugin is running.
 */
export function failIfInPluginCall(what: string): void {
  if (isInPluginCall()) refuse(what);
}

function refuse(what: string): never {
  violation = `used ${what}`;
  throw new Error(violation);
}

/** Refuses randomness and clocks to code that runs outside virtual time, such as a log format. */
const NO_GLOBALS: DeterministicGlobals = { random: { next: () => refuse('Math.random') }, nowMs: refuse };

/** Resets the state after a call was terminated. */
export function leaveAllPluginCalls(): void {
  if (callers.length > 0) Atomics.add(watchdogState, PROGRESS_COUNTER_SLOT, 1);
  callers.length = 0;
  swapGlobals(undefined);
}

/** Formats a returned value on one short line. */
export function formatReturnedValue(value: unknown): string {
  if (typeof value !== 'object' || value === null) return formatShallow(value);
  const isList = Array.isArray(value);
  const items = Object.entries(value).map(([key, inner]) => `${isList ? '' : `${key}: `}${formatShallow(inner)}`);
  const more = items.length > MAX_ITEMS ? [`${items.length - MAX_ITEMS} more`] : [];
  const inside = items.length === 0 ? '' : ` ${[...items.slice(0, MAX_ITEMS), ...more].join(', ')} `;
  const kind = value.constructor?.name ?? 'Object';
  return isList ? `[${inside}]` : `${kind === 'Object' ? '' : `${kind} `}{${inside}}`;
}

const MAX_ITEMS = 4;
const MAX_CHARACTERS = 60;

function formatShallow(value: unknown): string {
  if (typeof value === 'string') return `'${JSON.stringify(value.slice(0, MAX_CHARACTERS)).slice(1, -1)}'`;
  if (typeof value === 'bigint') return `${value}n`;
  return value instanceof Object || isObject(value) ? `[${value.constructor?.name ?? 'Object'}]` : String(value);
}

/** Names the allowed alternatives to the forbidden globals. */
function allowedAlternatives(kind: PluginKind): string {
  if (kind === 'layer') return 'random, clock and timers that create is given';
  if (kind === 'log format') return 'only what the lines say';
  if (kind === 'figure' || kind === 'check') return 'only events, their times and the record';
  return 'Math.random for chance, Date.now or performance.now for time';
}

/** Runs the calls of one plugin under the watchdog. An exception or a forbidden global fails the variant. */
export class PluginCallGuard {
  readonly #kind: PluginKind;
  readonly #name: string;
  readonly #label: string;
  readonly #globals: DeterministicGlobals;
  /** The methods that have returned at least once. */
  readonly #returned = new Set<PluginMethod>();

  constructor(kind: PluginKind, name: string, globals = NO_GLOBALS) {
    this.#kind = kind;
    this.#name = name;
    this.#label = `${kind} "${name}"`;
    this.#globals = globals;
  }

  /** Marks the start of a call into custom code. Must be paired with {@link leave}. */
  enter(call: PluginMethod, globals = this.#globals): void {
    callers.push({
      guard: this,
      call: Atomics.load(watchdogState, CALL_SLOT),
      violation,
      globals: swapGlobals(globals),
    });
    violation = undefined;
    Atomics.store(watchdogState, CALL_SLOT, PLUGIN_METHODS.indexOf(call));
    onPluginRuns?.(this.#label);
    if (callers.length === 1) Atomics.add(watchdogState, PROGRESS_COUNTER_SLOT, 1);
  }

  leave(): void {
    const caller = callers.pop();
    lastViolation = violation;
    violation = caller?.violation;
    swapGlobals(caller?.globals);
    Atomics.store(watchdogState, CALL_SLOT, caller?.call ?? 0);
    const outer = callers.at(-1);
    if (outer === undefined) Atomics.add(watchdogState, PROGRESS_COUNTER_SLOT, 1);
    else onPluginRuns?.(outer.guard.#label);
  }

  /** Checks a call that returned normally. @throws PluginError if the call used a forbidden global. */
  settle(call: PluginMethod): void {
    this.#returned.add(call);
    if (lastViolation !== undefined)
      throw this.failure(call, `${lastViolation}; accepted: ${allowedAlternatives(this.#kind)}`);
  }

  thrown(call: PluginMethod, error: unknown): PluginError {
    if (error instanceof PluginError) return error;
    const what =
      violation === undefined
        ? `threw: ${messageOf(error)}`
        : `${violation}; accepted: ${allowedAlternatives(this.#kind)}`;
    // A TypeError in a method's first call suggests that its author expected other arguments.
    const isMisread = error instanceof TypeError && !this.#returned.has(call);
    return isMisread ? this.wrongForm(call, what, error) : this.failure(call, what, error);
  }

  failure(call: PluginMethod, what: string, cause?: unknown): PluginError {
    return new PluginError(this.#kind, this.#name, `${call} ${what}`, cause);
  }

  /** A failure that comes from not knowing the interface. */
  wrongForm(call: PluginMethod, what: string, cause?: unknown): PluginError {
    return this.failure(call, appendMinimalExample(this.#kind, what), cause);
  }

  /** Builds the plugin. @throws PluginError if the plugin lacks any of `methods`. */
  create<Instance extends object>(build: () => Instance, methods: readonly (keyof Instance & string)[]): Instance {
    const built = this.run('create', build);
    const has = (name: keyof Instance & string) => typeof built === 'object' && typeof built?.[name] === 'function';
    const lacking = methods.filter((name) => !has(name));
    if (lacking.length === 0) return built;
    const found =
      typeof built === 'object' && built !== null
        ? `an object without ${lacking.join(', ')}`
        : formatReturnedValue(built);
    throw this.wrongForm('create', `returned ${found}; accepted: an object with ${methods.join(', ')}`);
  }

  /** Builds a plugin whose methods are all optional. @throws PluginError if it has none of them. */
  createAny<Instance extends object>(build: () => Instance, methods: readonly (keyof Instance & string)[]): Instance {
    const built = this.run('create', build);
    if (methods.some((name) => typeof built?.[name] === 'function')) return built;
    throw this.failure(
      'create',
      `returned ${formatReturnedValue(built)}; accepted: an object with ${methods.join(' or ')}`,
    );
  }

  /** Runs a call into custom code with all checks. Hot paths use `enter` and `leave` instead, which need no closure. */
  run<Result>(call: PluginMethod, work: () => Result, globals?: DeterministicGlobals): Result {
    this.enter(call, globals);
    let result: Result;
    try {
      result = work();
    } catch (error) {
      throw this.thrown(call, error);
    } finally {
      this.leave();
    }
    if (result instanceof Promise) {
      // An unhandled rejection of the promise would end the thread and hide the error below.
      result.catch(() => {});
      throw this.wrongForm(call, 'returned a promise; accepted: a function that is not async');
    }
    this.settle(call);
    return result;
  }
}
