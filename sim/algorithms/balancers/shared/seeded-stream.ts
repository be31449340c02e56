import seedrandom from 'seedrandom';
import { cos, ln } from '../../../base/math.ts';
import type { RandomStream } from '../../../host.ts';

/** A stream for tests and benchmarks of algorithms alone; in a run the host gives the streams. */
export function seededStream(seed: number): RandomStream {
  const next = seedrandom.alea(String(seed));
  return {
    next,
    below: (bound) => Math.floor(next() * bound),
    exponential: (mean) => -mean * ln(1 - next()),
    normal: () => Math.sqrt(-2 * ln(1 - next())) * cos(2 * Math.PI * next()),
  };
}
