import { propertiesOf } from '../../base/collections.ts';
import type { NodeId } from '../../host.ts';
import type { OmissionFacts } from '../../notices/record.ts';
import { hasTag } from '../../record/schema.ts';
import { restartTurnsOf } from '../../simulator/faults/rolling-restart.ts';
import { isNamedBy } from '../../simulator/faults/targets.ts';
import { type ClusterNode, layOutClusterNodes } from '../cluster/components.ts';
import { targetsIn } from '../cluster/fault-targets.ts';
import { estimateUtilisation, UTILISATION_TARGETS } from '../demand/demand.ts';
import { toFaultSpecs } from '../faults/faults.ts';
import type { ClusterSpec, ParsedScenarioFault } from '../schema/scenario-schema.ts';
import type { Trial } from '../trial-input.ts';
import type { LongRunInput } from './input.ts';
import type { LongRun } from './long-run.ts';

/** A long run whose faults and moves have been played. */
export interface PlayedMoves {
  readonly trial: Trial;
  readonly input: LongRunInput;
  readonly run: LongRun;
}

export interface Crash {
  readonly fault: ParsedScenarioFault;
  readonly startMs: number;
  readonly endMs: number;
  readonly dataNodes: readonly NodeId[];
  /** The metadata members and gateways that its target covers too, and that fail only in its onset. */
  readonly servers: readonly ClusterNode[];
}

export function crashesOf({ input: { scenario }, run }: PlayedMoves): Crash[] {
  const all = serversOf(scenario.cluster);
  const planned = run.script.faults.planned();
  return run.script.faults.resolvedTargets().flatMap(({ position, groups: { target: dataNodes } }) => {
    const fault = scenario.faults[position];
    if (fault === undefined || !hasTag(fault.kind, 'restarts') || dataNodes === undefined) return [];
    const targets = targetsIn([fault]);
    const servers = all.filter((node) => targets.some((name) => isNamedBy(name, node)));
    const { startMs = 0, endMs } = planned[position] ?? {};
    const crash = { fault, startMs, endMs: endMs ?? Infinity, dataNodes, servers };
    return fault.kind === 'rolling-restart' ? inTurn(crash, scenario.cluster) : crash;
  });
}

/** A rolling restart as one crash for each host. */
function inTurn({ fault, startMs, endMs, dataNodes, servers }: Crash, { data }: ClusterSpec): Crash[] {
  const duration = Number(propertiesOf(toFaultSpecs([fault])[0])['downMs']);
  const turns = [
    ...servers.map((server) => ({ dataNodes: [], servers: [server] })),
    ...restartTurnsOf(dataNodes, (id) => data.overrides[id]?.host ?? id).map((ids) => ({
      dataNodes: ids,
      servers: [],
    })),
  ];
  return turns.map((nodes, turn) => {
    const at = startMs + (turn * (endMs - startMs)) / turns.length;
    return { ...nodes, fault: { kind: 'crash', at, duration }, startMs: at, endMs: at + duration };
  });
}

/** The servers that would have failed with the data nodes, and what that would have stopped; undefined if none. */
export function describeLostServers(played: PlayedMoves): (OmissionFacts['servers'] & { atMs: number }) | undefined {
  const { scenario, plan } = played.input;
  const crashes = crashesOf(played).filter(({ servers }) => servers.length > 0);
  if (crashes.length === 0) return undefined;
  const worstFor = (role: ClusterNode['role']) => {
    const all = serversOf(scenario.cluster).filter((node) => node.role === role);
    const isDownAt = (atMs: number, id: NodeId) =>
      crashes.some(
        ({ startMs, endMs, servers }) => startMs <= atMs && atMs < endMs && servers.some((each) => each.id === id),
      );
    return crashes
      .map(({ startMs }) => ({
        atMs: startMs,
        left: all.filter(({ id }) => !isDownAt(startMs, id)).length / all.length,
      }))
      .reduce((worst, each) => (each.left < worst.left ? each : worst));
  };
  const { left: gatewaysLeft, atMs: ofGateways } = worstFor('gateway');
  const { left: metadataLeft, atMs: ofMetadata } = worstFor('metadata');
  const lacksGateways = estimateUtilisation(scenario, plan).pools.some(
    ({ role, mean }) => role === 'gateway' && gatewaysLeft < 1 && mean >= UTILISATION_TARGETS.most * gatewaysLeft,
  );
  const stopsMetadata = metadataLeft <= 1 / 2;
  return {
    nodes: [...new Set(crashes.flatMap(({ servers }) => servers.map(({ id }) => id)))],
    stops: stopsMetadata ? 'metadata' : lacksGateways ? 'gateways' : null,
    atMs: stopsMetadata || gatewaysLeft === 1 ? ofMetadata : ofGateways,
  };
}

function serversOf(cluster: LongRunInput['scenario']['cluster']): ClusterNode[] {
  return layOutClusterNodes(cluster).filter(
    ({ role, standby }) => !standby && (role === 'metadata' || role === 'gateway'),
  );
}
