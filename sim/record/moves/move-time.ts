import { sum } from 'simple-statistics';
import { roundTime } from '../round.ts';
import type { RunRecord, TransferBottleneck } from '../schema.ts';
import type { IntervalUnion, TimeInterval } from './spans.ts';
import type { StepLimits } from './steps.ts';
import type { MoveTimeline, NodeLossRepair } from './timeline.ts';

/** Measurements of what limited the transfers' speed. */
export interface TransferBottleneckTimes {
  /** The transfer time attributed to each bottleneck. Concurrent transfers split their time. */
  readonly limitedMs: ReadonlyMap<TransferBottleneck, number>;
  readonly boundMs: number;
  readonly byStep: StepLimits;
  /** The end of the traffic in an ordinary run. `limitedMs` and `boundMs` stop there, as the time to balance does. */
  readonly untilMs?: number;
  /** The transfer time by bottleneck for the repair of each node loss, including time after the traffic. */
  readonly byLoss?: ReadonlyMap<NodeLossRepair, TransferBottleneckTimes['limitedMs']>;
}

/** Breaks the time of repair and rebalancing down into waiting and copying, each by its cause. */
export function breakDownMoveTime(timeline: MoveTimeline, found: TransferBottleneckTimes): Pick<RunRecord, 'moveTime'> {
  if (timeline.periods.length === 0) return {};
  const { untilMs = Infinity } = found;
  const divide = (
    periods: readonly TimeInterval[],
    copying: IntervalUnion,
    limitedMs: TransferBottleneckTimes['limitedMs'],
    lossMs?: number,
  ) => {
    const idle = periods.flatMap((period) => copying.gapsIn(period));
    return {
      waiting: longestFirst(timeline.waits.divide(idle, lossMs)),
      // A period ends with its last byte, a little before its last transfer does.
      copying: longestFirst(limitedMs, coveredMs(periods, copying) / sum([...limitedMs.values()])),
    };
  };
  const periods = timeline.periods
    .filter(({ startMs }) => startMs < untilMs)
    .map(({ startMs, endMs }) => ({ startMs, endMs: Math.min(endMs, untilMs) }));
  const losses = Array.from(found.byLoss ?? [], ([{ startMs, nodes, bytes, copying }, limitedMs]) => {
    const endMs = copying.all.at(-1)?.endMs ?? startMs;
    const parts = divide([{ startMs, endMs }], copying, limitedMs, startMs);
    return { nodes: [...nodes], startMs: roundTime(startMs), endMs: roundTime(endMs), bytes, ...parts };
  });
  return {
    moveTime: {
      ...divide(periods, timeline.copying, found.limitedMs),
      boundMs: roundTime(Math.min(found.boundMs, coveredMs(periods, timeline.copying))),
      ...(losses.length > 0 && { losses }),
    },
  };
}

function coveredMs(periods: readonly TimeInterval[], spans: IntervalUnion): number {
  return sum(periods.map(({ startMs, endMs }) => spans.totalMs(startMs, endMs)));
}

function longestFirst<By>(parts: ReadonlyMap<By, number>, scale = 1) {
  return Array.from(parts, ([by, ms]) => ({ by, ms: roundTime(ms * scale) }))
    .filter(({ ms }) => ms > 0)
    .sort((a, b) => b.ms - a.ms);
}
