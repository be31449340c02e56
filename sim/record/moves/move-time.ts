import { sum } from 'simple-statistics';
import { roundTime } from '../round.ts';
import type { CopyLimit, RunRecord } from '../schema.ts';
import type { MoveTimeline } from './timeline.ts';

/** What an observer of the transfers and their devices has found. */
export interface Copying {
  /** The time of the transfers by what limited them. Transfers that run together share their time. */
  readonly limitedMs: ReadonlyMap<CopyLimit, number>;
  readonly boundMs: number;
}

/** Divides the time of repair and rebalancing, in ordinary and long runs alike. */
export function moveTimeOf(timeline: MoveTimeline, { limitedMs, boundMs }: Copying): Pick<RunRecord, 'moveTime'> {
  const { periods, copying, waits } = timeline;
  if (periods.length === 0) return {};
  const copyingMs = sum(periods.map(({ startMs, endMs }) => copying.totalMs(startMs, endMs)));
  return {
    moveTime: {
      waiting: longestFirst(waits.divide(periods.flatMap((period) => copying.gapsIn(period)))),
      // A period ends with its last byte, a little before its last transfer does.
      copying: longestFirst(limitedMs, copyingMs / sum([...limitedMs.values()])),
      boundMs: roundTime(Math.min(boundMs, copyingMs)),
    },
  };
}

function longestFirst<By>(parts: ReadonlyMap<By, number>, scale = 1) {
  return Array.from(parts, ([by, ms]) => ({ by, ms: roundTime(ms * scale) }))
    .filter(({ ms }) => ms > 0)
    .sort((a, b) => b.ms - a.ms);
}
