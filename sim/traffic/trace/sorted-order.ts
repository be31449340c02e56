/**
 * The order that sorts these values, ascending and stable, as indices. A merge sort of the runs that are in order
 * already, which is what a log consists of: a few late lines cost next to nothing. `Array.sort` would box each of
 * millions of values.
 */
export function sortedOrder(values: Float64Array): Uint32Array {
  const order = new Uint32Array(values.length);
  for (let i = 0; i < order.length; i++) order[i] = i;
  let ends = runEnds(values);
  const spare = new Uint32Array(ends.length > 1 ? values.length : 0);
  while (ends.length > 1) {
    // Merge each pair of neighbouring runs in place.
    let count = 0;
    let from = 0;
    for (let i = 0; i < ends.length; i += 2) {
      const middle = ends[i] ?? 0;
      const until = ends[i + 1] ?? middle;
      merge(values, order, spare, from, middle, until);
      ends[count++] = until;
      from = until;
    }
    ends = ends.subarray(0, count);
  }
  return order;
}

/** Where each run of ascending values ends. */
function runEnds(values: Float64Array): Uint32Array {
  let count = 1;
  for (let i = 1; i < values.length; i++) if ((values[i] ?? 0) < (values[i - 1] ?? 0)) count++;
  const ends = new Uint32Array(count);
  let run = 0;
  for (let i = 1; i < values.length; i++) if ((values[i] ?? 0) < (values[i - 1] ?? 0)) ends[run++] = i;
  ends[run] = values.length;
  return ends;
}

/** Merges two runs that follow each other. */
function merge(
  values: Float64Array,
  order: Uint32Array,
  spare: Uint32Array,
  from: number,
  middle: number,
  until: number,
): void {
  if (middle === until) return;
  const valueAt = (at: number) => values[order[at] ?? 0] ?? 0;
  const second = valueAt(middle);
  // The part of the first run that precedes the second stays in place; the end of the second run that follows the first
  // is never reached.
  const start = firstWhere(from, middle, (at) => valueAt(at) > second);
  spare.set(order.subarray(start, middle));
  const count = middle - start;
  let left = 0;
  let right = middle;
  for (let at = start; left < count; at++) {
    const index = spare[left] ?? 0;
    if (right < until && valueAt(right) < (values[index] ?? 0)) order[at] = order[right++] ?? 0;
    else {
      order[at] = index;
      left++;
    }
  }
}

/** Finds by binary search the first index at which a monotonic condition holds; `until` if there is none. */
export function firstWhere(from: number, until: number, holds: (at: number) => boolean): number {
  let low = from;
  let high = until;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
