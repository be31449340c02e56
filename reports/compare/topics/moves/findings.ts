import { hasTag, type RunRecord } from '../../../../sim/record/schema.ts';
import { defineFindings, type TrialLabel } from '../../../answer/findings.ts';
import { allWithNoun, countWithNoun, formatBytes, formatList, formatMs } from '../../../answer/format.ts';
import { nameFault } from '../../../answer/messages/script.ts';
import { incidentsOf } from '../../../run/incidents.ts';
import type { Moves } from '../../../run/moves.ts';
import { viewOf } from '../../../run/view.ts';
import { hasWaitedToReplaceNode } from '../../statistics/rebalancing.ts';
import { eventInRow, nameEvent } from '../events/rows.ts';
import type { RepairSummary } from './repair.ts';
import { appendLargestTimePart, type LargestMoveTimePart } from './time-labels.ts';

const MAX_EVENTS = 4;

/** The totals of one run's data movement. */
export interface MoveTotals {
  readonly variant: string;
  readonly isRepair: boolean;
  readonly bytes: number;
  readonly atLeast: boolean;
  /** The part of the bytes that the time to balance does not cover, since no fault of the run caused it. */
  readonly untimedBytes: number;
  /** The time to balance; null if it is only a lower bound, or if all moves are repairs. */
  readonly ms: number | null;
  /** Set if moves outlast the traffic: the bytes moved by its end, and their time. */
  readonly inTraffic: { readonly bytes: number; readonly ms: number | null } | null;
  /** Whether the bytes include the repair of a lost node. */
  readonly hasLoss: boolean;
  readonly isDrainCancelled: boolean;
}

interface Timed {
  readonly largest: LargestMoveTimePart | undefined;
  readonly trial: TrialLabel;
}

export const finding = defineFindings({
  repair: {
    label: 'moves',
    section: 'move-time',
    format: ({ nodes, ms, bytes, largest, trial }: RepairSummary & Timed) => {
      const loss = `the ${nameFault({ kind: 'crash', targets: nodes })}`;
      // In a comparison, the loss is that of the question.
      const time = trial.variant === null ? `, and is done ${formatMs(ms)} after ${loss}` : ` in ${formatMs(ms)}`;
      const clause = `repair copies ${formatBytes(bytes)}${time}`;
      return appendLargestTimePart(clause, largest, trial);
    },
  },
  moves: {
    label: 'moves',
    section: 'move-time',
    format: ({ largest, trial, ...moves }: MoveTotals & Timed) =>
      appendLargestTimePart(describeTotals(moves), largest, trial),
  },
  modelled: {
    label: 'moves',
    section: 'move-time',
    format: ({ record, largest, trial }: Timed & { record: RunRecord }) =>
      // Such moves wait for as long as their nodes are away, which is what the scenario says.
      largest?.part.by === 'outage' && isCatchingUp(record)
        ? [`returning hosts copy ${formatBytes(viewOf(record).moves.repairedBytes ?? 0)} of missed writes`, trial]
        : appendLargestTimePart(describeModelled(record, trial), largest, trial),
  },
});

function describeTotals(moves: MoveTotals): string {
  const { isRepair, hasLoss, isDrainCancelled, bytes, untimedBytes, atLeast, ms, inTraffic } = moves;
  const copies = isRepair ? 'repair copies' : hasLoss ? 'repair and rebalancing copy' : 'rebalancing copies';
  if (bytes === 0) return `${copies} nothing before the traffic ends`;
  const all = `${atLeast ? 'at least ' : ''}${formatBytes(bytes)}`;
  const scope = isDrainCancelled ? ', counting the drain and its cancellation' : '';
  if (untimedBytes > 0 && ms !== null && inTraffic === null)
    return (
      `${copies} ${formatBytes(bytes - untimedBytes)} in ${formatMs(ms)}${scope}, ` +
      `and ${atLeast ? 'at least ' : ''}${formatBytes(untimedBytes)} without a fault`
    );
  if (inTraffic === null) return `${copies} ${all}${ms === null ? '' : ` in ${formatMs(ms)}`}${scope}`;
  const part = inTraffic.bytes === 0 ? 'none' : formatBytes(inTraffic.bytes);
  const time = inTraffic.ms === null ? '' : ` in the ${formatMs(inTraffic.ms)}`;
  return `${copies} ${part} of ${all}${time} before the traffic ends${scope}`;
}

/** A qualifier for a reported time, if the user's store would move other partitions between other disks. */
export function placementCaveat(record: RunRecord): string {
  const { isSubstitute, hasMoved } = viewOf(record).moves;
  return isSubstitute && hasMoved ? ' on evenkeel’s own placement' : '';
}

/** Whether all that moves is what nodes missed while they were down. */
function isCatchingUp(record: RunRecord): boolean {
  const { events, moves } = viewOf(record);
  const comeBackWhole = events.every(({ kind, endMs }) => kind === '' || (endMs && !hasTag(kind, 'new-disk')));
  const isAllRepair = moves.repairedBytes === record.figures['bytesMoved']?.value;
  return comeBackWhole && isAllRepair && !hasWaitedToReplaceNode(record);
}

/** Describes how much data moves and how much is left or, if the data does not fit, how long the moves would take. */
function describeModelled(record: RunRecord, { variant }: TrialLabel): string {
  const { figures, moveSteps = [] } = record;
  const { events, moves, fill, model } = viewOf(record);
  const { obstacle, leftBytes = 0, restsShort } = moves;
  const restless = moves.restless && obstacle === undefined ? describeRestlessMoves(moves.restless) : undefined;
  if (restless && events.length === 0) return restless;
  const bytes = figures['bytesMoved']?.value;
  const verb = obstacle?.kind === 'latency' ? 'have to move' : 'move';
  // In a comparison, the variant stands at the front, and the faults are those of the question.
  const faults = variant === null ? `${formatFaultsClause(record)}, ` : '';
  const moved = `${faults}${bytes ? `${formatBytes(bytes)} ${verb}` : 'no data moves'}`;
  if (obstacle !== undefined)
    return leftBytes > 0 && obstacle.kind !== 'latency' ? `${moved}, and ${formatBytes(leftBytes)} are left` : moved;
  if (restsShort !== undefined)
    return `${moved}, and the rebalancer rests with ${formatBytes(leftBytes)} left: ${restsShort}`;
  if (restless) return `${moved}; ${restless}`;
  // The table of events has the time of each, and this is their sum.
  const { value: totalMs, atLeast } = figures['timeToBalanceMs'] ?? {};
  const isSum = moveSteps.length > 1 && moveSteps.every(({ atMs }) => atMs !== null) && !model?.outages;
  const inAll = isSum && totalMs && !atLeast ? ` in ${formatMs(totalMs)}` : '';
  // evenkeel's placement gives a small zone more data than the user's store does, so the bytes differ too.
  if (!fill.isOverfull) return moved + inAll + (model?.assumed.listing?.isCrowded ? placementCaveat(record) : '');
  // A full disk keeps redundancy from coming back, so only the moves have a time.
  const repairMs = fill.firstFull?.isBypassed ? null : figures['timeToFullRedundancyMs']?.value;
  const ms = model?.outages ? null : repairMs || totalMs;
  const time = ms ? `, and ${repairMs ? 'the repair' : 'that'} takes ${formatMs(ms)}${placementCaveat(record)}` : '';
  return `${moved} if there is room${time}`;
}

function describeRestlessMoves({ bytesPerDay, moves, returns }: NonNullable<Moves['restless']>): string {
  const back = `${returns === 0 ? 'none' : returns} of its ${countWithNoun(moves, 'move')}`;
  return `the rebalancer keeps moving ${formatBytes(bytesPerDay)} a day, and ${back} take a partition back`;
}

function formatFaultsClause(record: RunRecord): string {
  const { events, script, model } = viewOf(record);
  const spanMs = (script.at(-1)?.startMs ?? Number.NaN) - (script[0]?.startMs ?? Number.NaN);
  if (model?.outages && spanMs > 0)
    return `with ${countWithNoun(model.outages.count, 'outage')} in ${formatMs(spanMs)}`;
  // The table of events names them.
  if (incidentsOf(record).length > 1) return `over ${allWithNoun(events.length, 'event')}`;
  const names = events.map((event) => nameEvent(eventInRow(event), 'with-length'));
  if (names.length > MAX_EVENTS) return `with ${names.length} events, from ${names[0]} to ${names.at(-1)}`;
  return names.length === 0 ? 'without a fault' : `with ${formatList(names)}`;
}
