import { getHeapStatistics } from 'node:v8';
import { FieldError, UserError } from '../../base/errors.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import { loadsByPath } from '../../traffic/schema.ts';
import type { TrialScenario } from '../schema/scenario-schema.ts';
import { storesAllKeys, whyWindowsStoreAll } from './stored-keys.ts';

/**
 * Heap bytes per key (in metadata and checks) and per replica of a key's first block. Both are slightly below the
 * measured values, so that no store that fits is refused.
 */
const KEY_BYTES = 250;
const REPLICA_BYTES = 230;

/**
 * Refuses a key space that surely does not fit into the heap. Otherwise the fill would run for minutes and then fail.
 *
 * @throws UserError
 */
export function checkKeySpaceFitsHeap(
  plan: Pick<TrafficPlan, 'keyCount' | 'keySpace'>,
  replication: number,
  limitBytes = heapLimitBytes(),
): void {
  const bytesOfKey = KEY_BYTES + replication * REPLICA_BYTES;
  if (plan.keyCount * bytesOfKey <= limitBytes) return;
  let bytes = plan.keyCount * KEY_BYTES;
  for (const { sizeBytes } of plan.keySpace) {
    // An empty object has no block.
    if (sizeBytes > 0) bytes += replication * REPLICA_BYTES;
    if (bytes > limitBytes) throw new UserError(`traffic: ${tooManyKeys(plan.keyCount, bytesOfKey, limitBytes)}`);
  }
}

/**
 * Refuses key counts that are too large for the heap, without opening the traffic, which takes time.
 * @throws UserError
 */
export function checkKeyCountsFitHeap(file: string, scenario: TrialScenario): void {
  if (!storesAllKeys(scenario)) return;
  const limitBytes = heapLimitBytes();
  const why = whyWindowsStoreAll(scenario);
  const remark = why ? `With ${why}, every key is stored` : 'A long run (cluster.stored) takes any number';
  for (const [path, load] of loadsByPath(scenario.traffic)) {
    if (!('keys' in load) || load.keys.count * KEY_BYTES <= limitBytes) continue;
    const issue = tooManyKeys(load.keys.count, KEY_BYTES + 3 * REPLICA_BYTES, limitBytes);
    throw new FieldError([{ file, path: `${path}.keys.count`, problem: `${issue}. ${remark}` }]);
  }
}

function tooManyKeys(count: number, bytesOfKey: number, limitBytes: number): string {
  const fewer = `fewer than ${Math.floor(limitBytes / bytesOfKey)} keys`;
  const limit = describeLimit(limitBytes, 3 * count * bytesOfKey, fewer);
  return `found ${count} keys, too many for ${limit}`;
}

/** Explains the error of a thread that ran out of memory; returns undefined for other errors. */
export function describeOutOfMemory(error: unknown): string | undefined {
  if (!(error instanceof Error && 'code' in error && error.code === 'ERR_WORKER_OUT_OF_MEMORY')) return undefined;
  const limitBytes = heapLimitBytes();
  return `out of memory at ${describeLimit(limitBytes, 2 * limitBytes, 'fewer or smaller objects, fewer puts')}`;
}

function heapLimitBytes(): number {
  return getHeapStatistics().heap_size_limit;
}

function describeLimit(limitBytes: number, wantedBytes: number, less: string): string {
  const mebibytes = (bytes: number) => Math.round(bytes / (1024 * 1024));
  return `Node's heap limit of ${mebibytes(limitBytes)} MiB; accepted: ${less}, or NODE_OPTIONS=--max-old-space-size=${mebibytes(wantedBytes)} if the machine has that many MiB for each of --jobs`;
}
