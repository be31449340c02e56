import type { NodeId } from '../../../host.ts';
import { isSlowdown } from '../../../record/schema.ts';
import type { ParsedScenarioFault } from '../../schema/scenario-schema.ts';
import { crashesOf, describeLostServers, type PlayedMoves } from '../crashes.ts';

/** One time at which a fault stops or slows some nodes. */
export interface Strike {
  /** The fault without its time and target, so that its repeats are equal. */
  readonly fault: ParsedScenarioFault;
  readonly startMs: number;
  readonly endMs: number;
  readonly target: readonly NodeId[];
}

/** The strikes of a run in order of time, with the gateways and metadata members that they cover. */
export function strikesOf(played: PlayedMoves): Strike[] {
  const { faults } = played.run.script;
  const planned = faults.planned();
  // Nobody who leaves metadata at its default of one member asks what happens when that member fails.
  const sparesMember = describeLostServers(played)?.isDefaultMember === true;
  const crashes = crashesOf(played).map(({ dataNodes, servers, ...crash }) => ({
    ...crash,
    target: [...dataNodes, ...servers.flatMap(({ id, role }) => (sparesMember && role === 'metadata' ? [] : id))],
  }));
  const slowdowns = faults.resolvedTargets().flatMap(({ position, groups: { target } }) => {
    const fault = played.input.scenario.faults[position];
    const { startMs = 0, endMs } = planned[position] ?? {};
    return fault && isSlowdown(fault.kind) && target ? { fault, startMs, endMs: endMs ?? Infinity, target } : [];
  });
  return [...crashes, ...slowdowns]
    .map((strike) => ({ ...strike, fault: withoutTimeAndTarget(strike.fault) }))
    .sort((a, b) => a.startMs - b.startMs);
}

function withoutTimeAndTarget(fault: ParsedScenarioFault): ParsedScenarioFault {
  const { at: _at, duration: _duration, every: _every, repeatOf: _repeatOf, target: _target, ...rest } = fault;
  return rest;
}
