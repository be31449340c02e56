import type { PartitionEntry } from '../../../algorithms/cluster-map.ts';
import type { NodeId } from '../../../host.ts';
import type { MetadataState } from '../../../store/metadata/state/state.ts';
import type { Copy } from '../model/copies.ts';
import type { ModelNode } from '../model/model-node.ts';
import type { Moment } from '../moment.ts';

/** A later moment must be this much busier, or rounding would choose among equal ones. */
const MIN_GAIN = 1.02;

/** Keeps the moment at which most is moving. If nothing ever does, it is the one at which most is missing. */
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

  /** Undefined if nothing moved and nothing was missing. */
  get moment(): Moment | undefined {
    return this.#kept && { ...this.#kept, owners: this.#kept.partitions.map(({ replicas }) => replicas) };
  }

  consider(nowMs: number, copies: readonly Copy[], underReplicated: number): void {
    // A window stages a refill by wiping the disk, which is far too much for one that lacks a few partitions.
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
 * The full store paces all transfers alike, and cannot limit those of a disk together. So a window gets fewer and
 * faster ones: as many as keep each disk within its rate, and no more than carry the total.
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
