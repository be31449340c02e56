import { itemAt, sumOf } from '../../../../sim/base/collections.ts';
import { DECISION_BY_OPERATOR, lastByteMsOf, type RunRecord } from '../../../../sim/record/schema.ts';
import { countWithNoun, formatNames } from '../../../answer/format.ts';
import { type Incident, incidentsOf } from '../../../run/incidents.ts';
import type { EventMoves } from '../../../run/move-steps.ts';
import { trafficEndMs } from '../../../run/time.ts';
import { viewOf } from '../../../run/view.ts';

/** A step in the course of an event. `decisions` is null if the record cannot tell. */
export type EventStep = { readonly atMs: number } & (
  | { readonly kind: 'suspected' | 'down'; readonly nodes: readonly string[] }
  | { readonly kind: 'repair' | 'moves'; readonly moves: number; readonly decisions: number | null }
  | { readonly kind: 'last-byte' | 'redundancy' | 'end' }
);

/** An event that moves data more often than this, such as a rolling restart, shows all its moves as one. */
const MAX_STARTS = 3;

/** The steps of each row of a run, in order of time, by the time at which the row begins. */
export function listEventSteps(record: RunRecord): Map<number, EventStep[]> {
  return new Map(
    incidentsOf(record).map((each, i, all) => [each.atMs, stepsOf(each, all[i + 1]?.atMs ?? Infinity, record)]),
  );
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

function stepsOf({ events, atMs, moves, redundantMs }: Incident, nextMs: number, record: RunRecord): EventStep[] {
  const { nodes } = record;
  // A long run models no failure detector, and so has no step before the repair.
  const epochs = viewOf(record).measured.isWhole ? record.epochs : [];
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
  const steps = [
    ...detection('suspected', 'suspect'),
    ...detection('down', 'down'),
    ...moves.flatMap((each) => stepsOfMoves(record, each.steps ?? [], each.isUnfinished, nextMs)),
    ...stepAt('redundancy', redundantMs),
    ...stepAt('end', endMs > atMs && endMs < trafficEndMs(record) ? endMs : null),
  ];
  // The times of unfinished work after the traffic are not those that it would have had under load.
  const isUnfinished = moves.some((each) => each.isUnfinished);
  return steps.filter((step) => !isUnfinished || step.atMs <= trafficEndMs(record)).sort((a, b) => a.atMs - b.atMs);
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
