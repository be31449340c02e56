import { meanOf } from '../../../sim/base/collections.ts';
import { DAY_MS, SECOND_MS } from '../../../sim/base/units.ts';
import { type Notice, notice } from '../../../sim/notices/notice.ts';
import type { StoreFacts } from '../../../sim/notices/store.ts';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { viewOf } from '../../run/view.ts';
import { hasGapThatMatters, rowOf, type Scorecard } from '../statistics/scorecard.ts';
import type { DecidedComparison } from './topic.ts';

const MONTH_S = (30 * DAY_MS) / SECOND_MS;

type Volumes = StoreFacts['bytes-between-zones']['moves'];

/** The bytes between zones as a bill shows them, where variants differ: a month of the requests, and all moves. */
export function zoneTrafficNotices({ scorecard, decision, records }: DecidedComparison): Notice[] {
  const told = [...(decision.front?.leaders ?? decision.leaders).slice(0, 1), scorecard.baseline];
  const requests = volumesOf(scorecard, 'bytesBetweenZonesPerOp', told, (variant) => {
    const rate = meanOf(records.filter((record) => record.variant.name === variant).flatMap(requestRateOf));
    return rate ? MONTH_S * rate : undefined;
  });
  const moves = volumesOf(scorecard, 'bytesMovedBetweenZones', told, () => 1);
  return requests.length + moves.length > 0 ? [notice('bytes-between-zones', 'decisive', { requests, moves })] : [];
}

/** The mean rate at which requests are sent. A long run's goodput may be that of its worst window. */
function requestRateOf(record: RunRecord): number | [] {
  const { load } = viewOf(record).model ?? {};
  if (load) return meanOf(load.requestsPerS) ?? [];
  const goodput = record.figures['goodputPerS']?.value;
  const availability = record.figures['availability']?.value;
  return goodput && availability ? goodput / availability : [];
}

/** The volumes of the lowest and the highest variant and of those that are `told`, the lowest first. */
function volumesOf(
  scorecard: Scorecard,
  figure: string,
  told: readonly string[],
  timesOf: (variant: string) => number | undefined,
): Volumes {
  const row = rowOf(scorecard, figure);
  if (row === undefined || !hasGapThatMatters(row)) return [];
  const all = row.cells
    .flatMap(({ variant, mean, atLeast }) => {
      const times = timesOf(variant);
      return mean === null || times === undefined ? [] : { variant, bytes: mean * times, atLeast };
    })
    .sort((a, b) => a.bytes - b.bytes);
  return all.length < 2
    ? []
    : all.filter(({ variant }, i) => i === 0 || i === all.length - 1 || told.includes(variant));
}
