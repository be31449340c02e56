import { sumOf } from '../../sim/base/collections.ts';
import { type Arrival, hasTag, lastByteMsOf, type MoveStep, type RunRecord } from '../../sim/record/schema.ts';
import type { RunEvent } from './events.ts';
import { viewOf } from './view.ts';

/** A fault's planned time and that of its step may differ by a rounding. */
const ROUNDING_MS = 1;

/** The moves from one start or end of an event to their last byte. */
export type EventMoves = MoveStep & { readonly atMs: number };

/** The data that one event of an ordinary trial made move. */
export interface MovesOfEvent {
  /** Null if an older record cannot tell them from those of other events. */
  readonly steps: readonly EventMoves[] | null;
  readonly isUnfinished: boolean;
}

/** Gives each event of an ordinary trial its steps. */
export function movesOfEvents(record: RunRecord, events: readonly RunEvent[]): Map<RunEvent, MovesOfEvent> {
  const { figures, scenario, ledger } = record;
  const movers = events.filter((event) => canMoveData(event, record));
  const steps = record.moveSteps ?? stepsOfOlderTrial(record, movers);
  const ofFaults = Map.groupBy(stepsOfFaults(steps ?? []), ({ atMs }) => causeAt(atMs, events, movers));
  const ofPhases = movesForHeat(steps ?? [], events);
  const isResized = record.copies?.mean === record.copies?.ordered;
  const order = isResized ? undefined : movers.findLast(({ kind }) => hasTag(kind, 'sets-copies'));
  const stuck = [findUnfinished(record, movers), order];
  // Without traffic, copying is faster. Only the time to repair says whether a later end still holds.
  const isRepairTimed = figures['timeToFullRedundancyMs']?.value != null && !figures['timeToFullRedundancyMs'].atLeast;
  const isLate = ({ endMs, arrivals }: MoveStep) =>
    endMs > scenario.durationMs && !(isRepairTimed && arrivals.every(({ cause }) => cause === 'repair'));
  return new Map(
    events.map((event) => {
      const own = ofFaults.get(event) ?? ofPhases.get(event) ?? [];
      const isKnown = steps !== undefined || !movers.includes(event) || ledger.flows.length === 0;
      return [event, { steps: isKnown ? own : null, isUnfinished: stuck.includes(event) || own.some(isLate) }];
    }),
  );
}

/** The steps of each incident of a long run. */
export function movesOfIncidents({ moveSteps = [], longRun }: RunRecord) {
  const incidents = longRun?.incidents ?? [];
  return Map.groupBy(stepsOfFaults(moveSteps), (step) =>
    incidents.findLast(({ atMs }) => atMs <= step.atMs + ROUNDING_MS),
  );
}

/** Names the event of each step that a fault caused, in both engines. */
export function nameSteps(record: RunRecord): (EventMoves & { what: string; isUnfinished: boolean })[] {
  const { script, model } = viewOf(record);
  const isAt = (step: EventMoves, ms: number | null) => ms !== null && Math.abs(ms - step.atMs) <= ROUNDING_MS;
  if (model)
    return [...movesOfIncidents(record)].flatMap(([incident, steps]) =>
      steps.map((step) => {
        const before = script.filter(({ startMs }) => startMs <= step.atMs + ROUNDING_MS);
        const own = before.filter(({ startMs }) => isAt(step, startMs));
        const what = (own.length > 0 ? own : before.slice(-1)).map(({ line }) => line).join(', ');
        return { ...step, what, isUnfinished: incident?.isUnfinished === true && step.endMs === lastByteMsOf(steps) };
      }),
    );
  const events = viewOf(record).events.filter(({ isTraffic }) => !isTraffic);
  return [...movesOfEvents(record, events)].flatMap(([event, { steps, isUnfinished }]) =>
    (steps ?? []).map((step, i, all) => {
      const together = events.filter((other) => isAt(step, other.startMs) && canMoveData(other, record));
      const name = isAt(step, event.endMs) ? `end of the ${event.what}` : event.what;
      const what = together.length > 1 ? together.map((other) => other.what).join(', ') : name;
      return { ...step, what, isUnfinished: isUnfinished && i === all.length - 1 };
    }),
  );
}

function stepsOfFaults(steps: readonly MoveStep[]): EventMoves[] {
  return steps.flatMap(({ atMs, ...step }) => (atMs === null ? [] : { ...step, atMs }));
}

/** The fault that began or ended at this time, or else the latest, such as a rolling restart at a node's turn. */
function causeAt(atMs: number, events: readonly RunEvent[], movers: readonly RunEvent[]) {
  const isAt = ({ startMs, endMs }: RunEvent) =>
    [startMs, endMs ?? startMs].some((ms) => Math.abs(ms - atMs) <= ROUNDING_MS);
  const begun = movers.filter(({ startMs }) => startMs <= atMs);
  return (
    movers.findLast(isAt) ??
    events.findLast((event) => !event.isTraffic && isAt(event)) ??
    begun.findLast(({ endMs }) => endMs !== null && atMs <= endMs) ??
    begun.at(-1)
  );
}

/** The moves for heat that began during each phase of the traffic. */
function movesForHeat(steps: readonly MoveStep[], events: readonly RunEvent[]) {
  const all = steps.flatMap(({ atMs, arrivals }) => arrivals.filter(({ cause }) => atMs === null && cause === 'heat'));
  // A rebalancer that followed the heat before a phase began would have gone on without it.
  const phases = events.filter(({ isTraffic, startMs }) => isTraffic && startMs <= (all[0]?.startMs ?? 0));
  const phaseOf = ({ startMs }: Arrival) =>
    phases.findLast((phase) => phase.startMs <= startMs && startMs <= (phase.endMs ?? Infinity));
  return new Map(
    Array.from(Map.groupBy(all, phaseOf), ([phase, arrivals]): [RunEvent | undefined, EventMoves[]] => {
      const bytes = sumOf(arrivals, (each) => each.bytes);
      return [phase, [{ atMs: phase?.startMs ?? 0, endMs: lastByteMsOf(arrivals), bytes, arrivals, sources: [] }]];
    }),
  );
}

/** The figures of a record without steps are those of its event, if only one can have moved data, and only once. */
function stepsOfOlderTrial({ figures }: RunRecord, [only, ...others]: readonly RunEvent[]): MoveStep[] | undefined {
  const { value: ms, atLeast } = figures['timeToBalanceMs'] ?? {};
  const bytes = (figures['bytesMoved']?.value ?? 0) - (figures['bytesMovedWithoutFault']?.value ?? 0);
  if (only?.endMs !== null || others.length > 0 || !ms || atLeast) return undefined;
  return [{ atMs: only.startMs, endMs: only.startMs + ms, bytes, arrivals: [], sources: [] }];
}

function canMoveData(event: RunEvent, record: RunRecord): boolean {
  return !event.isTraffic && (!hasTag(event.kind, 'slows', 'clock', 'operation') || changesLayout(event, record));
}

/** Whether an event gives partitions other owners: by order, for lack of space, or because a data node is lost. */
function changesLayout({ kind, targets, startMs, endMs }: RunEvent, { nodes, epochs }: RunRecord): boolean {
  if (hasTag(kind, 'rebalances', 'takes-space')) return true;
  if (hasTag(kind, 'stops', 'cuts')) return nodes.some(({ id, role }) => role === 'data' && targets.includes(id));
  return epochs.some(
    ({ atMs, down = [] }) => atMs >= startMs && atMs <= (endMs ?? Infinity) && down.some((id) => targets.includes(id)),
  );
}

/** The event whose work was left at the end: that which cost redundancy for good, or else the last change. */
function findUnfinished(record: RunRecord, movers: readonly RunEvent[]): RunEvent | undefined {
  const { workLeft, durability } = record;
  if (workLeft === undefined || workLeft.kind === 'possible') return undefined;
  const changes = movers.filter((event) => changesLayout(event, record));
  const lasting = changes.filter(({ kind, endMs }) => endMs === null || hasTag(kind, 'rebalances'));
  if (durability.spans.every(({ endMs }) => endMs !== null)) return lasting.at(-1);
  return lasting.findLast(({ kind }) => !hasTag(kind, 'rebalances')) ?? movers.at(-1);
}
