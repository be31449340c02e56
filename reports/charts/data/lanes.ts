import { sumOf } from '../../../sim/base/collections.ts';
import { SECOND_MS } from '../../../sim/base/units.ts';
import {
  NEARLY_FULL,
  type PartialRecord,
  type RunRecord,
  requestScopeOf,
  wholeRunQuantileLevelOf,
} from '../../../sim/record/schema.ts';
import { requestTalliesIn } from '../../compare/statistics/harm/incident.ts';
import {
  countRequests,
  outcomesByBucket,
  outcomesOfTally,
  sumOutcomes,
} from '../../compare/statistics/harm/outcomes.ts';
import { bytesInService } from '../../run/holdings.ts';
import type { Moves } from '../../run/moves.ts';
import { viewOf } from '../../run/view.ts';
import { type Bins, ratePerBin, reduceBins } from './bins.ts';
import { courseBetween } from './course.ts';
import { latencySeries } from './latency-series.ts';

/** The series that the run map draws above and below its rows, from the top. */
export const LANE_KINDS = ['fullest', 'copying', 'latency', 'failed', 'unavailable'] as const;
export type LaneKind = (typeof LANE_KINDS)[number];

/** The number of steps into which a long run is cut, apart from its events. */
const LONG_RUN_STEPS = 160;

/** A value that holds from one time to another. If both are equal, it was measured at that moment alone. */
export interface LanePoint {
  readonly fromMs: number;
  readonly toMs: number;
  readonly value: number;
  /** Why data was copied. */
  readonly cause?: string;
}

export type Lanes = { readonly [kind in LaneKind]?: readonly LanePoint[] };

/** The figures whose course the lanes show. */
export interface LaneFigures {
  readonly latency: string;
  readonly availability: string;
}

export function lanesOf(record: RunRecord, bins: Bins, figures: LaneFigures): Lanes {
  return viewOf(record).measured.isWhole ? lanesOfSeries(record, bins, figures) : lanesOfCourse(record, figures);
}

/** Requests count at the time at which they were sent. */
function lanesOfSeries(record: RunRecord, bins: Bins, figures: LaneFigures): Lanes {
  const widthMs = bins.merged * record.buckets.widthMs;
  const points = (values: readonly (number | null)[]) =>
    values.flatMap((value, i) => (value === null ? [] : point(i * widthMs, (i + 1) * widthMs, value)));
  const { op, load } = requestScopeOf(figures.latency);
  return {
    copying: Object.entries(record.ledger.movedBytes).flatMap(([cause, bytes]) =>
      points(ratePerBin(bytes, bins, record.buckets.widthMs).map((rate) => rate || null)).map((each) => ({
        ...each,
        cause,
      })),
    ),
    // If the whole run has too few requests for the percentile, so has each step.
    latency:
      record.figures[figures.latency]?.value === null
        ? []
        : points(latencySeries(record, op, wholeRunQuantileLevelOf(figures.latency) ?? 0.99, bins, load)),
    failed: points(failedShares(record, bins, figures.availability)),
  };
}

/** Requests were played only in short stretches, which are points on this axis. */
function lanesOfCourse(record: RunRecord, figures: LaneFigures): Lanes {
  const { endMs, script, moves, stretches, service } = viewOf(record);
  // A step begins at each event, so that no bar rises before its cause.
  const events = script.length < LONG_RUN_STEPS ? script.map(({ startMs }) => startMs) : [];
  const even = Array.from({ length: LONG_RUN_STEPS + 1 }, (_, i) => (i * endMs) / LONG_RUN_STEPS);
  const edgesMs = [...new Set([...even, ...events.filter((ms) => ms < endMs)])].sort((a, b) => a - b);
  const steps = courseBetween(moves.course, edgesMs);
  const { leastAvailableAtMs: worstMs } = service;
  const leastAvailable = record.figures['worstAvailability']?.value ?? 1;
  return {
    copying: steps.flatMap(({ fromMs, toMs, movedBytes }) =>
      sharesOfCauses(moves, fromMs, toMs)
        .filter(() => movedBytes >= 1)
        .map(({ cause, share }) => ({
          ...point(fromMs, toMs, (share * movedBytes * SECOND_MS) / (toMs - fromMs)),
          cause,
        })),
    ),
    latency: stretches.flatMap(({ atMs, latencies: { [figures.latency]: ms } }) =>
      ms === undefined ? [] : point(atMs, atMs, ms),
    ),
    failed: worstMs === undefined || leastAvailable === 1 ? [] : [point(worstMs, worstMs, 1 - leastAvailable)],
    unavailable: steps.flatMap(({ fromMs, toMs, unavailable }) =>
      unavailable > 0 ? point(fromMs, toMs, unavailable) : [],
    ),
    fullest: fullestDisk(record),
  };
}

function point(fromMs: number, toMs: number, value: number): LanePoint {
  return { fromMs: Math.round(fromMs), toMs: Math.round(toMs), value: Number(value.toPrecision(3)) };
}

/** The share of the requests of a figure that failed in each bin; null where none did. */
function failedShares(record: PartialRecord, bins: Bins, figure: string): (number | null)[] {
  const scope = requestScopeOf(figure);
  const ofLoad = (bucket: number) =>
    sumOutcomes(requestTalliesIn(record, [bucket], scope).map((tally) => outcomesOfTally(tally, undefined)));
  const outcomes = outcomesByBucket(record).map((all, bucket) => (scope.load === '' ? all : ofLoad(bucket)));
  return reduceBins(outcomes, bins, sumOutcomes).map((each) => each.lost / countRequests(each) || null);
}

/** Divides the copying of a time among the causes of its moves. A record may list only the first moves. */
function sharesOfCauses({ transfers, omitted }: Moves, fromMs: number, toMs: number) {
  const running = transfers.flatMap(({ cause, bytes, startMs, endMs: doneMs }) => {
    const endMs = doneMs ?? toMs;
    const sharedMs = Math.min(toMs, endMs) - Math.max(fromMs, startMs);
    return sharedMs > 0 && bytes > 0 ? { cause, bytes: (bytes * sharedMs) / (endMs - startMs) } : [];
  });
  const bytesOf = (some: typeof running) => sumOf(some, ({ bytes }) => bytes);
  if (running.length === 0 && (omitted > 0 || transfers.length === 0)) return [{ cause: 'moves', share: 1 }];
  return Array.from(
    Map.groupBy(running, ({ cause }) => cause),
    ([cause, own]) => ({ cause, share: bytesOf(own) / bytesOf(running) }),
  );
}

/**
 * The fill of whichever disk is fullest, if data grows or room is short. It is left out if the answer takes its fills
 * from the real store's placement, which the simulated course would contradict.
 */
function fullestDisk(record: RunRecord): LanePoint[] {
  const { fill, moves, model, endMs } = viewOf(record);
  const { endState, addedBytes = 0, peak } = fill;
  const holdings = model?.holdings;
  const isShort = moves.obstacle?.kind === 'space' || (peak?.fill ?? 0) >= NEARLY_FULL;
  const isAsked = record.scenario.slo.some(({ figure }) => figure === 'fullestDisk');
  if (!holdings || endState || !fill.isMeaningful || !(addedBytes > 0 || isShort || isAsked)) return [];
  const disks = holdings.nodes.map((node) => ({ bytes: bytesInService(node), capacity: node.capacityBytes ?? 1 }));
  const samples = holdings.atMs.map((atMs, i) => {
    const fills = disks.map(({ bytes, capacity }) => (bytes[i] ?? 0) / capacity);
    return point(atMs, atMs, Math.max(0, ...fills));
  });
  // The samples end with the last change of the data, and the traffic may last longer.
  const last = samples.at(-1);
  const end = last && point(endMs, endMs, last.value);
  if (end && end.fromMs > last.fromMs) samples.push(end);
  if (!peak) return samples;
  // The peak that the answer names mostly lies between two samples.
  const highest = point(peak.atMs, peak.atMs, peak.fill);
  return [...samples.filter(({ fromMs }) => fromMs !== highest.fromMs), highest].sort((a, b) => a.fromMs - b.fromMs);
}
