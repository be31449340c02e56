import { sumOf } from '../../base/collections.ts';
import { operations, type RecordedOperation } from '../request.ts';
import { firstWhere, sortedOrder } from './sorted-order.ts';
import type { Trace } from './trace.ts';

const LIST = operations.indexOf('list');

/** Key and operation of each request for an object. The key of a listing is a prefix, not an object. */
export function objectRequests({ key, op }: Trace): Pick<Trace, 'key' | 'op'> {
  if (!op.includes(LIST)) return { key, op };
  // `filter` would collect millions of numbers on the heap.
  const keys = key.slice();
  const ops = op.slice();
  let count = 0;
  op.forEach((each, request) => {
    if (each === LIST) return;
    keys[count] = key[request] ?? 0;
    ops[count++] = each;
  });
  return { key: keys.subarray(0, count), op: ops.subarray(0, count) };
}

/** Counts the requests for each key, not counting listings. */
export function requestsByKey({ keys, key, op }: Trace): Uint32Array {
  const counts = new Uint32Array(keys.length);
  key.forEach((index, request) => {
    if (op[request] !== LIST) counts[index] = (counts[index] ?? 0) + 1;
  });
  return counts;
}

/**
 * Counts the requests for each key, and ranks the requested keys from hottest to coldest. Ties keep their order of
 * appearance.
 */
export function tallyKeys(trace: Trace): { readonly counts: Uint32Array; readonly byRank: Uint32Array } {
  const counts = requestsByKey(trace);
  const order = sortedOrder(Float64Array.from(counts, (count) => -count));
  return {
    counts,
    byRank: order.subarray(
      0,
      firstWhere(0, order.length, (rank) => counts[order[rank] ?? 0] === 0),
    ),
  };
}

/** Requests of each operation that occurs. */
export function tallyOperations(op: Uint8Array): Partial<Record<RecordedOperation, number>> {
  const counts = operations.map(() => 0);
  for (const index of op) counts[index] = (counts[index] ?? 0) + 1;
  return byOperation(counts);
}

/** Counts by the names of their operations, without those that are 0. */
export function byOperation(counts: readonly number[]): Partial<Record<RecordedOperation, number>> {
  return Object.fromEntries(operations.map((op, i) => [op, counts[i] ?? 0]).filter(([, count]) => count !== 0));
}

/** Requests in each bin of time. */
export function tallyTimes(timeMs: Float64Array, binMs: number, durationMs: number): number[] {
  const bins = new Array<number>(Math.ceil(durationMs / binMs)).fill(0);
  for (const t of timeMs) {
    const bin = Math.min(bins.length - 1, Math.floor(t / binMs));
    bins[bin] = (bins[bin] ?? 0) + 1;
  }
  return bins;
}

/**
 * Requests per second in each bin. A log ends with a request, so a last bin of a few milliseconds would show a spike.
 * A last bin that is cut short therefore shares one rate with the bin before it.
 */
export function ratesPerBin(
  { binMs, requests }: { readonly binMs: number; readonly requests: readonly number[] },
  durationMs: number,
): number[] {
  const joinedFrom = Math.max(0, requests.length - (durationMs < requests.length * binMs ? 2 : 1));
  const joined = sumOf(requests.slice(joinedFrom), (count) => count) / (durationMs - joinedFrom * binMs);
  return requests.map((count, bin) => 1_000 * (bin < joinedFrom ? count / binMs : joined));
}
