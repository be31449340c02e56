import type { Traffic } from '../../../algorithms/cluster-map.ts';
import type { NodeId } from '../../../host.ts';
import type { PartitionTraffic } from '../../messages/node.ts';

const idle: Traffic = { requestsPerS: 0, bytesPerS: 0, writtenBytesPerS: 0, topKeyPerS: 0 };

/** Indexed only when it is read: most reports are replaced before that. */
interface Report {
  readonly traffic: readonly PartitionTraffic[];
  byPartition: ReadonlyMap<number, Traffic> | undefined;
}

interface Expected {
  readonly traffic: Traffic;
  readonly untilMs: number;
}

/**
 * The traffic that each replica serves, as data nodes reported with their last heartbeats. In the leader's memory.
 *
 * Rates cover the last seconds, so a replica that has just taken over seems idle. Until then it counts with the traffic
 * of its predecessor. Otherwise every plan would send more to the node that the last one chose.
 */
export class ReplicaTraffic {
  readonly #settleMs: number;
  readonly #reported = new Map<NodeId, Report>();
  readonly #expected = new Map<number, Map<NodeId, Expected>>();

  /** @param settleMs - How long a new replica counts with its predecessor's traffic. */
  constructor(settleMs: number) {
    this.#settleMs = settleMs;
  }

  report(node: NodeId, traffic: readonly PartitionTraffic[]): void {
    this.#reported.set(node, { traffic, byPartition: undefined });
  }

  /** `to` serves from now on what `from` did. */
  tookOver(partition: number, from: NodeId, to: NodeId, nowMs: number): void {
    const traffic = this.of(partition, from, nowMs);
    const expected = this.#expected.get(partition) ?? new Map<NodeId, Expected>();
    this.#expected.set(partition, expected);
    expected.delete(from);
    expected.set(to, { traffic, untilMs: nowMs + this.#settleMs });
  }

  /** Reads prefer `to` from now on, as they did `from`: each serves what the other did. */
  swapped(partition: number, from: NodeId, to: NodeId, nowMs: number): void {
    const traffic = this.of(partition, to, nowMs);
    this.tookOver(partition, from, to, nowMs);
    this.#expected.get(partition)?.set(from, { traffic, untilMs: nowMs + this.#settleMs });
  }

  of(partition: number, node: NodeId, nowMs: number): Traffic {
    const expected = this.#expected.get(partition)?.get(node);
    if (expected !== undefined && nowMs < expected.untilMs) return expected.traffic;
    const report = this.#reported.get(node);
    if (report === undefined) return idle;
    report.byPartition ??= new Map(report.traffic.map((each) => [each.partition, each]));
    return report.byPartition.get(partition) ?? idle;
  }
}
