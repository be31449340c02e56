import { itemAt, sumOf } from '../../../base/collections.ts';
import { SECOND_MS } from '../../../base/units.ts';
import type { ClientTraffic, TrafficStep, WrittenObjects } from './client-traffic.ts';
import type { PartitionOutages } from './outages.ts';

/** The blocks or shards of one partition that were written while its node was away or full. */
export interface MissedWrites {
  readonly bytes: number;
  readonly pieceBytes: number;
}

/** What one load has sent, and the objects of the samples that stand for it. */
interface Sent extends WrittenObjects {
  requests: number;
  writtenBytes: number;
}

/**
 * Counts what clients write while a node is away or full. New data spreads evenly over the partitions. Overwrites hit
 * the objects that are there, so they spread by size.
 */
export class Absence {
  readonly #replicaBytes: Float64Array;
  /** For each of the node's partitions: its first size, and the part of `#writtenBytes` that it has not missed. */
  readonly #held = new Map<number, { readonly firstBytes: number; sparedBytes: number }>();
  readonly #sentByLoad = new Map<number, Sent>();
  readonly #fromMs: number;
  #lengthMs = 0;
  #writtenBytes = 0;

  /** @param replicaBytes - The size of each partition's replicas, which goes on changing. */
  constructor(held: Iterable<number>, replicaBytes: Float64Array, fromMs: number) {
    this.#fromMs = fromMs;
    this.#replicaBytes = replicaBytes;
    for (const partition of held) this.add(partition);
  }

  /** Counts a partition from now on. Repairs still bring replicas to a full node. */
  add(partition: number): void {
    this.#held.set(partition, { firstBytes: itemAt(this.#replicaBytes, partition), sparedBytes: this.#writtenBytes });
  }

  drop(partition: number): void {
    this.#held.delete(partition);
  }

  /** Counts a period in which neither the traffic nor the outages change. */
  pass(ms: number, { loads, writtenBytesPerS }: TrafficStep, outages: PartitionOutages): void {
    const seconds = ms / SECOND_MS;
    this.#lengthMs += ms;
    this.#writtenBytes += seconds * writtenBytesPerS;
    for (const [load, { perS, pattern }] of loads.entries()) {
      if (pattern === undefined) continue;
      const sent = this.#sentByLoad.get(load) ?? { requests: 0, writtenBytes: 0, count: 0, blocks: 0, bytes: 0 };
      const requests = seconds * perS;
      this.#sentByLoad.set(load, sent);
      sent.requests += requests;
      sent.writtenBytes += requests * pattern.writtenBytes;
      for (const sum of ['count', 'blocks', 'bytes'] as const) sent[sum] += requests * pattern.writtenObjects[sum];
    }
    for (const [partition, each] of this.#held)
      if (!outages.takesWrites(partition)) each.sparedBytes += seconds * writtenBytesPerS;
  }

  /**
   * The partitions that have missed a whole block at least. Fractions carry over to the next partition.
   *
   * @param shareOf - A partition's size divided by the mean.
   */
  missedWrites(
    traffic: ClientTraffic,
    dataShards: number,
    shareOf = (_partition: number) => 1,
  ): Map<number, MissedWrites> {
    const missed = new Map<number, MissedWrites>();
    const loads = [...this.#sentByLoad].flatMap(([load, sent]) => {
      if (sent.bytes === 0) return [];
      // An overwritten version needs no copy, and neither does the rest of an object of which a range was written.
      const keys = traffic.writtenKeys(load, this.#fromMs, this.#lengthMs, sent.requests);
      const bytes = Math.min((keys * sent.bytes) / sent.count, sent.writtenBytes);
      return { bytes, blocks: (bytes * sent.blocks) / sent.bytes };
    });
    const blocks = sumOf(loads, (load) => load.blocks);
    if (blocks === 0) return missed;
    const pieceBytes = Math.ceil(sumOf(loads, (load) => load.bytes) / blocks / dataShards);
    let owed = 1 / 2;
    for (const [partition, { firstBytes, sparedBytes }] of this.#held) {
      const sizeBytes = itemAt(this.#replicaBytes, partition);
      const written = ((1 - sparedBytes / this.#writtenBytes) * blocks) / this.#replicaBytes.length;
      const added = Math.max(0, sizeBytes - firstBytes) / pieceBytes;
      owed += Math.max(written, added) + Math.max(0, written - added) * (shareOf(partition) - 1);
      const pieces = Math.floor(owed);
      owed -= pieces;
      if (pieces > 0) missed.set(partition, { bytes: Math.min(pieces * pieceBytes, Math.ceil(sizeBytes)), pieceBytes });
    }
    return missed;
  }
}
