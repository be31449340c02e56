import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import type { World } from '../../simulator/world.ts';

/** Tracks whether every partition has N complete replicas on running, reachable nodes, with no transfer open. */
export class FullRedundancyTracker {
  readonly #world: World;
  readonly #lacksBlocks: (node: NodeId) => boolean;
  /** Nodes whose disk loss metadata has not reported yet. */
  readonly #unreportedLosses = new Set<NodeId>();
  readonly #corrupted = new Set<NodeId>();
  /**
   * Nodes that restarted with a damaged disk. A restart drops corrupt or unsynced records, and metadata learns what is
   * missing only from a later inventory.
   */
  readonly #restartedCorrupted = new Set<NodeId>();
  /** Replicas that lack blocks, by partition. */
  readonly #incomplete = new Map<number, Set<NodeId>>();
  /** Nodes with a full disk. Metadata reports the last writes that they missed only after `stragglerGraceMs`. */
  #full: readonly NodeId[] = [];
  #deadDisks: readonly NodeId[] = [];
  #cutOff: ReadonlySet<NodeId> = new Set();
  #map: ClusterMap | undefined;
  #verdict: boolean | undefined;

  /** @param lacksBlocks - Says whether a node lacks blocks that it should have. */
  constructor(world: World, lacksBlocks: (node: NodeId) => boolean) {
    this.#world = world;
    this.#lacksBlocks = lacksBlocks;
  }

  get holds(): boolean {
    this.#verdict ??= this.#isFullyRedundant();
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

  setFullDisks(nodes: readonly NodeId[]): void {
    this.#full = nodes;
    this.changed();
  }

  setDeadDisks(nodes: readonly NodeId[]): void {
    this.#deadDisks = nodes;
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

  /** Notes that a node's disk is gone. Until metadata notices, its reports about that node's replicas are wrong. */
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

  /** Invalidates the cached result of `holds`. */
  changed(): void {
    this.#verdict = undefined;
  }

  #isFullyRedundant(): boolean {
    const map = this.#map;
    if (map === undefined) return false;
    const complete = map.partitions.every(
      ({ replicas, joining }, partition) =>
        joining.length === 0 &&
        replicas.length === map.replication &&
        replicas.every(
          (id) =>
            this.#world.node(id).state === 'up' &&
            this.#world.node(id).service !== undefined &&
            !this.#cutOff.has(id) &&
            !this.#deadDisks.includes(id) &&
            this.#incomplete.get(partition)?.has(id) !== true,
        ),
    );
    // Only current owners count: a replaced machine lacks its blocks permanently, but other nodes own them now.
    const isOwner = (id: NodeId) => map.partitions.some(({ replicas }) => replicas.includes(id));
    const doubted = [...this.#unreportedLosses, ...this.#restartedCorrupted, ...this.#full];
    return complete && !doubted.filter(isOwner).some(this.#lacksBlocks);
  }
}
