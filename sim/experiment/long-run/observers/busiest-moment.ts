import type { PartitionEntry } from '../../../algorithms/cluster-map.ts';
import type { NodeId } from '../../../host.ts';
import type { MetadataState } from '../../../store/metadata/state/state.ts';
import type { Copy } from '../model/copies.ts';
import type { ModelNode } from '../model/model-node.ts';
import type { Moment } from '../moment.ts';

/**
 * A later moment must be this much busier to replace an earlier one; otherwise rounding would decide between equals.
 */
const MIN_GAIN = 1.02;

/**
 * Finds the moment of a long run at which most data is moving. If no data ever moves, it is the moment with the most
 * under-replicated partitions.
 */
export class BusiestMoment {
  atMs = 0;
  readonly #state: MetadataState;
  readonly #nodes: ReadonlyMap<NodeId, ModelNode>;
  readonly #diskRate: number | undefined;
  #bytesPerS = 0;
  #underReplicated = 0;
  #kept: (Omit<Moment, 'owners'> & { readonly partitions: readonly PartitionEntry[] }) | undefined;

  constructor(state: MetadataState, nodes: ReadonlyMap<NodeId, ModelNode>, diskRate: number | undefined) {
    this.#diskRate = diskRate;
    this.#state = state;
    this.#nodes = nodes;
  }

  /** The busiest moment; undefined if no data moved and no replica was missing. */
  get moment(): Moment | undefined {
    return this.#kept && { ...this.#kept, owners: this.#kept.partitions.map(({ replicas }) => replicas) };
  }

  consider(nowMs: number, copies: readonly Copy[], underReplicated: number): void {
    // Refills of disks that lack only a few partitions are left out, since a window can refill only a wiped disk.
    const running = copies.filter(({ order, to }) => to.wasWiped || this.#state.moves.has(order.transferId));
    const total = running.reduce((sum, { bytesPerS }) => sum + bytesPerS, 0);
    const isWorse = this.#bytesPerS === 0 && underReplicated > this.#underReplicated;
    if (total <= this.#bytesPerS * MIN_GAIN && !isWorse) return;
    this.atMs = nowMs;
    this.#bytesPerS = total;
    this.#underReplicated = underReplicated;
    const staged = this.#diskRate === undefined ? running : withinRate(running, this.#diskRate, total);
    this.#kept = {
      partitions: this.#state.map.partitions,
      down: [...this.#nodes.values()].filter(({ process }) => process !== 'serving').map(({ disk }) => disk.id),
      transfers: staged.map(({ order: { partition, transferId }, to, bytesPerS }) => {
        return { partition, from: this.#state.moves.get(transferId)?.from, to: to.disk.id, bytesPerS };
      }),
    };
  }
}

/**
 * Selects the transfers that a window can play under a backfill rate. The real store paces all transfers alike and has
 * no limit per disk, so the window gets fewer, faster transfers that keep each disk within its rate and together carry
 * no more than `total`.
 */
function withinRate(running: readonly Copy[], diskRate: number, total: number): Copy[] {
  const bytesPerS = running.reduce((most, copy) => Math.max(most, copy.bytesPerS), 0);
  const open = new Map<ModelNode, number>();
  const kept: Copy[] = [];
  for (const copy of running) {
    const disks = [copy.to, ...copy.sources];
    if (disks.some((disk) => (open.get(disk) ?? 0) >= Math.round(diskRate / bytesPerS))) continue;
    for (const disk of disks) open.set(disk, (open.get(disk) ?? 0) + 1);
    kept.push(copy);
  }
  return kept.map((copy) => ({ ...copy, bytesPerS: Math.min(bytesPerS, total / kept.length) }));
}
