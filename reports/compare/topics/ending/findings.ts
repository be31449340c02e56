import { sumOf } from '../../../../sim/base/collections.ts';
import type { MoveBlocker, RunRecord } from '../../../../sim/record/schema.ts';
import { defineFindings, withVariantInHeadline } from '../../../answer/findings.ts';
import { countWithNoun, formatBytes, formatMs, formatPercent, formatValue, shorten } from '../../../answer/format.ts';
import { METADATA, TRANSFERS } from '../../../answer/setting-paths.ts';
import { type Model, viewOf } from '../../../run/view.ts';
import { hasRebuiltOnSharedHosts } from '../../statistics/crowding.ts';
import type { BadEnding } from '../../statistics/ending.ts';
import { type DescribedRun, textOfRun } from '../described-run.ts';
import { type EventTable, longestRowOf } from '../events/rows.ts';
import { formatTimeOfMoves, nameEvents } from '../events/table.ts';
import { placementCaveat } from '../moves/findings.ts';
import { describeLackOfHosts, describeLackOfRoom } from '../problems/findings.ts';

type MeanTime = { readonly value: number; readonly unit: FigureUnit; readonly atLeast: boolean } | undefined;
type FigureUnit = Parameters<typeof formatValue>[1];

/** The time to repair, the time to balance, and the time with too few copies; undefined if there was none. */
export type RecoveryTimes = Readonly<Record<'repair' | 'balance' | 'exposure', MeanTime>>;

const trouble = {
  label: 'alarm',
  format: (facts: DescribedRun & BadEnding) => withVariantInHeadline(describeTrouble(facts), facts.trial),
} as const;

export const finding = defineFindings({
  'data-lost': trouble,
  trouble,
  recovery: {
    label: 'moves',
    format: ({ record, events, times, trial }: DescribedRun & { events: EventTable | null; times: RecoveryTimes }) =>
      withVariantInHeadline(describeRecovery(record, events, times) + placementCaveat(record), trial),
  },
  obstacle: {
    label: 'cause',
    format: (run: DescribedRun & { obstacle: MoveBlocker; model: Model }) =>
      textOfRun(describeBlocker(run.obstacle, run.model.assumed), run),
  },
});

export function storeOf(record: RunRecord): string {
  return viewOf(record).model?.assumed.listing?.system || 'your store';
}

function describeTrouble({ kind, isSure, record, worstOf }: DescribedRun & BadEnding): string {
  switch (kind) {
    case 'lost': {
      const some =
        `${record.figures['lostPartitions']?.value} ` + `of ${countWithNoun(record.scenario.partitions, 'partition')}`;
      return `the data of ${worstOf === 1 ? '' : 'up to '}${some} ${isSure ? 'is' : 'may be'} lost`;
    }
    case 'misfit':
    case 'misplaced':
      return describeLackOfRoom({ isSure, isMisfit: kind === 'misfit' });
    case 'own-misfit':
      return `the data fits in ${storeOf(record)}, and not on evenkeel’s own placement`;
    case 'too-few-hosts':
      return describeLackOfHosts({ isSure });
    case 'full':
      return describeLackOfRoom({ isSure, fullAtMs: viewOf(record).fill.firstFull?.atMs });
    case 'throttled':
      return 'no move begins while p99 is over its limit';
    case 'stuck':
      return `the moves ${isSure ? 'do' : 'may'} not finish`;
  }
}

function describeRecovery(record: RunRecord, events: EventTable | null, means: RecoveryTimes) {
  const run = viewOf(record);
  const { restless, restsShort } = run.moves;
  const { addedBytes = 0 } = run.fill;
  const format = (time: MeanTime) => time && formatValue(time.value, time.unit, time.atLeast);
  const repair = format(means.repair);
  const balance = format(means.balance);
  if (run.model?.outages) return `data has too few copies for ${format(means.exposure) ?? 'no time'}`;
  if (hasRebuiltOnSharedHosts(record)) return 'redundancy is not back while rebuilt copies share a host';
  if (means.repair?.atLeast) return 'some data stays out of reach on nodes that are down';
  if (restsShort !== undefined) return 'the rebalancer stops before the new or reweighted nodes have their share';
  const rows = events?.rows ?? [];
  const longest = sumOf(rows, ({ times }) => times) > 1 || restless ? longestRowOf(rows) : undefined;
  // An older record's time to balance includes the calm between its events.
  const hasSum = record.moveSteps && balance && sumOf(rows, ({ tookMs, times }) => (tookMs === null ? 0 : times)) > 1;
  if (hasSum) return `the moves take ${balance} in all`;
  if (longest) return `with ${nameEvents(longest)}, the moves take ${formatTimeOfMoves(longest)}`;
  // After a change of copies, "redundancy is back" would pass for the end of that change.
  if (repair && !(run.copies && balance)) return `redundancy is back after ${repair}`;
  if (restless) return 'the rebalancer never rests';
  if (balance) return `the moves take ${balance}`;
  if (run.copies) return 'the change of copies moves no data';
  // Without an event, the user did not ask about repairs.
  if (run.events.length === 0 && addedBytes > 0) return `the data on the disks grows by ${formatBytes(addedBytes)}`;
  return 'nothing needs repair';
}

export function describeBlocker(obstacle: MoveBlocker, assumed: Model['assumed']): string {
  const { listing, capacity } = assumed;
  const { clientP99LimitMs } = assumed.transfers;
  switch (obstacle.kind) {
    case 'space': {
      const { setting, neededFill, forced } = obstacle;
      const limit = listing?.limitName ? capacity.noBackfill : obstacle.limit;
      const rule = `${listing?.limitName ?? `${METADATA}.capacity.${setting}`}, ${formatPercent(limit)}`;
      const mean = `The remaining disks would be ${formatPercent(neededFill, 3)} full`;
      if (neededFill > limit) return `${mean}, above ${rule}`;
      if (forced && forced.fill > limit) {
        const why = forced.domain
          ? `keeping replicas apart fills ${shorten(forced.domain)}`
          : 'whole replicas fill one';
        const remedy = forced.domain ? 'only more disks there help' : 'more cluster.partitions make them smaller';
        return `${mean} on average, but ${why} to at least ${formatPercent(forced.fill, 3)}, above ${rule}; ${remedy}`;
      }
      const remedy = setting === 'repair' ? '' : '; try a rebalancer that goes by fill, such as greedy-exceptions';
      return `${mean} on average, but those that were chosen for the rest would pass ${rule}${remedy}`;
    }
    case 'zoneGuard':
      return `${METADATA}.zoneGuard forbids the repair: ${obstacle.why}`;
    case 'refused':
      return `Metadata refuses it: ${shorten(obstacle.why, 320)}`;
    case 'planner':
      return `Nothing more moves: ${shorten(obstacle.why, 320)}`;
    case 'paused':
      return 'Transfers are paused';
    case 'endless':
      return 'The rebalancer moves the same partitions again and again, so the run was stopped';
    case 'latency':
      return `No move begins while get p99 is over ${formatMs(clientP99LimitMs)} (${TRANSFERS}.clientP99LimitMs)`;
  }
}
