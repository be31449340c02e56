import type { TrafficPlan } from '../../traffic/plan.ts';
import type { TrafficSpec } from '../../traffic/schema.ts';
import { SECOND_MS } from '../../units.ts';
import type { TrialScenario } from '../schema/scenario-schema.ts';
import { sentPerS } from './demand.ts';

/** The cost of a window grows with its requests, and this many are plenty for a p99. */
const WINDOW_REQUESTS = 120_000;
/** A queue that keeps growing needs this long to show as an overload. */
const MIN_WINDOW_MS = 4_000;
/** A smaller part of a rise in the rate is not worth a longer window. */
const MIN_SHARE_OF_RISE = 0.1;

/** The time in which the traffic sends enough requests to measure latency, in whole seconds. */
export function timeForEnoughRequests(scenario: TrialScenario, plan: TrafficPlan): number {
  return Math.max(MIN_WINDOW_MS, SECOND_MS * Math.ceil(WINDOW_REQUESTS / sentPerS(scenario, plan)));
}

/** The length of a window that has enough requests after the last change of the traffic that the plan has. */
export function shortestWindowMs(scenario: TrialScenario, plan: TrafficPlan): number {
  if (plan.expectedRequests <= WINDOW_REQUESTS) return plan.limitMs;
  const changes = changeTimes(scenario.traffic, plan.limitMs).filter((atMs) => atMs <= plan.limitMs);
  return Math.min(plan.limitMs, Math.max(0, ...changes) + timeForEnoughRequests(scenario, plan));
}

/** When phases begin, peak and end. A rise that `limitMs` cuts short ends there, unless it has hardly begun. */
function changeTimes(traffic: TrafficSpec, limitMs: number): number[] {
  const topOf = (fromMs: number, toMs: number) =>
    limitMs - fromMs >= MIN_SHARE_OF_RISE * (toMs - fromMs) ? Math.min(toMs, limitMs) : toMs;
  return Object.values('loads' in traffic ? traffic.loads : [traffic]).flatMap((load) => {
    const phases = 'phases' in load ? load.phases : [];
    return phases.flatMap((phase) => {
      if (phase.kind === 'diurnal') return topOf(0, phase.peak ?? phase.period / 2);
      if (phase.kind === 'ramp') return [phase.at, topOf(phase.at, phase.at + phase.duration)];
      if (phase.kind === 'flash-crowd' && phase.rise)
        return [topOf(phase.at, phase.at + phase.rise), phase.at + phase.duration];
      return [phase.at, phase.at + (phase.duration ?? 0)];
    });
  });
}
