import { itemAt, sumOf } from '../../../collections.ts';
import { SECOND_MS } from '../../../units.ts';
import type { KeyPattern, TrafficStep } from './client-traffic.ts';
import type { PartitionOutages } from './outages.ts';

/** The blocks or shards of one partition that were written while its node was away. */
export interface MissedWrites {
  readonly bytes: number;
  readonly pieceBytes: number;
}

/** Counts what clients write while one node is away. Like new data, that spreads evenly over the partitions. */
export class Absence {
  readonly #replicaBytes: Float64Array;
  /** For each of the node's partitions: its size at the stop, and the part of `#writtenBytes` that it refused. */
  readonly #held: readonly { readonly partition: number; readonly firstBytes: number; refusedBytes: number }[];
  readonly #requests = new Map<KeyPattern['distinctWrites'], number>();
  #writtenBytes = 0;

  /** @param replicaBytes - The size of each partition's replicas, which goes on changing. */
  constructor(held: Iterable<number>, replicaBytes: Float64Array) {
    this.#replicaBytes = replicaBytes;
    this.#held = Array.from(held, (partition) => ({
      partition,
      firstBytes: itemAt(replicaBytes, partition),
      refusedBytes: 0,
    }));
  }

  /** Counts a period in which neither the traffic nor the outages change. */
  pass(ms: number, { loads, writtenBytesPerS }: TrafficStep, outages: PartitionOutages): void {
    const seconds = ms / SECOND_MS;
    if (writtenBytesPerS === 0) return;
    this.#writtenBytes += seconds * writtenBytesPerS;
    for (const { perS, pattern } of loads) {
      const writes = pattern?.distinctWrites;
      if (writes !== undefined) this.#requests.set(writes, (this.#requests.get(writes) ?? 0) + seconds * perS);
    }
    for (const each of this.#held)
      if (!outages.takesWrites(each.partition)) each.refusedBytes += seconds * writtenBytesPerS;
  }

  /** The partitions that have missed a whole block at least. Fractions carry over to the next partition. */
  missedWrites(dataShards: number): Map<number, MissedWrites> {
    const missed = new Map<number, MissedWrites>();
    const loads = Array.from(this.#requests, ([writes, requests]) => ({ writes, blocks: writes.blocksIn(requests) }));
    const blocks = sumOf(loads, (load) => load.blocks);
    if (blocks === 0) return missed;
    const pieceBytes = Math.ceil(sumOf(loads, (load) => load.blocks * load.writes.blockBytes) / blocks / dataShards);
    let owed = 1 / 2;
    for (const { partition, firstBytes, refusedBytes } of this.#held) {
      const sizeBytes = itemAt(this.#replicaBytes, partition);
      const written = ((1 - refusedBytes / this.#writtenBytes) * blocks) / this.#replicaBytes.length;
      owed += Math.max(written, (sizeBytes - firstBytes) / pieceBytes);
      const pieces = Math.floor(owed);
      owed -= pieces;
      if (pieces > 0) missed.set(partition, { bytes: Math.min(pieces * pieceBytes, Math.ceil(sizeBytes)), pieceBytes });
    }
    return missed;
  }
}
