import { isOperatorQuery, type RunRecord } from '../../../../sim/record/schema.ts';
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
