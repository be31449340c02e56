import { cos, ln } from '../base/math.ts';
import type { RandomStream } from '../host.ts';
import { mixPair, seedOf, toUnit } from './hash.ts';

/** A random stream for scanning the traffic ahead of a trial, without touching the trial's own streams. */
export function previewStream(purpose: string): RandomStream {
  const seed = seedOf(purpose);
  let drawn = 0;
  const next = () => toUnit(mixPair(seed, drawn++));
  return {
    next,
    below: (bound) => Math.floor(next() * bound),
    exponential: (mean) => -mean * ln(next()),
    normal: () => Math.sqrt(-2 * ln(next())) * cos(2 * Math.PI * next()),
  };
}
