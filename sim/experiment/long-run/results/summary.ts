import { median, sum } from 'simple-statistics';
import type { NodeId } from '../../../host.ts';
import { roundTime, roundValue } from '../../../record/round.ts';
import type { LongRunRecord } from '../../../record/schema.ts';
import type { LongRun, LongRunInput } from '../long-run.ts';
import { eventsOf, namer } from './events.ts';
import { leftoverOf } from './leftover.ts';

/** The record's section on a long run that has ended. */
export function summaryOf(run: LongRun, input: LongRunInput): LongRunRecord {
  const { start, history, cluster, metadata } = run;
  const { obstacle, ...leftover } = leftoverOf(run);
  const endMs = obstacle === undefined ? history.lastChangeMs : run.kernel.nowMs;
  const waitedMs = sum(history.episodes.map((episode) => episode.endMs - episode.startMs - episode.copyingMs));
  return {
    assumed: assumptionsOf(run, input),
    events: eventsOf(run),
    endMs: roundTime(endMs),
    repairedBytes: Math.round(run.copies.repairedBytes),
    ...leftover,
    ...(obstacle && {
      obstacle: 'why' in obstacle ? { ...obstacle, why: namer(start.disks)(obstacle.why) } : obstacle,
    }),
    crowded: crowdedPartitions(run),
    bounds: run.bounds.longestFirst(waitedMs),
    windowAtMs: roundTime(run.busiest.atMs),
    course: history.course(endMs, leftover.leftBytes),
    disks: Array.from(cluster.nodes.values(), ({ disk: { id, name, host, spec }, process, fill }) => {
      const usedBytes = start.usedBytes.get(id);
      const serves = process === 'serving' && metadata.state.nodes.get(id)?.membership !== 'left';
      const before = usedBytes === undefined ? null : roundValue(usedBytes / spec.capacityBytes);
      return { id, name, host, before, after: serves ? roundValue(fill) : null };
    }),
  };
}

function assumptionsOf({ start, metadata }: LongRun, { scenario, plan }: LongRunInput): LongRunRecord['assumed'] {
  const { replicaBytes, reassigned, settings } = start;
  const { repairs, moves, perNode, bytesPerSecond, clientP99LimitMs } = settings.transfers;
  const { bandwidthPerS, rackUplinkPerS } = scenario.cluster.network;
  return {
    storedBytes: replicaBytes * settings.partitions * settings.replication,
    code: metadata.state.code.name,
    replicaBytes,
    diskBytesPerS: median(start.disks.map(({ spec }) => spec.bandwidthBytesPerS)),
    linkBytesPerS: bandwidthPerS,
    ...(rackUplinkPerS !== undefined && { uplinkBytesPerS: rackUplinkPerS }),
    requestsPerS: roundValue((1_000 * plan.expectedRequests) / plan.durationMs),
    transfers: { repairs, moves, perNode, bytesPerSecond, clientP99LimitMs },
    capacity: { noBackfill: settings.capacity.noBackfill, repair: settings.capacity.repair },
    reassigned,
    unmatched: start.unmatched.map(({ name }) => name),
  };
}

function crowdedPartitions({ start, metadata: { state }, cluster }: LongRun): number {
  const mostOnOneHost = (owners: readonly NodeId[]) => {
    const hosts = owners.map((id) => cluster.nodes.get(id)?.disk.host);
    return Math.max(...hosts.map((host) => hosts.filter((other) => other === host).length));
  };
  const usual = start.owners.reduce((most, owners) => Math.max(most, mostOnOneHost(owners)), 1);
  const harmless = state.code.striped ? Math.max(usual, state.code.parityShards) : usual;
  return state.partitions.filter(({ replicas }) => mostOnOneHost(replicas) > harmless).length;
}
