import { itemAt, sumOf } from '../../../../sim/base/collections.ts';
import { DECISION_BY_OPERATOR, lastByteMsOf, type RunRecord } from '../../../../sim/record/schema.ts';
import { countWithNoun, formatNames } from '../../../answer/format.ts';
import type { RecordWithLongRun } from '../../statistics/long-runs.ts';
import { type EventMoves, movesOfIncidents } from './moves.ts';
import { findTrialIncidents, type TrialIncident } from './of-trial.ts';

/** A step in the course of an event. `decisions` is null if the record cannot tell. */
export type EventStep = { readonly atMs: number } & (
  | { readonly kind: 'suspected' | 'down'; readonly nodes: readonly string[] }
  | { readonly kind: 'repair' | 'moves'; readonly moves: number; readonly decisions: number | null }
  | { readonly kind: 'last-byte' | 'redundancy' | 'end' }
);

/** An event that moves data more often than this, such as a rolling restart, shows all its moves as one. */
const MAX_STARTS = 3;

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
      const counts = `${countWithNoun(moves, 'move')}${decisions ? `, ${countWithNoun(decisions, 'decision')}` : ''}`;
      return `${step.kind === 'repair' ? 'repair starts' : 'moves start'} (${counts})`;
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
  const { nodes, epochs, durability, buckets } = record;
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
  const arrivals = events.flatMap(({ moves }) => moves.steps ?? []).flatMap((step) => step.arrivals);
  const repairMs = arrivals.find(({ cause }) => cause === 'repair')?.startMs;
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
    ...events.flatMap(({ moves }) => stepsOfMoves(record, moves.steps ?? [], moves.isUnfinished, nextMs)),
    ...stepAt('redundancy', reduced?.endMs),
    ...stepAt('end', endMs > atMs && endMs < record.scenario.durationMs ? endMs : null),
  ];
  // The times of unfinished work after the traffic are not those that it would have had under load.
  const isUnfinished = events.some(({ moves }) => moves.isUnfinished);
  return steps.filter((step) => !isUnfinished || step.atMs <= record.scenario.durationMs);
}

/** A long run models no failure detector, and so has no step before the repair. */
function stepsOfLongRun(record: RecordWithLongRun) {
  const { incidents = [], events, course } = record.longRun;
  const moves = movesOfIncidents(record);
  return incidents.map((incident) => {
    const { atMs, isUnfinished = false, events: positions } = incident;
    const own = moves.get(incident) ?? [];
    const repairs = own.flatMap(({ arrivals }) => arrivals.filter(({ cause }) => cause === 'repair'));
    const repairedMs = isUnfinished || repairs.length === 0 ? null : lastByteMsOf(repairs);
    // The course is a sample: it says whether redundancy came back, and the moves say when.
    const after = course.findIndex((point) => point.atMs >= (repairedMs ?? Infinity));
    const isBack = course[after]?.underReplicated === 0 && Boolean(course[after - 1]?.underReplicated);
    const undoneMs = Math.max(...positions.map((position) => itemAt(events, position).fault?.endMs ?? Infinity));
    const steps = [
      ...stepsOfMoves(record, own, isUnfinished, Infinity),
      ...stepAt('redundancy', isBack ? repairedMs : null),
      ...stepAt('end', Number.isFinite(undoneMs) ? undoneMs : null),
    ];
    return { atMs, steps };
  });
}

/** The moves of each step, and the decisions up to its last move, fold into one entry. The last byte follows. */
function stepsOfMoves({ decisions }: RunRecord, all: readonly EventMoves[], isUnfinished: boolean, nextMs: number) {
  return (all.length > MAX_STARTS ? [all] : all.map((step) => [step])).flatMap((steps): EventStep[] => {
    const arrivals = steps.flatMap((step) => step.arrivals).sort((a, b) => a.startMs - b.startMs);
    const [first] = arrivals;
    const endMs = lastByteMsOf(steps);
    const end = stepAt('last-byte', isUnfinished && endMs === lastByteMsOf(all) ? null : endMs);
    if (first === undefined) return end;
    const lastMs = itemAt(arrivals, arrivals.length - 1).startMs;
    const moves = sumOf(arrivals, ({ transfers }) => transfers);
    const made = decisions.entries.filter(
      ({ atMs, by }) => by !== DECISION_BY_OPERATOR && atMs >= itemAt(steps, 0).atMs && atMs <= lastMs,
    );
    // Once the next event has begun, a decision may be about either. Merged transfers hide when the last one began.
    const isCounted = decisions.omitted === 0 && lastMs < nextMs && moves === arrivals.length;
    const kind = first.cause === 'repair' ? 'repair' : 'moves';
    return [{ kind, atMs: first.startMs, moves, decisions: isCounted ? made.length : null }, ...end];
  });
}

function stepAt(kind: 'last-byte' | 'redundancy' | 'end', atMs: number | null | undefined): EventStep[] {
  return atMs == null ? [] : [{ kind, atMs }];
}
