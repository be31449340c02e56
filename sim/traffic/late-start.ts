import type { LoadPlan } from './load-plan.ts';
import type { TrafficSource } from './request.ts';

/** Plays a log or a profile from `startMs` on. Generated traffic needs no shift: its phases are on the run's clock. */
export function withLateStart(plan: LoadPlan, startMs: number): LoadPlan {
  if (startMs === 0) return plan;
  const { expectedRequests, keyCount, keySpace, overwritten, replay, notices = [] } = plan;
  return {
    durationMs: startMs + plan.durationMs,
    expectedRequests,
    keyCount,
    keySpace,
    overwritten,
    replay,
    notices,
    source: (streams) => shifted(plan.source(streams), startMs),
    describe: () => plan.describe(),
  };
}

export function shifted(source: TrafficSource, byMs: number): TrafficSource {
  return {
    next() {
      const request = source.next();
      return request && { ...request, atMs: request.atMs + byMs };
    },
  };
}
