import { bisect } from '../../traffic/trace/pace.ts';
import type { SimulatedOutage } from './failure.ts';

/** The simulated time into which a failure log must fit, in ms. */
export interface OutageTimeBudget {
  readonly lengthMs: number;
  /** Time from power-on until a machine serves again. */
  readonly restartMs: number;
  /** Minimum time to copy a lost machine's data, which limits how much the log can be sped up. */
  readonly copyMs: number;
}

/** Outages in simulated time, where time 0 is the start of the first outage. */
export interface TimeCompressedOutages {
  readonly outages: readonly SimulatedOutage[];
  /** Speed-up over the log, outside the skipped quiet periods. */
  readonly timeScale: number;
}

/** A logged event in which a machine fails or returns. */
interface Transition {
  readonly outage: number;
  readonly returns: boolean;
  readonly atMs: number;
  /** The time at which the repair or catch-up after this event is complete. */
  readonly settledMs: number;
}

/**
 * Compresses weeks of outages into a run of seconds. Quiet periods, which are nearly all of the time, are skipped, so
 * that minutes stay distinguishable from hours. A machine that was back before another failed is also back in the run.
 * If there are too many outages, the last ones fall after the end.
 *
 * @param outages - In the log's time; no two of a target overlap.
 * @param repairTime - How long it takes to copy what a lost machine held, in the log's time.
 */
export function compressOutageTimeline(
  outages: readonly SimulatedOutage[],
  budget: OutageTimeBudget,
  repairTime: number,
): TimeCompressedOutages {
  const transitions = outages
    .flatMap((outage, position) => transitionsOf(outage, position, repairTime))
    // At equal times, a return counts before a failure.
    .sort((a, b) => a.atMs - b.atMs || Number(b.returns) - Number(a.returns));
  const fits = (scale: number) => simulatedTimes(transitions, scale, budget.restartMs).endMs <= budget.lengthMs;
  const timeScale = fits(1) ? 1 : roundUp(bisect(1, Math.max(1, repairTime / budget.copyMs), fits));
  const { startMs, returnMs } = simulatedTimes(transitions, timeScale, budget.restartMs);
  return {
    timeScale,
    outages: outages.map((outage, position) => ({
      ...outage,
      startMs: startMs.get(position) ?? 0,
      endMs: returnMs.get(position) ?? Number.POSITIVE_INFINITY,
    })),
  };
}

function transitionsOf({ startMs, endMs }: SimulatedOutage, outage: number, repairTime: number): Transition[] {
  const fails = { outage, returns: false, atMs: startMs, settledMs: Math.min(endMs, startMs + repairTime) };
  if (endMs === Number.POSITIVE_INFINITY) return [fails];
  return [fails, { outage, returns: true, atMs: endMs, settledMs: endMs + Math.min(endMs - startMs, repairTime) }];
}

/** Computes when each outage starts and ends in the run, and when the last repair is complete. */
function simulatedTimes(transitions: readonly Transition[], timeScale: number, restartMs: number) {
  const startMs = new Map<number, number>();
  const returnMs = new Map<number, number>();
  let nowMs = 0;
  let settledMs = Number.NEGATIVE_INFINITY;
  for (const [i, transition] of transitions.entries()) {
    (transition.returns ? returnMs : startMs).set(transition.outage, nowMs);
    settledMs = Math.max(settledMs, transition.settledMs);
    const next = transitions[i + 1];
    const busyMs = Math.max(0, Math.min(settledMs, next?.atMs ?? settledMs) - transition.atMs);
    const leastMs = transition.returns && next?.returns === false ? restartMs : 0;
    nowMs += Math.max(busyMs / timeScale, leastMs);
  }
  return { startMs, returnMs, endMs: nowMs };
}

/** Rounds up to three significant digits. */
function roundUp(value: number): number {
  const rounded = Number(value.toPrecision(3));
  return rounded >= value ? rounded : Number((value * 1.005).toPrecision(3));
}
