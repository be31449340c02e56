import { sumOf } from '../../base/collections.ts';
import type { NodeId } from '../../host.ts';
import { roundTime } from '../round.ts';
import { type Arrival, lastByteMsOf, type MoveStep, mergeArrivals, type StepLimit } from '../schema.ts';

/** A failure log can have hundreds of steps. Only this many, the largest, name their disks. */
const MAX_DETAILED_STEPS = 20;
const MAX_ARRIVALS = 400;
const MAX_PAIRS = 600;

/** The bytes that one transfer has delivered for one event. */
export interface Delivery extends Arrival {
  /** The time of the event; null if no fault caused the transfer. */
  readonly eventMs: number | null;
  readonly bytesBySource: Map<NodeId, number>;
}

/** What limited the moves of each event, by the event's time. */
export type StepLimits = ReadonlyMap<number | null, StepLimit>;

/** Sums up a run's transfers by event, in order of time. The moves that no fault caused come first. */
export function summariseSteps(deliveries: readonly Delivery[], limits?: StepLimits): MoveStep[] {
  return Array.from(
    Map.groupBy(deliveries, ({ eventMs }) => eventMs),
    ([eventMs, own]) => ({ eventMs, own, bytes: sumOf(own, ({ bytes }) => bytes) }),
  )
    .sort((a, b) => b.bytes - a.bytes)
    .map(({ eventMs, own, bytes }, rank): MoveStep => {
      const isDetailed = rank < MAX_DETAILED_STEPS;
      const limit = limits?.get(eventMs);
      const all = own.map(({ to, cause, startMs, endMs, bytes, transfers }) => {
        return { to: isDetailed ? to : '', cause, startMs, endMs, bytes, transfers };
      });
      return {
        atMs: eventMs === null ? null : roundTime(eventMs),
        endMs: roundTime(lastByteMsOf(own)),
        bytes: Math.round(bytes),
        arrivals: mergeArrivals(all, isDetailed ? MAX_ARRIVALS : 1).map((each) => ({
          ...each,
          startMs: roundTime(each.startMs),
          endMs: roundTime(each.endMs),
          bytes: Math.round(each.bytes),
        })),
        sources: isDetailed ? sourcesOf(own) : [],
        ...(limit && { limit }),
      };
    })
    .sort((a, b) => (a.atMs ?? -1) - (b.atMs ?? -1));
}

function sourcesOf(deliveries: readonly Delivery[]): MoveStep['sources'] {
  const all = deliveries.flatMap(({ to, bytesBySource }) =>
    Array.from(bytesBySource, ([from, bytes]) => ({ from, to, bytes })),
  );
  const total = (some: typeof all) => Math.round(sumOf(some, ({ bytes }) => bytes));
  const senders = [...Map.groupBy(all, ({ from }) => from)];
  const pairs = senders.flatMap(([from, own]) =>
    Array.from(
      Map.groupBy(own, ({ to }) => to),
      ([to, same]) => ({ from, to, bytes: total(same) }),
    ),
  );
  return pairs.length <= MAX_PAIRS ? pairs : senders.map(([from, own]) => ({ from, bytes: total(own) }));
}
