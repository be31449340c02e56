import {
  type FaultRecord,
  faultLineWithoutTimes,
  hasTag,
  isOperatorQuery,
  type LongRunRecord,
  type PartialRecord,
} from '../../sim/record/schema.ts';
import { nameFault, nameKindOfPhase, nameTargets } from '../answer/messages/script.ts';
import { trafficEndMs } from './time.ts';

/** How the drains of an event end. */
export type DrainEnd =
  /** When the last of their nodes owns no data any more. */
  | { readonly kind: 'empty'; readonly atMs: number }
  /** `late`: the traffic ends first. */
  | { readonly kind: 'late' | 'never' };

/** A fault or a phase of traffic. */
export interface RunEvent {
  /** By the user's names: `data-7 slow`. */
  readonly what: string;
  /** Empty in an older long run, which does not tell the start of a fault from its end either. */
  readonly kind: string;
  readonly isTraffic: boolean;
  /** The ids of its nodes. */
  readonly targets: readonly string[];
  readonly startMs: number;
  /** Null if it lasts to the end of the run. */
  readonly endMs: number | null;
  readonly drain?: DrainEnd | undefined;
  /** An ordinary run's fault in the words of a log, and why metadata refused it. */
  readonly line?: string;
  readonly refused?: string | undefined;
}

/** A fault or an operator's query. A long run knows only a refusal's effects, and gives a fault's end its own line. */
export type ScriptLine = Pick<FaultRecord, 'kind' | 'line' | 'targets' | 'startMs' | 'endMs' | 'refused'> & {
  readonly effects?: number;
};

/** All that a run's script did, in the words of a log. */
export function listScript({ longRun, faults }: PartialRecord): readonly ScriptLine[] {
  return longRun?.events.map(lineOf) ?? faults;
}

function lineOf({ atMs, what, fault }: LongRunRecord['events'][number]): ScriptLine {
  const { kind = '', targets = [], endMs = null, refused } = fault ?? {};
  return { kind, line: what, targets, startMs: atMs, endMs, ...(refused !== undefined && { refused, effects: 0 }) };
}

/** A run's faults and an ordinary run's phases of traffic, in order of time. */
export function listEvents(record: PartialRecord): readonly RunEvent[] {
  const { longRun, faults, scenario, nodes } = record;
  if (longRun) {
    const starts = longRun.events.filter(({ fault }) => fault);
    return (starts.length > 0 ? starts : longRun.events).map((event) => {
      const { line, ...rest } = lineOf(event);
      return { ...rest, what: line, isTraffic: false, drain: drainEndOf(event.fault?.emptyMs, record) };
    });
  }
  const ofFaults = faults
    .filter((fault) => !isOperatorQuery(fault))
    .map((fault) => {
      const name = hasTag(fault.kind, 'sets-copies')
        ? faultLineWithoutTimes(fault)
        : nameFault({ kind: fault.kind, targets: nameTargets(fault.targets, nodes) });
      const what = fault.refused === undefined ? name : `refused ${name}`;
      return { ...fault, what, isTraffic: false, drain: drainEndOf(fault.emptyMs, record) };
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

function drainEndOf(emptyMs: FaultRecord['emptyMs'], record: PartialRecord): DrainEnd | undefined {
  const { workLeft, standIn, longRun } = record;
  if (emptyMs === undefined || standIn !== undefined) return undefined;
  if (emptyMs !== null) return emptyMs <= trafficEndMs(record) ? { kind: 'empty', atMs: emptyMs } : { kind: 'late' };
  // A long run goes on until its moves are done or stuck.
  return { kind: longRun || workLeft?.kind === 'stuck' || workLeft?.heldBy !== undefined ? 'never' : 'late' };
}

/** The end of several drains. One that does not end decides. */
export function lastDrainEnd(drains: readonly Pick<RunEvent, 'drain'>[]): { drain?: DrainEnd } {
  const ends = drains.flatMap(({ drain }) => drain ?? []);
  const open = ends.find(({ kind }) => kind === 'never') ?? ends.find(({ kind }) => kind === 'late');
  if (open !== undefined) return { drain: open };
  const times = ends.flatMap((end) => (end.kind === 'empty' ? end.atMs : []));
  return times.length === 0 ? {} : { drain: { kind: 'empty', atMs: Math.max(...times) } };
}
