import { harmedRequests } from '../../../reports/compare/answer.ts';
import { MIN_LARGE_GAP_BY_KIND } from '../../../reports/compare/statistics/harm/gaps.ts';
import { meanOf } from '../../base/collections.ts';
import type { ProbeRecord } from '../../experiment/observation/probe.ts';
import type { Remedy } from '../../record/schema.ts';
import { OVERLOAD_FACTOR } from './overload.ts';

type Runs = readonly ProbeRecord[];

/**
 * A change loses more requests if its loss rate grows by this factor. The factor is lower than the one that ranks
 * variants, since a remedy should add no losses beyond chance.
 */
const MIN_RATIO = 1.1;
/** The minimum number of extra lost requests that counts under overload, where a single seed gives noisy losses. */
const MIN_LOST_IN_OVERLOAD = 20;

/**
 * Whether a change loses more of a load's requests. The test uses a ratio and a minimum count, so its result does not
 * depend on how much fault-free time the run has.
 */
export function losesMoreRequests(
  availability: string,
  before: Runs,
  after: Runs,
  least = MIN_LARGE_GAP_BY_KIND.lost,
): boolean {
  const lostShare = (runs: Runs) => 1 - meanShare(availability, runs);
  if (lostShare(after) <= MIN_RATIO * lostShare(before)) return false;
  const lost = meanOf(after.map((run) => harmedRequests(run, availability))) ?? 0;
  // Closed-loop clients send more when answered sooner, so the losses without the change are scaled to equal traffic.
  return Math.round(lost * (1 - lostShare(before) / lostShare(after))) >= least;
}

export function judgeOverload(before: Runs, after: Runs): NonNullable<Remedy['overload']> {
  return {
    factor: OVERLOAD_FACTOR,
    before: meanShare('availability', before),
    after: meanShare('availability', after),
    isWorse: losesMoreRequests('availability', before, after, MIN_LOST_IN_OVERLOAD),
  };
}

function meanShare(availability: string, runs: Runs): number {
  return meanOf(runs.map(({ figures }) => figures[availability]?.value ?? null)) ?? 0;
}
