import { mean, sum } from 'simple-statistics';
import { isLargeGap } from '../../../reports/compare/statistics/harm/gaps.ts';
import { findIncident, measureHarm } from '../../../reports/compare/statistics/harm/incident.ts';
import {
  countLatencies,
  definitionOf,
  type FigureChange,
  isAbout,
  isDuration,
  isLatency,
  type Remedy,
  type RunRecord,
  requestScopeOf,
  SLOW_REQUEST_COUNT_FIGURES,
  wholeRunQuantileLevelOf,
} from '../../record/schema.ts';
import type { Settings } from '../changed-variant.ts';
import { READ_CACHE_SHARE } from './catalogue.ts';
import { figureChangeOf } from './judge.ts';
import { losesMoreRequests } from './losses.ts';

/** Two runs of the same seed: one without a candidate change, and one with it. */
export interface RunPair {
  readonly before: RunRecord;
  readonly after: RunRecord;
}

/** The figures that count as a remedy's cost, most serious first, each with the share by which it must get worse. */
const PRICED: readonly (readonly [isPriced: (figure: string) => boolean, margin: number])[] = [
  [isTimeToFinish, 0.1],
  // Percentiles above p99 are ignored, since they depend on too few requests.
  [(figure) => requestScopeOf(figure).op !== 'all' && (wholeRunQuantileLevelOf(figure) ?? 1) <= 0.99, 0.1],
  [(figure) => isAbout(figure, 'goodput'), 0.05],
  [(figure) => figure === 'attemptsPerRequest', 0.03],
  [(figure) => figure === 'bytesMoved', 0.1],
];
/** A figure counts as a cost only if it gets worse on at least this share of the seeds; fewer may be chance. */
const MIN_WORSE_SHARE = 0.8;

/**
 * Computes what a remedy costs: added machines, cache, and figures that get worse.
 *
 * @param shown - The runs on the comparison's own seeds, whose means are reported.
 */
export function costOfRemedy(settings: Settings, shown: readonly RunPair[], all: readonly RunPair[]): Remedy['price'] {
  const [first] = shown;
  const count = (role: string, record?: RunRecord) =>
    (role === 'data' ? record?.longRun?.disks.length : undefined) ??
    record?.nodes.filter((node) => node.role === role).length ??
    0;
  const added = (role: string) => count(role, first?.after) - count(role, first?.before);
  const hostsIn = (record?: RunRecord) =>
    new Set(
      (record?.longRun?.disks ?? record?.nodes.filter(({ role }) => role === 'data') ?? []).map(
        ({ id, host = id }) => host,
      ),
    ).size;
  const addsHosts = Object.keys(settings).some((path) => /^cluster\.data\.(groups\..+\.)?hosts$/.test(path));
  const figures = PRICED.flatMap(([isPriced, margin]) =>
    Object.entries(first?.before.figures ?? {})
      .filter(([figure, { isCustom }]) => !isCustom && isPriced(figure))
      // A long run that ends at another hour has another mean of the traffic.
      .filter(([figure]) => !(first?.before.longRun && isAbout(figure, 'goodput')))
      .flatMap(([figure, { better }]) => {
        const isWorse = (pairs: readonly RunPair[], by: number) => {
          const { before, after, lowerBounds = [] } = meanChange(figure, pairs);
          if (before === null || after === null) return false;
          // Unfinished data movement counts as worse than finished, even if the end of the run made its time shorter.
          const isUnfinished = isTimeToFinish(figure) && lowerBounds.includes('after');
          if (isUnfinished !== lowerBounds.includes('before')) return isUnfinished;
          return better === 'higher' ? after < (1 - by) * before : after > (1 + by) * before;
        };
        const isSteady = all.filter((pair) => isWorse([pair], 0)).length >= MIN_WORSE_SHARE * all.length;
        return isSteady && isWorse(shown, margin) ? meanChange(figure, shown) : [];
      }),
  );
  // The counts of a long run are those of one window.
  const counted = shown.filter(({ after }) => after.longRun === undefined);
  const stalls = counted.length > 0 ? moreStalls(counted) : [];
  const showsWaits = stalls.length > 0 || figures.some(({ figure }) => isLatency(figure));
  return {
    machines: { data: added('data'), gateway: added('gateway'), metadata: added('metadata') },
    ...(addsHosts && { hosts: hostsIn(first?.after) - hostsIn(first?.before) }),
    cacheShare: 'cluster.data.cacheBytes' in settings ? READ_CACHE_SHARE : 0,
    figures: [...lossesOfLoads(shown), ...figures, ...stalls, ...(showsWaits ? [] : moreSlowRequests(counted))],
  };
}

function isTimeToFinish(figure: string): boolean {
  const { isPart, isWithinTraffic } = definitionOf(figure);
  return isAbout(figure, 'moves', 'redundancy') && isDuration(figure) && !isPart && !isWithinTraffic;
}

function lossesOfLoads(pairs: readonly RunPair[]): FigureChange[] {
  const before = pairs.map((pair) => pair.before);
  const after = pairs.map((pair) => pair.after);
  return Object.keys(before[0]?.figures ?? {})
    .filter(
      (figure) =>
        isAbout(figure, 'losses') && requestScopeOf(figure).load !== '' && losesMoreRequests(figure, before, after),
    )
    .map((figure) => figureChangeOf(figure, before, after));
}

/**
 * Finds the highest latency threshold that far more requests exceed with the change, as when longer timeouts turn lost
 * requests into slow ones.
 */
function moreStalls(pairs: readonly RunPair[]): FigureChange[] {
  const changes = SLOW_REQUEST_COUNT_FIGURES.map(({ figure, overMs }) => {
    const stalled = (side: keyof RunPair) => Math.round(mean(pairs.map((pair) => countOver(pair[side], overMs))));
    return { figure, before: stalled('before'), after: stalled('after') };
  });
  return changes.filter(({ before, after }) => isLargeGap('harmed', before, after)).slice(-1);
}

function countOver({ sent }: RunRecord, ms: number): number {
  const tallies = (sent?.groups ?? []).flatMap(({ before, after }) => [before, after]);
  return sum(tallies.map(({ latencies }) => countLatencies(latencies, ms)));
}

/** Reports a large rise in slow requests during an incident, which the percentiles of a long, healthy run hide. */
function moreSlowRequests(pairs: readonly RunPair[]): FigureChange[] {
  const incident = findIncident(pairs.flatMap(({ before, after }) => [before, after]));
  if (incident === null) return [];
  const slow = (side: keyof RunPair) => Math.round(mean(pairs.map((pair) => measureHarm(pair[side], incident).slow)));
  const change = { figure: 'slowRequests', before: slow('before'), after: slow('after') };
  return isLargeGap('harmed', change.before, change.after) ? [change] : [];
}

export function meanChange(figure: string, pairs: readonly RunPair[]): FigureChange {
  return figureChangeOf(
    figure,
    pairs.map(({ before }) => before),
    pairs.map(({ after }) => after),
  );
}
