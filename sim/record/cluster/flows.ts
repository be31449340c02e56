import type { ClusterMap, PartitionEntry } from '../../algorithms/cluster-map.ts';
import { changedPartitions } from '../../algorithms/map-changes.ts';
import { addTo } from '../../base/collections.ts';
import type { NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { RunRecord } from '../schema.ts';

type Flow = RunRecord['ledger']['flows'][number];

/** The record keeps this many of the largest flows, which is more than a chart can show. */
const MAX_FLOWS = 2_000;

/** Bytes moved between each pair of nodes, bytes that returned to a former owner, and bytes that moved to and fro. */
export class TransferFlowTracker {
  readonly #flows = new Map<string, Flow>();
  /** Former owners, by partition. */
  readonly #formerOwners = new Map<number, Set<NodeId>>();
  #partitions: readonly PartitionEntry[] = [];
  #epoch = -1;
  #movedBackBytes = 0;
  /** Bytes that moves brought to each node, and bytes that they took away from each node. */
  readonly #receivedBytes = new Map<NodeId, number>();
  readonly #givenBytes = new Map<NodeId, number>();
  /** Bytes that arrived on each node, by partition. An entry is kept until the replica that it replaces is removed. */
  readonly #arrived = new Map<number, Map<NodeId, number>>();

  /** Takes a newer map: nodes that are no longer replicas become former owners. Ignores older maps. */
  setMap(map: ClusterMap): void {
    if (map.epoch <= this.#epoch) return;
    this.#epoch = map.epoch;
    for (const partition of changedPartitions(this.#partitions, map.partitions)) {
      const before = this.#partitions[partition];
      const now = map.partitions[partition];
      if (before === undefined || now === undefined) continue;
      const leaving = before.replicas.filter((node) => !now.replicas.includes(node));
      for (const node of leaving) {
        const former = this.#formerOwners.get(partition) ?? new Set();
        this.#formerOwners.set(partition, former.add(node));
      }
      this.#countGivenBytes(partition, leaving, before.readers ?? [], now.readers ?? []);
    }
    this.#partitions = map.partitions;
  }

  /**
   * Charges moved bytes to the nodes that give them away. A replica that leaves gives away the bytes that arrived at
   * its successor. A removed read replica gives away the bytes that it had received.
   */
  #countGivenBytes(
    partition: number,
    leaving: readonly NodeId[],
    before: readonly NodeId[],
    readers: readonly NodeId[],
  ): void {
    const arrived = this.#arrived.get(partition);
    if (arrived === undefined) return;
    for (const [node, bytes] of arrived) {
      if (readers.includes(node)) continue;
      const givers = before.includes(node) ? [node] : leaving;
      for (const giver of givers) addTo(this.#givenBytes, giver, bytes / givers.length);
      if (givers.length > 0) arrived.delete(node);
    }
  }

  copied(event: Extract<StoreEvent, { kind: 'copied' }>, to: NodeId): void {
    const { cause, from, partition, sizeBytes } = event;
    const pair = `${cause} ${from} ${to}`;
    const flow = this.#flows.get(pair) ?? { cause, from, to, bytes: 0 };
    flow.bytes += sizeBytes;
    this.#flows.set(pair, flow);
    addTo(this.#receivedBytes, to, sizeBytes);
    const arrived = this.#arrived.get(partition) ?? new Map<NodeId, number>();
    this.#arrived.set(partition, arrived);
    addTo(arrived, to, sizeBytes);
    if (this.#formerOwners.get(partition)?.has(to) === true) this.#movedBackBytes += sizeBytes;
  }

  finish(): Pick<RunRecord['ledger'], 'flows' | 'movedBackBytes' | 'toAndFroBytes'> {
    const flows = [...this.#flows.values()].sort((a, b) => b.bytes - a.bytes).slice(0, MAX_FLOWS);
    return { flows, movedBackBytes: this.#movedBackBytes, toAndFroBytes: Math.round(this.#toAndFroBytes()) };
  }

  /** Bytes that nodes both received and gave away, which is gross minus net movement. */
  #toAndFroBytes(): number {
    let bytes = 0;
    for (const [node, received] of this.#receivedBytes) bytes += Math.min(received, this.#givenBytes.get(node) ?? 0);
    return bytes;
  }
}
