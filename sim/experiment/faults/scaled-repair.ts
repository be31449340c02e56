import { type Notice, notice } from '../../notices/notice.ts';
import type { MetadataSettings } from '../../store/metadata/config.ts';
import type { StoredObject } from '../../traffic/request.ts';
import { metadataSettings } from '../cluster/settings.ts';
import { redundancySchemeOf } from '../schema/cluster-code.ts';
import type { ClusterSpec, TrialScenario } from '../schema/scenario-schema.ts';

/** The shortest scaled heartbeat interval. More frequent heartbeats would dominate the simulation's work. */
const MIN_HEARTBEAT_MS = 20;
/** A node counts as dead after this many missed heartbeats. */
const MISSED_HEARTBEATS = 3;
/** Overhead of ordering a partition's copy and learning that it is done. */
const COPY_OVERHEAD_MS = 100;
/**
 * The share of the repair time that per-partition overhead may take. Repairs run with the lowest concurrency that keeps
 * to it, since with more the largest partition would finish late.
 */
const MAX_OVERHEAD_SHARE = 0.1;
/** The planner runs this many times during one partition's copy, because each copy waits for the next run to start. */
const PLAN_ROUNDS_PER_COPY = 30;

/**
 * Scales failure detection and repair by the time scale of a failure log, so that copying a lost machine takes the
 * stated repair time. Redundancy is then restored before the next failure exactly if it would have been in the real
 * cluster. Requests are not scaled.
 *
 * @param stored - The objects stored when the log begins.
 */
export function withTimeScaledRepair(scenario: TrialScenario, stored: Iterable<StoredObject>): TrialScenario {
  const { cluster, outages, faults } = scenario;
  const real = metadataSettings(cluster);
  if (outages?.repairTime === undefined || real === undefined) return scenario;
  const speed = maxRepairBytesPerS(cluster);
  // The stated repair time holds for the scenario's base settings. A variant may repair faster, or not at all.
  const repairTime = speed === 0 ? 0 : (outages.repairTime * (outages.copySpeed ?? speed)) / speed;
  const copyMs = repairTime / outages.timeScale;
  const bytes = bytesPerNode(cluster, stored);
  const metadata = {
    ...cluster.settings.metadata,
    ...scaledTimeouts(real, outages.timeScale),
    ...(copyMs > 0 && bytes > 0 ? scaledTransfers(cluster, real, bytes, copyMs) : {}),
  };
  // In the worst case, every failed machine is lost and their data is copied one machine after the other.
  const lost = Math.min(faults.length, cluster.data.count);
  return {
    ...scenario,
    cluster: { ...cluster, settings: { ...cluster.settings, metadata } },
    outages: { ...outages, repairTime },
    convergeWithin: scenario.convergeWithin + lost * copyMs,
  };
}

/** How many bytes per second all repairs together may copy, by the cluster's settings. */
export function maxRepairBytesPerS(cluster: ClusterSpec): number {
  const { repairs = 0, perNode = 0, bytesPerSecond = 0 } = metadataSettings(cluster)?.transfers ?? {};
  // Each repair occupies its target node and one source node per data shard.
  return (
    Math.min(repairs, (perNode * cluster.data.count) / (1 + redundancySchemeOf(cluster).dataShards)) * bytesPerSecond
  );
}

/** Mean bytes per data node. */
export function bytesPerNode(cluster: ClusterSpec, stored: Iterable<StoredObject>): number {
  let bytes = 0;
  for (const { sizeBytes } of stored) bytes += sizeBytes;
  return (bytes * redundancySchemeOf(cluster).overhead) / cluster.data.count;
}

/** A notice that says by how much the failure logs were sped up; none if they play at their real speed. */
export function failureLogSpeedUpNotices({ outages, cluster }: TrialScenario): Notice[] {
  const settings = metadataSettings(cluster);
  if (outages === undefined || outages.timeScale === 1 || settings === undefined) return [];
  const { timeScale, repairTime = null } = outages;
  const replacedMs = settings.downAfterMs + settings.replaceAfterMs;
  return [notice('outages-sped-up', 'detail', { timeScale, replacedMs, loggedRepairMs: repairTime })];
}

/** Scales metadata's timeouts down, as far as the heartbeat interval allows. */
function scaledTimeouts(real: MetadataSettings, timeScale: number): Partial<MetadataSettings> {
  const scaled = (ms: number, leastMs: number) => Math.min(ms, Math.max(leastMs, ms / timeScale));
  const heartbeatMs = scaled(real.heartbeatMs, MIN_HEARTBEAT_MS);
  const silenceMs = MISSED_HEARTBEATS * heartbeatMs;
  const downAfterMs = scaled(real.downAfterMs, silenceMs);
  return {
    heartbeatMs,
    downAfterMs,
    leaseMs: scaled(real.leaseMs, silenceMs),
    suspectAfterMs: scaled(real.suspectAfterMs, silenceMs),
    replaceAfterMs: scaled(real.replaceAfterMs, 2 * downAfterMs),
    flapHoldMs: real.flapHoldMs / timeScale,
    flapForgetMs: real.flapForgetMs / timeScale,
    safeMode: { ...real.safeMode, limitMs: scaled(real.safeMode.limitMs, MISSED_HEARTBEATS * silenceMs) },
    settleMs: scaled(real.settleMs, heartbeatMs),
    hysteresisMs: scaled(real.hysteresisMs, heartbeatMs),
  };
}

/** Transfer settings that repair one machine in the given time, as far as disks and network allow. */
function scaledTransfers(
  { partitions, replication, data }: ClusterSpec,
  { planEveryMs, transfers: real }: MetadataSettings,
  bytes: number,
  copyMs: number,
): Pick<MetadataSettings, 'planEveryMs' | 'transfers'> {
  const held = (partitions * replication) / data.count;
  const repairs = Math.max(
    1,
    Math.min(real.repairs, Math.ceil((held * COPY_OVERHEAD_MS) / (MAX_OVERHEAD_SHARE * copyMs))),
  );
  const slower = (bytes * 1_000) / copyMs / repairs / real.bytesPerSecond;
  return {
    planEveryMs: Math.min(planEveryMs, Math.max(MIN_HEARTBEAT_MS, copyMs / held / PLAN_ROUNDS_PER_COPY)),
    transfers: {
      ...real,
      repairs,
      perNode: Math.max(real.perNode, repairs),
      bytesPerSecond: real.bytesPerSecond * slower,
      leastBytesPerSecond: real.leastBytesPerSecond * slower,
      increaseBytesPerSecond: real.increaseBytesPerSecond * slower,
      // The timeout for a silent transfer must grow too, since a single block may take almost the whole repair time.
      silenceMs: Math.max(real.silenceMs, copyMs),
    },
  };
}
