import { harmedRequests } from '../../../reports/compare/answer.ts';
import { MIN_AMOUNT } from '../../../reports/compare/statistics/harm/gaps.ts';
import { meanOf } from '../../collections.ts';
import type { ProbeRecord } from '../../experiment/observation/probe.ts';
import type { Remedy } from '../../record/schema.ts';
import { OVERLOAD_FACTOR } from './overload.ts';

type Runs = readonly ProbeRecord[];

/** Lower than the ratio that picks a winner: a cure should not lose more at all, beyond chance. */
const MIN_RATIO = 1.1;
/** Overload is played on one seed, and its losses vary more. */
const MIN_LOST_IN_OVERLOAD = 20;

/** Whether a change loses more requests of a load, by a ratio and a least count, which calm time leaves as they are. */
export function losesMore(availability: string, before: Runs, after: Runs, least = MIN_AMOUNT.lost): boolean {
  const lostShare = (runs: Runs) => 1 - meanShare(availability, runs);
  if (lostShare(after) <= MIN_RATIO * lostShare(before)) return false;
  const lost = meanOf(after.map((run) => harmedRequests(run, availability))) ?? 0;
  // A closed loop sends more when it is answered sooner, so the earlier losses are scaled to the same traffic.
  return Math.round(lost * (1 - lostShare(before) / lostShare(after))) >= least;
}

export function judgeOverload(before: Runs, after: Runs): Remedy['overload'] {
  return {
    factor: OVERLOAD_FACTOR,
    before: meanShare('availability', before),
    after: meanShare('availability', after),
    isWorse: losesMore('availability', before, after, MIN_LOST_IN_OVERLOAD),
  };
}

function meanShare(availability: string, runs: Runs): number {
  return meanOf(runs.map(({ figures }) => figures[availability]?.value ?? null)) ?? 0;
}
