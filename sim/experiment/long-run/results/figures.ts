import { sum } from 'simple-statistics';
import { evenness } from '../../../record/cluster/evenness.ts';
import { roundGap } from '../../../record/round.ts';
import { type Figure, type LongRunRecord, NEARLY_FULL } from '../../../record/schema.ts';
import { isMember } from '../../../store/metadata/state/node-table.ts';
import type { LongRun } from '../long-run.ts';
import type { ModelNode } from '../model/model-node.ts';

type Value = Pick<Figure, 'value' | 'atLeast'>;

/** The figures of moves, redundancy and fill, under the names that they have in ordinary trials. */
export function longRunValues(run: LongRun, { obstacle, endMs, disks }: LongRunRecord) {
  const { copies, history, membership } = run;
  const { underReplicated, unavailable, lost } = run.redundancy;
  const isStuck = obstacle !== undefined;
  const isReduced = underReplicated.partitions.size > 0;
  const movedBytes = Math.round(copies.writtenBytes);
  const leastBytes = membership.least();
  const longest = history.episodes
    .map((episode, i, all) => {
      const untilMs = isStuck && i === all.length - 1 ? endMs : episode.endMs;
      return { ms: untilMs - episode.startMs, copyingMs: episode.copyingMs };
    })
    .reduce((a, b) => (b.ms > a.ms ? b : a));
  const ofBalance = (ms: number) => valueFrom(history.hasFaults || movedBytes > 0 ? ms : null, isStuck);
  // A lower bound of these would pass for keeping an objective, though the state lasts for ever.
  const secondsIn = (spell: typeof lost) =>
    valueFrom(spell.partitions.size > 0 ? null : sum(spell.lengthsMs(endMs)) / 1_000);
  const fills = disks.flatMap(({ after }) => after ?? []);
  return {
    bytesMoved: valueFrom(movedBytes, isStuck),
    bytesMovedOverLeast: valueFrom(leastBytes === null || movedBytes === 0 ? null : movedBytes / leastBytes, isStuck),
    repairBytesRead: valueFrom(Math.round(copies.repairReadBytes), isStuck && isReduced),
    timeToBalanceMs: ofBalance(longest.ms),
    balanceCopyingMs: ofBalance(longest.copyingMs),
    balanceWaitingMs: ofBalance(Math.max(0, longest.ms - longest.copyingMs)),
    timeToFullRedundancyMs: valueFrom(Math.max(...underReplicated.lengthsMs(endMs)), isReduced),
    underReplicatedSeconds: secondsIn(underReplicated),
    unavailableSeconds: secondsIn(unavailable),
    lostPartitions: valueFrom(lost.partitions.size),
    storedPeakToMean: valueFrom(peakToMean(run, ({ usedBytes }) => usedBytes)),
    ownedPeakToMean: valueFrom(peakToMean(run, (node) => ownedReplicas(run, node))),
    fullestDisk: valueFrom(Math.max(...fills)),
    nearlyFullDisks: valueFrom(fills.filter((fill) => fill > NEARLY_FULL).length),
  };
}

function valueFrom(value: number | null, isLowerBound = false): Value {
  return { value: roundGap(value), ...(isLowerBound && value !== null && { atLeast: true }) };
}

function ownedReplicas({ metadata: { state } }: LongRun, { held, disk }: ModelNode): number {
  return [...held].filter((partition) => state.partitions[partition]?.replicas.includes(disk.id)).length;
}

function peakToMean({ cluster, metadata }: LongRun, loadOf: (node: ModelNode) => number): number | null {
  const loads = [...cluster.nodes.values()].flatMap((node) => {
    const record = metadata.state.nodes.get(node.disk.id);
    return record?.liveness === 'up' && isMember(record) ? { load: loadOf(node), weight: record.weight } : [];
  });
  return evenness(loads)?.peakToMean ?? null;
}
