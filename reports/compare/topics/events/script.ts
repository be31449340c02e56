import { sumOf } from '../../../../sim/base/collections.ts';
import { hasTag, isOperatorQuery, type RunRecord, type TransferRecord } from '../../../../sim/record/schema.ts';
import { nameFault, nameKindOfPhase, nameTargets } from '../../../answer/messages/script.ts';

/** A fault or a phase of traffic in an ordinary trial. */
export interface ScriptedEvent {
  /** By the user's names. */
  readonly what: string;
  readonly kind: string;
  readonly isTraffic: boolean;
  /** The ids of its nodes. */
  readonly targets: readonly string[];
  readonly startMs: number;
  /** Null if it lasts to the end of the run. */
  readonly endMs: number | null;
  /** Set for a drain. Null if its nodes still own data when the run ends. */
  readonly emptyMs?: number | null | undefined;
}

/** The data that one event made move. */
export interface MovesOfEvent {
  /** Those that the record lists. */
  readonly transfers: readonly TransferRecord[];
  /** Null if the record lists too few transfers to tell. */
  readonly bytes: number | null;
  /** When the last byte arrived; null if nothing moved, or if that is not known. */
  readonly doneMs: number | null;
  readonly isUnfinished: boolean;
}

/** The events of an ordinary trial, in order of time. In a replay of a proxy's log, a slow disk is a slow backend. */
export function listScriptedEvents({ faults, scenario, nodes }: RunRecord, isProxy: boolean): ScriptedEvent[] {
  const ofFaults = faults
    .filter((fault) => !isOperatorQuery(fault))
    .map(({ kind, targets, startMs, endMs, refused, emptyMs }) => {
      const name = nameFault({
        kind: isProxy && kind === 'slow-disk' ? 'slowdown' : kind,
        targets: nameTargets(targets, nodes),
      });
      const what = refused === undefined ? name : `refused ${name}`;
      return { what, kind, isTraffic: false, targets, startMs, endMs, ...(emptyMs !== undefined && { emptyMs }) };
    });
  const ofTraffic = (scenario.trafficPhases ?? []).map(({ kind, load, startMs, endMs }) => ({
    what:
      load === undefined ? nameKindOfPhase(kind) : `${nameKindOfPhase(kind)}${kind === 'load' ? '' : ' of'} ${load}`,
    kind,
    isTraffic: true,
    targets: [],
    startMs,
    endMs: endMs < scenario.durationMs ? endMs : null,
  }));
  return [...ofFaults, ...ofTraffic]
    .filter(({ startMs }) => startMs < scenario.durationMs)
    .sort((a, b) => a.startMs - b.startMs);
}

/** Charges each transfer to the event that caused it. Those that level the first layout belong to none. */
export function chargeMoves(record: RunRecord, events: readonly ScriptedEvent[]): Map<ScriptedEvent, MovesOfEvent> {
  const { ledger, figures, scenario } = record;
  const own = new Map(events.map((event): [ScriptedEvent, TransferRecord[]] => [event, []]));
  const movers = events.filter((event) => canMoveData(event, record));
  const changes = movers.filter((event) => changesLayout(event, record));
  const firstHeatMs = ledger.entries.find(({ cause }) => cause === 'heat')?.startMs ?? Infinity;
  // A rebalancer that followed the heat before a phase began would have gone on without it.
  const phases = events.filter(({ isTraffic, startMs }) => isTraffic && startMs <= firstHeatMs);
  for (const move of ledger.entries) {
    const cause = findCause(move, { movers, changes, phases });
    if (cause) own.get(cause)?.push(move);
  }
  const stuck = findUnfinished(record, movers, changes);
  const exactly = (figure: string) => (figures[figure]?.atLeast ? null : (figures[figure]?.value ?? null));
  return new Map(
    Array.from(own, ([event, transfers]): [ScriptedEvent, MovesOfEvent] => {
      const isRepair = transfers.every(({ cause }) => cause === 'repair');
      const totalMs = exactly(isRepair ? 'timeToFullRedundancyMs' : 'timeToBalanceMs');
      const lastMs = Math.max(...transfers.map(({ endMs, bytes }) => endMs ?? (bytes > 0 ? Infinity : 0)));
      // Without traffic, copying is faster. The run's own figure says whether the time still holds.
      const isUnfinished = event === stuck || lastMs === Infinity || (lastMs > scenario.durationMs && totalMs === null);
      const isAlone = transfers.length > 0 && transfers.length === ledger.entries.length && movers.length === 1;
      // Like the run's figure, unfinished moves count only as far as they came during the traffic.
      const counted = transfers.filter(({ endMs }) => !isUnfinished || (endMs ?? 0) <= scenario.durationMs);
      const bytes = sumOf(counted, (move) => move.bytes);
      if (ledger.omitted > 0 && (transfers.length > 0 || movers.includes(event))) {
        const doneMs = isAlone && !isUnfinished && totalMs !== null ? event.startMs + totalMs : null;
        return [event, { transfers, bytes: isAlone ? exactly('bytesMoved') : null, doneMs, isUnfinished }];
      }
      // A transfer ends a little after its last byte. The figure has the byte, and the answer quotes the figure.
      const isFigure = !isRepair && transfers.length === ledger.entries.length && totalMs !== null;
      const doneMs = isFigure ? Math.min(lastMs, event.startMs + totalMs) : lastMs;
      return [event, { transfers, bytes, doneMs: bytes > 0 && !isUnfinished ? doneMs : null, isUnfinished }];
    }),
  );
}

function findCause(
  { cause, from, to, startMs }: TransferRecord,
  { movers, changes, phases }: Record<'movers' | 'changes' | 'phases', readonly ScriptedEvent[]>,
): ScriptedEvent | undefined {
  const latest = (events: readonly ScriptedEvent[], test: (event: ScriptedEvent) => boolean = () => true) =>
    events.findLast((event) => event.startMs <= startMs && test(event));
  const lasts = ({ endMs }: ScriptedEvent) => startMs <= (endMs ?? Infinity);
  if (cause === 'heat') return latest(phases, lasts);
  if (cause === 'repair') {
    const harms = ({ kind, targets }: ScriptedEvent, node: string) =>
      targets.includes(node) && !hasTag(kind, 'rebalances');
    // `from` is the lost owner. In a refill it is only read, and the fault has hit `to`.
    return (
      latest(changes, (event) => harms(event, from) && lasts(event)) ??
      latest(movers, (event) => harms(event, to)) ??
      latest(movers, (event) => harms(event, from))
    );
  }
  const node = cause === 'join' ? to : from;
  const ordered = cause === 'load' ? undefined : latest(changes, ({ targets }) => targets.includes(node));
  return ordered ?? latest(changes);
}

function canMoveData(event: ScriptedEvent, record: RunRecord): boolean {
  return !event.isTraffic && (!hasTag(event.kind, 'slows', 'clock', 'operation') || changesLayout(event, record));
}

/** Whether an event gives partitions other owners: by order, for lack of space, or because a data node is lost. */
function changesLayout({ kind, targets, startMs, endMs }: ScriptedEvent, { nodes, epochs }: RunRecord): boolean {
  if (hasTag(kind, 'rebalances', 'takes-space')) return true;
  if (hasTag(kind, 'stops', 'cuts')) return nodes.some(({ id, role }) => role === 'data' && targets.includes(id));
  return epochs.some(
    ({ atMs, down = [] }) => atMs >= startMs && atMs <= (endMs ?? Infinity) && down.some((id) => targets.includes(id)),
  );
}

/** The event whose work was left at the end: that which cost redundancy for good, or else the last change. */
function findUnfinished(
  { workLeft, durability }: RunRecord,
  movers: readonly ScriptedEvent[],
  changes: readonly ScriptedEvent[],
): ScriptedEvent | undefined {
  if (workLeft === undefined || workLeft.kind === 'possible') return undefined;
  const lasting = changes.filter(({ kind, endMs }) => endMs === null || hasTag(kind, 'rebalances'));
  if (durability.spans.every(({ endMs }) => endMs !== null)) return lasting.at(-1);
  return lasting.findLast(({ kind }) => !hasTag(kind, 'rebalances')) ?? movers.at(-1);
}
