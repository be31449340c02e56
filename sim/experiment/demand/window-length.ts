import type { TrafficPlan } from '../../traffic/plan.ts';
import type { TrafficSpec } from '../../traffic/schema.ts';
import { SECOND_MS } from '../../units.ts';
import type { TrialScenario } from '../schema/scenario-schema.ts';
import { requestRatePerS } from './demand.ts';

/** The number of requests that a window of a long run aims for. It is plenty for a p99, and more would cost time. */
const WINDOW_REQUESTS = 120_000;
/** A queue that keeps growing needs this long to show as an overload. */
const MIN_WINDOW_MS = 4_000;
/**
 * A window is extended for a ramp in the request rate only if at least this share of the ramp lies within the limit.
 */
const MIN_SHARE_OF_RISE = 0.1;

/** The time in which the traffic sends enough requests to measure latency, in whole seconds. */
export function timeForEnoughRequests(scenario: TrialScenario, plan: TrafficPlan): number {
  return Math.max(MIN_WINDOW_MS, SECOND_MS * Math.ceil(WINDOW_REQUESTS / requestRatePerS(scenario, plan)));
}

/** The shortest window that covers the traffic's last change, plus enough requests after it to measure latency. */
export function minTrafficDurationMs(scenario: TrialScenario, plan: TrafficPlan): number {
  if (plan.expectedRequests <= WINDOW_REQUESTS) return plan.limitMs;
  const changes = changeTimes(scenario.traffic, plan.limitMs).filter((atMs) => atMs <= plan.limitMs);
  return Math.min(plan.limitMs, Math.max(0, ...changes) + timeForEnoughRequests(scenario, plan));
}

/**
 * The times at which traffic phases begin, peak and end. A ramp that `limitMs` cuts off peaks at `limitMs`, unless it
 * has hardly begun by then.
 */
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
