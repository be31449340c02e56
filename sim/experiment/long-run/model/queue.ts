import { lowestEnough } from '../../../base/bisection.ts';
import { sumOf } from '../../../base/collections.ts';
import { exp } from '../../../base/math.ts';

/**
 * A disk or link serves first come, first served, so all its work waits equally long. Each kind of work keeps only so
 * much in the queue, and by Little's law slows down as that wait grows. The wait settles where the device is just full.
 */

/** The share of a device's time that one kind of work takes, if everything waits so long in the queue. */
export type Claim = (waitS: number) => number;

/** One operation on a device that has nothing else to do. */
export interface Operation {
  /** How long it keeps the whole device busy. */
  readonly busyS: number;
  /** How long it takes. That is longer on a disk that overlaps its accesses. */
  readonly latencyS: number;
}

/** Finds the wait to about a millionth. */
const BISECTIONS = 20;

/** The share of a device that transfers can get beside the other claims. */
export function shareOfTransfers(transfers: Claim, others: readonly Claim[]): number {
  const total: Claim = (waitS) => transfers(waitS) + sumOf(others, (claim) => claim(waitS));
  if (total(0) <= 1) return transfers(0);
  let longestS = 1e-6;
  while (total(longestS) > 1) longestS *= 4;
  const waitS = lowestEnough(0, longestS, (each) => total(each) <= 1, BISECTIONS);
  return transfers(waitS) / total(waitS);
}

/** Work that always has this many operations at the device. */
export function windowOf(count: number, { busyS, latencyS }: Operation): Claim {
  return (waitS) => (count * busyS) / (waitS + latencyS);
}

/**
 * Group commit keeps one sync in the queue, however many writes wait. The next follows at once, unless no write has
 * arrived meanwhile.
 */
export function syncsOf(writesPerS: number, { busyS, latencyS }: Operation): Claim {
  if (writesPerS <= 0 || busyS === 0) return () => 0;
  return (waitS) => busyS / (waitS + latencyS + exp(-writesPerS * (waitS + latencyS)) / writesPerS);
}

/**
 * The part of their rate that senders keep if each waits for its answer before it sends again, and answers come so much
 * later than usual. This is the interactive response time law.
 */
export function keptRate(senders: number, perS: number, delayS: number): number {
  return 1 / (1 + (perS * Math.max(0, delayS)) / senders);
}
