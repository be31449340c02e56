import { isObject } from '../../input/fields.ts';
import { messageOf } from '../user-error.ts';
import { type Ambient, swapAmbient } from './ambient.ts';
import { PartFailure, type PartKind } from './part-failure.ts';

/** The methods of custom parts. */
export const calls = [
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
export type Call = (typeof calls)[number];

/**
 * Slots of the pulse, the memory that a worker shares with its watchdog: a counter of outermost calls, and the
 * innermost call.
 */
const COUNT = 0;
const LATEST = 1;

export function createPulse(): Int32Array<SharedArrayBuffer> {
  return new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));
}

/** `count` changes whenever a call begins or ends. */
export function readPulse(pulse: Int32Array): { readonly count: number; readonly running: Call | undefined } {
  const count = Atomics.load(pulse, COUNT);
  return { count, running: count % 2 === 0 ? undefined : calls[Atomics.load(pulse, LATEST)] };
}

let pulse: Int32Array = new Int32Array(2);
/** The running call's contract violation. It is kept because the part may catch the error. */
let violation: string | undefined;
/** The violation of the last finished call. */
let lastViolation: string | undefined;
/** Calls nest: a layer passes a request on, and a balancer picks. For each running call, the state of its caller. */
const callers: Caller[] = [];

interface Caller {
  readonly call: number;
  readonly violation: string | undefined;
  readonly ambient: Ambient | undefined;
}

/** Publishes this thread's calls in `shared`. */
export function publishPulseTo(shared: Int32Array): void {
  pulse = shared;
}

/** Keeps the watchdog off a call that has a time limit of its own. */
export function beatPulse(): void {
  Atomics.add(pulse, COUNT, 2);
}

/** Called by forbidden globals. @throws Error if a custom part is running. */
export function refuseInCall(what: string): void {
  if (callers.length > 0) refuse(what);
}

function refuse(what: string): never {
  violation = `used ${what}`;
  throw new Error(violation);
}

/** For code that runs outside virtual time, such as a log format: any date or number would be made up. */
const NO_AMBIENT: Ambient = { random: { next: () => refuse('Math.random') }, nowMs: refuse };

/** Resets the state after a call was terminated. */
export function leaveAllCalls(): void {
  if (callers.length > 0) Atomics.add(pulse, COUNT, 1);
  callers.length = 0;
  swapAmbient(undefined);
}

/** Formats a returned value on one short line. */
export function shown(value: unknown): string {
  if (typeof value !== 'object' || value === null) return outline(value);
  const isList = Array.isArray(value);
  const items = Object.entries(value).map(([key, inner]) => `${isList ? '' : `${key}: `}${outline(inner)}`);
  const more = items.length > MAX_ITEMS ? [`${items.length - MAX_ITEMS} more`] : [];
  const inside = items.length === 0 ? '' : ` ${[...items.slice(0, MAX_ITEMS), ...more].join(', ')} `;
  const kind = value.constructor?.name ?? 'Object';
  return isList ? `[${inside}]` : `${kind === 'Object' ? '' : `${kind} `}{${inside}}`;
}

const MAX_ITEMS = 4;
const MAX_CHARACTERS = 60;

function outline(value: unknown): string {
  if (typeof value === 'string') return `'${JSON.stringify(value.slice(0, MAX_CHARACTERS)).slice(1, -1)}'`;
  if (typeof value === 'bigint') return `${value}n`;
  return value instanceof Object || isObject(value) ? `[${value.constructor?.name ?? 'Object'}]` : String(value);
}

/** Names the allowed alternatives to the forbidden globals. */
function allowedFor(kind: PartKind): string {
  if (kind === 'layer') return 'random, clock and timers that create is given';
  if (kind === 'log format') return 'only what the lines say';
  if (kind === 'figure' || kind === 'check') return 'only events, their times and the record';
  return 'Math.random for chance, Date.now or performance.now for time';
}

/** Runs the calls of one custom part under the watchdog. An exception or a forbidden global fails the variant. */
export class CallWatch {
  readonly #kind: PartKind;
  readonly #name: string;
  readonly #ambient: Ambient;

  constructor(kind: PartKind, name: string, ambient = NO_AMBIENT) {
    this.#kind = kind;
    this.#name = name;
    this.#ambient = ambient;
  }

  /** Must be paired with {@link leave}. */
  enter(call: Call, ambient = this.#ambient): void {
    callers.push({ call: Atomics.load(pulse, LATEST), violation, ambient: swapAmbient(ambient) });
    violation = undefined;
    Atomics.store(pulse, LATEST, calls.indexOf(call));
    if (callers.length === 1) Atomics.add(pulse, COUNT, 1);
  }

  leave(): void {
    const caller = callers.pop();
    lastViolation = violation;
    violation = caller?.violation;
    swapAmbient(caller?.ambient);
    Atomics.store(pulse, LATEST, caller?.call ?? 0);
    if (callers.length === 0) Atomics.add(pulse, COUNT, 1);
  }

  /** Ends a call that returned. @throws PartFailure if it used a forbidden global. */
  settle(call: Call): void {
    if (lastViolation !== undefined) throw this.failure(call, `${lastViolation}; accepted: ${allowedFor(this.#kind)}`);
  }

  thrown(call: Call, error: unknown): PartFailure {
    if (error instanceof PartFailure) return error;
    const what =
      violation === undefined ? `threw: ${messageOf(error)}` : `${violation}; accepted: ${allowedFor(this.#kind)}`;
    return this.failure(call, what, error);
  }

  failure(call: Call, what: string, cause?: unknown): PartFailure {
    return new PartFailure(this.#kind, this.#name, `${call} ${what}`, cause);
  }

  /** Builds the part. @throws PartFailure if it lacks one of these methods. */
  create<Instance extends object>(build: () => Instance, methods: readonly (keyof Instance & string)[]): Instance {
    const built = this.run('create', build);
    const has = (name: keyof Instance & string) => typeof built === 'object' && typeof built?.[name] === 'function';
    const lacking = methods.filter((name) => !has(name));
    if (lacking.length === 0) return built;
    const found =
      typeof built === 'object' && built !== null ? `an object without ${lacking.join(', ')}` : String(built);
    throw this.failure('create', `returned ${found}; accepted: an object with ${methods.join(', ')}`);
  }

  /** Builds a part whose methods are all optional. @throws PartFailure if it has none of them. */
  createAny<Instance extends object>(build: () => Instance, methods: readonly (keyof Instance & string)[]): Instance {
    const built = this.run('create', build);
    if (methods.some((name) => typeof built?.[name] === 'function')) return built;
    throw this.failure('create', `returned ${shown(built)}; accepted: an object with ${methods.join(' or ')}`);
  }

  /** Runs a call off the hot path. */
  run<Result>(call: Call, work: () => Result, ambient?: Ambient): Result {
    this.enter(call, ambient);
    let result: Result;
    try {
      result = work();
    } catch (error) {
      throw this.thrown(call, error);
    } finally {
      this.leave();
    }
    if (result instanceof Promise) {
      // Unhandled, its rejection would end the thread and hide this message.
      result.catch(() => {});
      throw this.failure(call, 'returned a promise; accepted: a function that is not async');
    }
    this.settle(call);
    return result;
  }
}
