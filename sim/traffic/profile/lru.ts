/**
 * Hit ratio of an LRU cache that holds `capacity` objects, starts empty and admits everything: a measure of temporal
 * locality.
 *
 * @param keys - The key of each request, as a small integer.
 */
export function lruHitRatio(keys: ArrayLike<number>, capacity: number): number {
  let highest = 0;
  for (let i = 0; i < keys.length; i++) highest = Math.max(highest, keys[i] ?? 0);
  const lastUse = new Int32Array(highest + 1).fill(-1);
  let hits = 0;
  let size = 0;
  // The cache holds the keys whose last use is at or after this position.
  let oldest = 0;
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i] ?? 0;
    if ((lastUse[key] ?? -1) >= oldest) hits++;
    else if (size < capacity) size++;
    else {
      while (lastUse[keys[oldest] ?? 0] !== oldest) oldest++;
      oldest++;
    }
    lastUse[key] = i;
  }
  return hits / keys.length;
}
