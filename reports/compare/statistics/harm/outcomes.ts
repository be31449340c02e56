import { itemAt } from '../../../../sim/base/collections.ts';
import { countLatencies, type RequestGroup, type RequestTally } from '../../../../sim/record/schema.ts';
import { countSlow, type RunRequestStats, type SlowRequestThreshold, slowLimitOf } from './slow-limits.ts';

const READS = ['get', 'head', 'list'];

/** Counts of requests by outcome: answered in time, answered slowly, or lost. */
export interface RequestOutcomes {
  readonly good: number;
  readonly slow: number;
  readonly lost: number;
}

export function outcomesOfTally(tally: RequestTally, limit: SlowRequestThreshold | undefined): RequestOutcomes {
  const slow = countSlow(tally, limit);
  return { good: countLatencies(tally.latencies) - slow, slow, lost: tally.lost };
}

export function sumOutcomes(parts: readonly RequestOutcomes[]): RequestOutcomes {
  const total = { good: 0, slow: 0, lost: 0 };
  for (const { good, slow, lost } of parts) {
    total.good += good;
    total.slow += slow;
    total.lost += lost;
  }
  return total;
}

export function countRequests({ good, slow, lost }: RequestOutcomes): number {
  return good + slow + lost;
}

export function tallyAt({ series }: RequestGroup, bucket: number): RequestTally {
  return { lost: series.lost[bucket] ?? 0, slow: series.slow[bucket] ?? 0, latencies: series.latencies[bucket] ?? [] };
}

/** The outcomes of the requests sent in each time bucket. Older records bucket requests by the time of the answer. */
export function outcomesByBucket(
  { sent, operations }: RunRequestStats,
  limits: readonly SlowRequestThreshold[] = [],
): RequestOutcomes[] {
  if (sent === undefined) {
    const { requests = [], failed = [], unknown = [] } = operations.find(({ op }) => op === 'all')?.series ?? {};
    return requests.map((all, i) => {
      const lost = itemAt(failed, i) + itemAt(unknown, i);
      return { good: all - lost, slow: 0, lost };
    });
  }
  const groups = sent.groups.map((group) => ({ group, limit: slowLimitOf(group, limits) }));
  return sent.unanswered.map((lost, bucket) =>
    sumOutcomes([
      { good: 0, slow: 0, lost },
      ...groups.map(({ group, limit }) => outcomesOfTally(tallyAt(group, bucket), limit)),
    ]),
  );
}

/** Whether requests were lost, and all of those are known to be writes. `load` restricts the question to one load. */
export function doOnlyWritesFail(runs: readonly RunRequestStats[], load = ''): boolean {
  if (runs.some(({ sent }) => sent === undefined || sent.unanswered.some((lost) => lost > 0))) return false;
  const failing = runs
    .flatMap(({ sent }) => sent?.groups ?? [])
    .filter((group) => (load === '' || group.load === load) && group.before.lost + group.after.lost > 0);
  return failing.length > 0 && failing.every(({ op }) => !READS.includes(op));
}
