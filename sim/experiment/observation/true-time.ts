import type { DriftingClock } from '../../simulator/drifting-clock.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { Scenario } from '../schema/scenario-schema.ts';

type Operation = Extract<StoreEvent, { kind: 'operation' }>;

/**
 * Corrects an operation's latency for the drift of its client's clock, which a fault may cause. Records and checks use
 * true time.
 *
 * @param drift - The client's clock; undefined if it has never drifted.
 */
export function withTrueLatency(event: Operation, drift: DriftingClock | undefined, nowMs: number): Operation {
  if (drift === undefined) return event;
  return { ...event, latencyMs: nowMs - drift.trueMs(event.startedMs) };
}

/** The lowest clock rate in a scenario, which lengthens timeouts. */
export function slowestClockRate(faults: Scenario['faults']): number {
  return driftRates(faults).reduce((slowest, rate) => slowest * Math.min(1, rate), 1);
}

/** The highest clock rate in a scenario, which shortens timeouts. */
export function fastestClockRate(faults: Scenario['faults']): number {
  return driftRates(faults).reduce((fastest, rate) => fastest * Math.max(1, rate), 1);
}

function driftRates(faults: Scenario['faults']): readonly number[] {
  return faults.filter(({ kind }) => kind === 'clock-drift').map(({ rate }) => Number(rate));
}
