import { sumOf } from '../base/collections.ts';
import { expm1, pow } from '../base/math.ts';

/** Keys that a recording writes equally often. `times` may be a mean. */
export interface WrittenKeys {
  readonly keys: number;
  readonly times: number;
}

/**
 * Estimates how many different keys are written in so many passes of a recording. Within one pass, each write happens
 * with the same chance. Beyond it, new keys first turn up as often as those that were written once (the Good-Turing
 * estimate), and those written twice tell how fast that fades.
 */
export function keysWrittenIn(passes: number, recorded: readonly WrittenKeys[]): number {
  const missChance = Math.max(0, 1 - passes);
  const seen = sumOf(recorded, ({ keys, times }) => keys * (1 - pow(missChance, times)));
  // A mean of 1.3 times stands for keys of which 70 % are written once and 30 % twice.
  const keysWithWrites = (count: number) =>
    sumOf(recorded, ({ keys, times }) => keys * Math.max(0, 1 - Math.abs(times - count)));
  const once = keysWithWrites(1);
  if (passes <= 1 || once === 0) return seen;
  const fading = (2 * keysWithWrites(2)) / once;
  return seen + once * (fading === 0 ? passes - 1 : -expm1(-fading * (passes - 1)) / fading);
}
