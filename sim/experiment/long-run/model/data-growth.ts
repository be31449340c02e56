import { SECOND_MS } from '../../../base/units.ts';
import type { InitialClusterState } from '../start/start.ts';
import { certainGrowthPerS } from './client-traffic.ts';
import type { ModelCluster } from './model-cluster.ts';
import type { ModelNode } from './model-node.ts';

/** Sizes are brought up to date whenever the data has changed by this share. */
const STEP_SHARE = 0.005;

/**
 * Lets inserts add the same to each partition that takes writes, as hashing spreads new keys. Deletes hit the objects
 * that are there, so they take from each partition by its size at the start.
 */
export class DataGrowth {
  /** The mean size of a replica. */
  meanReplicaBytes: number;
  readonly #cluster: ModelCluster;
  readonly #start: InitialClusterState;
  readonly #takesWrites = (partition: number) => this.#cluster.outages.takesWrites(partition);
  #countedMs = 0;
  #unknownReplicaBytes = 0;

  constructor(cluster: ModelCluster, start: InitialClusterState) {
    this.meanReplicaBytes = start.sizes.meanBytes;
    this.#cluster = cluster;
    this.#start = start;
  }

  /** The net change of the bytes of all replicas, with those that full disks have missed. */
  get addedBytes(): number {
    return Math.round((this.meanReplicaBytes - this.#start.sizes.meanBytes) * this.#cluster.replicaCount);
  }

  /** The further bytes on the disks, if every put that may add data did, and no generated delete found any. */
  get unknownBytes(): number {
    return this.#unknownReplicaBytes * this.#cluster.replicaCount;
  }

  /** When the sizes are next out of date, or the next disk is full. */
  nextMs(): number {
    const perMs = this.#toReplicaPerMs(this.#certainPerS);
    const isEmpty = perMs < 0 && this.meanReplicaBytes <= 1;
    const isFull = perMs > 0 && !this.#cluster.replicaBytes.some((_, partition) => this.#takesWrites(partition));
    if (perMs === 0 || isEmpty || isFull) return Infinity;
    let bytes = STEP_SHARE * Math.max(this.meanReplicaBytes, this.#start.sizes.meanBytes);
    for (const node of perMs > 0 ? this.#cluster.nodes.values() : []) {
      const room = this.#cluster.roomOn(node);
      if (node.process === 'serving' && room > 0 && room < bytes * node.held.size)
        bytes = Math.min(bytes, room / [...node.held].filter(this.#takesWrites).length);
    }
    return this.#countedMs + Math.max(1, Math.ceil(bytes) / Math.abs(perMs));
  }

  /** The change of a replica that its size does not show yet, and the rate of that change. */
  uncountedAt(nowMs: number): { readonly bytes: number; readonly bytesPerMs: number } {
    const bytesPerMs = this.#toReplicaPerMs(this.#certainPerS);
    return { bytes: Math.max(0, nowMs - this.#countedMs) * bytesPerMs, bytesPerMs };
  }

  /** How many of a node's replicas the traffic makes larger or smaller. */
  changingReplicasOn({ held, refusesWrites }: ModelNode): number {
    if (this.#certainPerS <= 0) return held.size;
    return refusesWrites ? 0 : [...held].filter(this.#takesWrites).length;
  }

  /** Counts the requests until now. Call it before the traffic changes, or the partitions that take writes do. */
  advanceTo(nowMs: number): void {
    const ms = nowMs - this.#countedMs;
    if (ms <= 0) return;
    const { partitions } = this.#start.settings;
    const unknownPerS = this.#cluster.step.growthPerS.ifDeletesMiss - this.#certainPerS;
    const bytes = ms * this.#toReplicaPerMs(this.#certainPerS);
    this.#countedMs = nowMs;
    this.#unknownReplicaBytes += ms * this.#toReplicaPerMs(unknownPerS);
    if (bytes === 0) return;
    this.#cluster.grow((partition) =>
      bytes > 0 ? bytes * Number(this.#takesWrites(partition)) : bytes * this.#start.sizes.shareOf(partition),
    );
    this.meanReplicaBytes = this.#cluster.replicaBytes.reduce((sum, each) => sum + each, 0) / partitions;
  }

  get #certainPerS(): number {
    return certainGrowthPerS(this.#cluster.step);
  }

  #toReplicaPerMs(usersBytesPerS: number): number {
    const { partitions, dataShards } = this.#start.settings;
    return usersBytesPerS / SECOND_MS / partitions / dataShards;
  }
}
