import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import type { World } from '../../simulator/world.ts';

/** Tracks whether every partition has N complete replicas on running nodes within reach, with no transfer open. */
export class Wholeness {
  readonly #world: World;
  readonly #lacksBlocks: (node: NodeId) => boolean;
  /** Nodes whose disk loss metadata has not reported yet. */
  readonly #unreportedLosses = new Set<NodeId>();
  readonly #corrupted = new Set<NodeId>();
  /**
   * A restart drops records that are corrupt or were never really synced, and only a later inventory shows metadata
   * what is missing.
   */
  readonly #restartedCorrupted = new Set<NodeId>();
  /** Replicas that lack blocks, by partition. */
  readonly #incomplete = new Map<number, Set<NodeId>>();
  #cutOff: ReadonlySet<NodeId> = new Set();
  #map: ClusterMap | undefined;
  #verdict: boolean | undefined;

  /** `lacksBlocks`: whether a node lacks blocks that it ought to have. */
  constructor(world: World, lacksBlocks: (node: NodeId) => boolean) {
    this.#world = world;
    this.#lacksBlocks = lacksBlocks;
  }

  get holds(): boolean {
    this.#verdict ??= this.#judge();
    return this.#verdict;
  }

  setMap(map: ClusterMap): void {
    this.#map = map;
    this.changed();
  }

  setCutOff(nodes: ReadonlySet<NodeId>): void {
    this.#cutOff = nodes;
    this.changed();
  }

  setReplica(partition: number, node: NodeId, complete: boolean): void {
    if (!complete) this.#unreportedLosses.delete(node);
    const nodes = this.#incomplete.get(partition);
    if (complete) nodes?.delete(node);
    else if (nodes === undefined) this.#incomplete.set(partition, new Set([node]));
    else nodes.add(node);
    this.changed();
  }

  /** A node's disk is gone. Until metadata has noticed, its reports on the replicas there are wrong. */
  loseDisk(node: NodeId): void {
    this.#unreportedLosses.add(node);
    this.changed();
  }

  corruptDisk(node: NodeId): void {
    this.#corrupted.add(node);
  }

  onStarted(node: NodeId): void {
    if (this.#corrupted.has(node)) this.#restartedCorrupted.add(node);
  }

  /** Invalidates the cached answer. */
  changed(): void {
    this.#verdict = undefined;
  }

  #judge(): boolean {
    const map = this.#map;
    if (map === undefined) return false;
    const complete = map.partitions.every(
      ({ replicas, joining }, partition) =>
        joining.length === 0 &&
        replicas.length === map.replication &&
        replicas.every(
          (id) =>
            this.#world.node(id).state === 'up' &&
            !this.#cutOff.has(id) &&
            this.#incomplete.get(partition)?.has(id) !== true,
        ),
    );
    // A machine that is gone lacks its blocks for good, and others own them by now.
    const isOwner = (id: NodeId) => map.partitions.some(({ replicas }) => replicas.includes(id));
    return (
      complete && ![...this.#unreportedLosses, ...this.#restartedCorrupted].filter(isOwner).some(this.#lacksBlocks)
    );
  }
}
