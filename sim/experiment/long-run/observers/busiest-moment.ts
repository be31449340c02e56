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
  #bytesPerS = 0;
  #underReplicated = 0;
  #kept: (Omit<Moment, 'owners'> & { readonly partitions: readonly PartitionEntry[] }) | undefined;

  constructor(state: MetadataState, nodes: ReadonlyMap<NodeId, ModelNode>) {
    this.#state = state;
    this.#nodes = nodes;
  }

  /** Undefined if nothing moved and nothing was missing. */
  get moment(): Moment | undefined {
    return this.#kept && { ...this.#kept, owners: this.#kept.partitions.map(({ replicas }) => replicas) };
  }

  consider(nowMs: number, running: readonly Copy[], underReplicated: number): void {
    const total = running.reduce((sum, { bytesPerS }) => sum + bytesPerS, 0);
    const isWorse = this.#bytesPerS === 0 && underReplicated > this.#underReplicated;
    if (total <= this.#bytesPerS * MIN_GAIN && !isWorse) return;
    this.atMs = nowMs;
    this.#bytesPerS = total;
    this.#underReplicated = underReplicated;
    this.#kept = {
      partitions: this.#state.map.partitions,
      down: [...this.#nodes.values()].filter(({ process }) => process !== 'serving').map(({ disk }) => disk.id),
      transfers: running.map(({ order: { partition, transferId }, to, bytesPerS }) => {
        return { partition, from: this.#state.moves.get(transferId)?.from, to: to.disk.id, bytesPerS };
      }),
    };
  }
}
