import { type ClusterMap, type PartitionEntry, quorumOf } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import type { FaultRecord } from '../../record/schema.ts';
import { Check } from '../check.ts';
import { partitionsToReview } from '../guaranteed-copies.ts';

/** The time that a trim may spend in the log of a healthy metadata group. Its leader knew no later report. */
const COMMIT_MS = 1_000;

/** A trim kept a replica that had been reported as incomplete. */
interface StaleCopy {
  readonly partition: number;
  readonly node: NodeId;
  readonly reportedMs: number;
  readonly trimmedMs: number;
}

/** Checks each step of a change of the number of copies, by comparing the maps before and after it. */
export class CopyChangeCheck extends Check {
  readonly id = 'I7-copies';
  readonly statement =
    "A partition's write quorum rises only when it has N owners, and a partition that gives up owners keeps N that are up and complete.";
  readonly #firstQuorum: number;
  /** By partition: the replicas that are reported as incomplete, and since when. */
  readonly #incomplete = new Map<number, Map<NodeId, number>>();
  readonly #stale: StaleCopy[] = [];
  #map: ClusterMap | undefined;

  constructor(firstQuorum: number) {
    super();
    this.#firstQuorum = firstQuorum;
  }

  /** Whether the number of copies or the quorum has ever changed. */
  get applies(): boolean {
    return this.#map?.quorums !== undefined;
  }

  onReplica(partition: number, node: NodeId, isComplete: boolean, nowMs: number): void {
    const since = this.#incomplete.get(partition);
    if (isComplete) since?.delete(node);
    else if (!since?.has(node)) this.#incomplete.set(partition, (since ?? new Map()).set(node, nowMs));
  }

  onMap(map: ClusterMap, nowMs: number): void {
    const before = this.#map;
    this.#map = map;
    // A leader may fail before it reports a map. Several steps then look like one.
    if (before?.epoch !== map.epoch - 1) return;
    for (const partition of partitionsToReview(before, map)) {
      const was = before.partitions[partition];
      const is = map.partitions[partition];
      if (was === undefined || is === undefined) continue;
      this.#judgeQuorum(partition, quorumOf(before, was) ?? this.#firstQuorum, map, is, nowMs);
      if (is.replicas.length < was.replicas.length) this.#judgeTrim(partition, map, is, nowMs);
    }
  }

  /** Judges the trims that kept incomplete replicas. `members` are the metadata nodes. */
  close(members: readonly NodeId[], faults: readonly FaultRecord[]): void {
    for (const { partition, node, reportedMs, trimmedMs } of this.#stale) {
      const isExcused = faults.some(({ kind, targets, startMs, endMs }) => {
        if (startMs > trimmedMs) return false;
        // The checks are not told that a replica on an older disk is complete until the whole disk is.
        if (kind === 'roll-back-disk' && targets.includes(node)) return true;
        return (endMs ?? Infinity) >= reportedMs && targets.some((id) => members.includes(id));
      });
      if (isExcused) continue;
      this.tally.failAt(
        witnessOf(partition, trimmedMs),
        (at) => `partition ${partition} gave up owners and kept ${node}, which lacks blocks since ${at(reportedMs)}`,
      );
    }
  }

  protected details(): [string, string] {
    return [`${this.tally.evaluated} trims and rises of a quorum`, 'no partition was trimmed or raised its quorum'];
  }

  #judgeQuorum(partition: number, former: number, map: ClusterMap, entry: PartitionEntry, nowMs: number): void {
    const quorum = quorumOf(map, entry) ?? former;
    const owners = entry.replicas.length;
    if (quorum <= former) return;
    if (owners === map.replication) return this.tally.pass();
    this.tally.failAt(
      witnessOf(partition, nowMs),
      `partition ${partition} raised its quorum from ${former} to ${quorum} ` +
        `with ${owners} of ${map.replication} owners`,
    );
  }

  #judgeTrim(partition: number, { nodes, replication }: ClusterMap, { replicas }: PartitionEntry, nowMs: number): void {
    const up = nodes.filter(({ id, liveness }) => liveness === 'up' && replicas.includes(id));
    if (up.length >= replication) this.tally.pass();
    else
      this.tally.failAt(
        witnessOf(partition, nowMs),
        `partition ${partition} gave up owners and kept ${up.length} that are up; N is ${replication}`,
      );
    for (const node of replicas) {
      const reportedMs = this.#incomplete.get(partition)?.get(node) ?? nowMs;
      if (nowMs - reportedMs > COMMIT_MS) this.#stale.push({ partition, node, reportedMs, trimmedMs: nowMs });
    }
  }
}

function witnessOf(partition: number, timeMs: number) {
  return { timeMs, key: `partition ${partition}`, event: 'epoch' };
}
