import { seededStream } from '../../algorithms/balancers/shared/seeded-stream.ts';
import { murmur3 } from '../../algorithms/hashes/hash.ts';
import type { PlacementNode } from '../../algorithms/placements/placement.ts';
import type { RebalanceView } from '../../algorithms/rebalancers/rebalancer.ts';
import type { RandomStream } from '../../host.ts';

/**
 * The random stream and clock behind `Math.random`, `Date` and `performance.now` while custom code runs. Real libraries
 * use those globals, which must be deterministic in a trial.
 */
export interface Ambient {
  readonly random: Pick<RandomStream, 'next'>;
  /** @param reader - The name of the global that reads the clock, for error messages. */
  nowMs(reader: string): number;
}

/** The date at time 0. Libraries take a timestamp of 0 for "never", which must lie far in the past. */
export const EPOCH_MS = Date.UTC(2025, 0, 1);

let current: Ambient | undefined;
let isInstalled = false;

/**
 * Switches the source of randomness and time, and returns the previous source for the caller to restore. Undefined
 * selects the machine's real randomness and clock.
 */
export function swapAmbient(ambient: Ambient | undefined): Ambient | undefined {
  const before = current;
  current = ambient;
  return before;
}

export function hasAmbient(): boolean {
  return isInstalled && current !== undefined;
}

/** Runs synchronous `work` with the random stream and clock of `ambient`. */
export function withAmbient<Result>(ambient: Ambient, work: () => Result): Result {
  installAmbient();
  const before = swapAmbient(ambient);
  try {
    return work();
  } finally {
    swapAmbient(before);
  }
}

/**
 * Permanently replaces `Math.random`, `Date` and `performance.now` on this thread. They behave as before while no
 * custom code runs. Call this before loading custom code, since a library may keep references to the functions. Real
 * clusters never call it.
 */
export function installAmbient(): void {
  if (isInstalled) return;
  isInstalled = true;
  const { random } = Math;
  const { now } = Date;
  const elapsedMs = performance.now.bind(performance);
  const dateMs = (reader: string) => (current === undefined ? now() : EPOCH_MS + Math.floor(current.nowMs(reader)));
  replaceProperty(Math, 'random', () => (current === undefined ? random() : current.random.next()));
  replaceProperty(performance, 'now', () => (current === undefined ? elapsedMs() : current.nowMs('performance.now')));
  replaceProperty(Date, 'now', () => dateMs('Date.now'));
  const ambientDate = new Proxy(Date, {
    construct: (target, args, newTarget) =>
      Reflect.construct(target, args.length === 0 ? [dateMs('new Date()')] : args, newTarget),
    apply: (target) => String(new target(dateMs('Date()'))),
  });
  replaceProperty(Date.prototype, 'constructor', ambientDate);
  replaceProperty(globalThis, 'Date', ambientDate);
}

/** Replaces a property of an object, and returns a function that restores it. */
export function replaceProperty(holder: object, name: string, value: unknown): () => void {
  const original = Reflect.getOwnPropertyDescriptor(holder, name);
  Reflect.defineProperty(holder, name, { value, configurable: true, writable: true });
  return () =>
    original === undefined ? Reflect.deleteProperty(holder, name) : Reflect.defineProperty(holder, name, original);
}

/**
 * Randomness and time for code that has no random stream of its own. The seed is a hash of `input`, computed at the
 * first draw, since most code never draws.
 */
export function ambientSeededBy(input: () => unknown, nowMs: () => number): Ambient {
  let stream: RandomStream | undefined;
  const next = () => {
    stream ??= seededStream(murmur3(JSON.stringify(input()), 0));
    return stream.next();
  };
  return { random: { next }, nowMs };
}

/**
 * Randomness and time for a placement. A placement must be a pure function, so its input is the seed and the clock
 * stands still. Different nodes give different draws: a join reshuffles a ring with random points, as in production.
 */
export function placementAmbient(nodes: readonly PlacementNode[], partition?: number): Ambient {
  return ambientSeededBy(
    () => [nodes.map(({ id, weight }) => [id, weight]), partition],
    () => 0,
  );
}

/**
 * Randomness and time for a rebalancer, both derived from its view of the cluster. There is no view during `create`.
 */
export function rebalancerAmbient(view?: RebalanceView): Ambient {
  return ambientSeededBy(
    () => [view?.nowMs, view?.partitions.map(({ replicas }) => replicas)],
    () => view?.nowMs ?? 0,
  );
}
