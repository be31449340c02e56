import { itemAt } from '../../../../sim/base/collections.ts';
import { DECISION_BY_OPERATOR, type RunRecord, type TransferRecord } from '../../../../sim/record/schema.ts';
import { countWithNoun, formatNames } from '../../../answer/format.ts';
import type { RecordWithLongRun } from '../../statistics/long-runs.ts';
import { findTrialIncidents, type TrialIncident } from './of-trial.ts';

/** A step in the course of an event. The counts of `repair` and `moves` are null if the record cannot tell. */
export type EventStep = { readonly atMs: number } & (
  | { readonly kind: 'suspected' | 'down'; readonly nodes: readonly string[] }
  | { readonly kind: 'repair' | 'moves'; readonly moves: number | null; readonly decisions: number | null }
  | { readonly kind: 'last-byte' | 'redundancy' | 'end' }
);

type Move = Pick<TransferRecord, 'cause' | 'startMs'>;

/** The steps of each row of a run, in order of time, by the time at which the row begins. */
export function listEventSteps(record: RunRecord, isProxy: boolean): Map<number, EventStep[]> {
  const { longRun } = record;
  const all = longRun
    ? stepsOfLongRun({ ...record, longRun })
    : findTrialIncidents(record, isProxy).map((each, i, incidents) => ({
        atMs: each.atMs,
        steps: stepsOfTrial(each, incidents[i + 1]?.atMs ?? Infinity, record),
      }));
  return new Map(all.map(({ atMs, steps }) => [atMs, steps.sort((a, b) => a.atMs - b.atMs)]));
}

export function describeEventStep(step: EventStep): string {
  switch (step.kind) {
    case 'suspected':
    case 'down':
      return `${formatNames(step.nodes, 2)} ${step.kind === 'down' ? 'declared down' : 'suspected'}`;
    case 'repair':
    case 'moves': {
      const { moves, decisions } = step;
      const counts = [moves && countWithNoun(moves, 'move'), decisions && countWithNoun(decisions, 'decision')];
      const known = counts.filter(Boolean).join(', ');
      return `${step.kind === 'repair' ? 'repair starts' : 'moves start'}${known && ` (${known})`}`;
    }
    case 'last-byte':
      return 'last byte';
    case 'redundancy':
      return 'redundancy back';
    case 'end':
      return 'event ends';
  }
}

function stepsOfTrial({ events, atMs }: TrialIncident, nextMs: number, record: RunRecord): EventStep[] {
  const { nodes, epochs, durability, ledger, buckets } = record;
  const targets = nodes.filter(({ id }) => events.some((event) => event.targets.includes(id)));
  const endMs = Math.max(...events.map((event) => event.endMs ?? Infinity));
  const detection = (kind: 'suspected' | 'down', liveness: string): EventStep[] => {
    for (const epoch of epochs.filter((each) => each.atMs >= atMs && each.atMs <= endMs)) {
      // No record has a field for a suspicion, and older ones have none for a loss.
      const reasons = epoch.why.split(/[;:] /);
      const hit = targets.filter(({ id }) => reasons.includes(`${id} is ${liveness}`));
      if (hit.length > 0) return [{ kind, atMs: epoch.atMs, nodes: hit.map(({ id, name = id }) => name) }];
    }
    return [];
  };
  const transfers = events.flatMap(({ moves }) => moves.transfers);
  const done = events.flatMap(({ moves }) => moves.doneMs ?? []);
  const isDone = done.length > 0 && events.every(({ moves }) => !moves.isUnfinished && moves.bytes !== null);
  const doneMs = isDone ? Math.max(...done) : null;
  const repairMs = transfers.find(({ cause }) => cause === 'repair')?.startMs;
  // A rolling restart costs redundancy once for each node.
  const lastBlowMs = Math.min(nextMs, Number.isFinite(endMs) && endMs > atMs ? endMs : atMs + buckets.widthMs);
  const reduced = durability.spans.findLast(
    ({ level, startMs, endMs: backMs }) =>
      level === 'under-replicated' &&
      (repairMs === undefined
        ? targets.length > 0 && startMs >= atMs && startMs < lastBlowMs
        : startMs <= repairMs && repairMs <= (backMs ?? Infinity)),
  );
  const steps = [
    ...detection('suspected', 'suspect'),
    ...detection('down', 'down'),
    ...stepsOfMoves(record, { atMs, nextMs, doneMs, moves: transfers, isComplete: ledger.omitted === 0 }),
    ...stepAt('redundancy', reduced?.endMs),
    ...stepAt('end', endMs > atMs && endMs < record.scenario.durationMs ? endMs : null),
  ];
  // The times of unfinished work after the traffic are not those that it would have had under load.
  const isUnfinished = events.some(({ moves }) => moves.isUnfinished);
  return steps.filter((step) => !isUnfinished || step.atMs <= record.scenario.durationMs);
}

/** A long run models no failure detector, and so has no step before the repair. */
function stepsOfLongRun(record: RecordWithLongRun) {
  const { incidents = [], events, moves, course } = record.longRun;
  return incidents.map(({ atMs, endMs, tookMs, isUnfinished, events: positions }) => {
    const isComplete = moves?.omitted === 0;
    const own = (isComplete ? moves.entries : []).filter(({ startMs }) => startMs >= atMs && startMs < endMs);
    const lastOf = (some: typeof own) => (some.length === 0 ? null : Math.max(...some.map((move) => move.endMs)));
    const recordedMs = tookMs !== undefined && positions.length === 1 ? atMs + tookMs : null;
    const doneMs = isUnfinished || tookMs === undefined ? null : (lastOf(own) ?? recordedMs);
    const repairedMs = isUnfinished ? null : lastOf(own.filter(({ cause }) => cause === 'repair'));
    // The course is a sample: it says whether redundancy came back, and the moves say when.
    const after = course.findIndex((point) => point.atMs >= (repairedMs ?? Infinity));
    const isBack = course[after]?.underReplicated === 0 && Boolean(course[after - 1]?.underReplicated);
    const undoneMs = Math.max(...positions.map((position) => itemAt(events, position).fault?.endMs ?? Infinity));
    const steps = [
      ...stepsOfMoves(record, { atMs, nextMs: Infinity, doneMs, moves: own, isComplete }),
      ...stepAt('redundancy', isBack ? repairedMs : null),
      ...stepAt('end', Number.isFinite(undoneMs) ? undoneMs : null),
    ];
    return { atMs, steps };
  });
}

/** All moves of an event, and the decisions up to its last move, fold into one step. The last byte follows. */
function stepsOfMoves(
  { decisions }: RunRecord,
  event: { atMs: number; nextMs: number; doneMs: number | null; moves: readonly Move[]; isComplete: boolean },
): EventStep[] {
  const moves = event.moves.toSorted((a, b) => a.startMs - b.startMs);
  const [first] = moves;
  const end = stepAt('last-byte', event.doneMs);
  if (first === undefined) return end;
  const lastMs = itemAt(moves, moves.length - 1).startMs;
  const made = decisions.entries.filter(
    ({ atMs, by }) => by !== DECISION_BY_OPERATOR && atMs >= event.atMs && atMs <= lastMs,
  );
  const start: EventStep = {
    kind: first.cause === 'repair' ? 'repair' : 'moves',
    atMs: first.startMs,
    moves: event.isComplete ? moves.length : null,
    // Once the next event has begun, a decision may be about either.
    decisions: event.isComplete && decisions.omitted === 0 && lastMs < event.nextMs ? made.length : null,
  };
  return [start, ...end];
}

function stepAt(kind: 'last-byte' | 'redundancy' | 'end', atMs: number | null | undefined): EventStep[] {
  return atMs == null ? [] : [{ kind, atMs }];
}
