import { sumOf } from '../../../base/collections.ts';
import type { NodeId } from '../../../host.ts';
import { isSlowdown } from '../../../record/schema.ts';
import type { ParsedScenarioFault } from '../../schema/scenario-schema.ts';
import { crashesOf, type PlayedMoves } from '../crashes.ts';
import type { ClusterCondition } from '../observers/period.ts';

/** One time at which a fault stops or slows some nodes. */
export interface Strike {
  /** The fault without its time and target, so that its repeats are equal. */
  readonly fault: ParsedScenarioFault;
  readonly startMs: number;
  readonly endMs: number;
  readonly target: readonly NodeId[];
  /** How many of those nodes are gateways or metadata members. */
  readonly servers: number;
  /** The cluster just before it. */
  readonly before: ClusterCondition | undefined;
  /** The time that clients took of its disks then, in whole disks. */
  readonly load: number;
}

/** The strikes of a run in order of time, with the gateways and metadata members that they cover. */
export function strikesOf(played: PlayedMoves): Strike[] {
  const { faults } = played.run.script;
  const planned = faults.planned();
  const crashes = crashesOf(played).map(({ dataNodes, servers, ...crash }) => ({
    ...crash,
    target: [...dataNodes, ...servers.map(({ id }) => id)],
  }));
  const slowdowns = faults.resolvedTargets().flatMap(({ position, groups: { target } }) => {
    const fault = played.input.scenario.faults[position];
    const { startMs = 0, endMs } = planned[position] ?? {};
    return fault && isSlowdown(fault.kind) && target ? { fault, startMs, endMs: endMs ?? Infinity, target } : [];
  });
  const dataNodes = new Set(played.run.start.disks.map(({ id }) => id));
  return [...crashes, ...slowdowns]
    .map(({ fault, ...strike }) => {
      // A fault's planned time and that of its episode may differ by a rounding.
      const episode = played.run.observed.episodes.all.findLast(({ sinceMs }) => sinceMs <= strike.startMs + 1);
      return {
        ...strike,
        fault: withoutTimeAndTarget(fault),
        servers: strike.target.filter((id) => !dataNodes.has(id)).length,
        before: episode?.before,
        load: sumOf(strike.target, (id) => episode?.clientShares?.get(id) ?? 0),
      };
    })
    .sort((a, b) => a.startMs - b.startMs);
}

function withoutTimeAndTarget(fault: ParsedScenarioFault): ParsedScenarioFault {
  const { at: _at, duration: _duration, every: _every, repeatOf: _repeatOf, target: _target, ...rest } = fault;
  return rest;
}
