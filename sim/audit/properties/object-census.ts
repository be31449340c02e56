import type { Cluster } from '../../experiment/cluster/cluster.ts';
import type { NodeId } from '../../host.ts';
import type { SimulatedNode } from '../../simulator/node.ts';
import type { DataNode } from '../../store/datanode/data-node.ts';
import type { BlockRef } from '../../store/model.ts';

/** The blocks of live objects at one time, by their state. */
export interface ObjectCounts {
  readonly atMs: number;
  /** On too few disks to be restored. */
  readonly destroyed: number;
  /** On too few nodes that serve, including the destroyed. */
  readonly away: number;
  /** On fewer nodes that serve than the code has copies or shards, including those away. */
  readonly short: number;
}

/** Looks for every live object on every disk. It ignores the cluster map, and shares no code with the recorder. */
export class ObjectCensus {
  readonly #cluster: Cluster;
  /** The last process of each node that has opened its disk. */
  readonly #indexes = new Map<NodeId, DataNode>();
  readonly #blocks = new Map<string, readonly BlockRef[]>();
  #revision = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  count(keys: Iterable<string>, width: number, atMs: number): ObjectCounts {
    const { world, dataNodes, newestMetadata } = this.#cluster;
    for (const [id, process] of dataNodes) if (process.hasOpenedDisk) this.#indexes.set(id, process);
    // Metadata that has just restarted knows less than it did.
    this.#revision = Math.max(this.#revision, newestMetadata?.revision ?? 0);
    if (newestMetadata?.revision === this.#revision)
      for (const key of keys) this.#blocks.set(key, this.#cluster.blocksOf(key));
    const nodes = Array.from(this.#indexes, ([id, index]) => {
      const node = world.node(id);
      return { index, disk: node.disk, serves: this.#serves(node) };
    });
    const counts = { atMs, destroyed: 0, away: 0, short: 0 };
    for (const block of [...this.#blocks.values()].flat()) {
      const holders = nodes.filter(({ index, disk }) => {
        const place = index.locate(block);
        return place && disk.peek(place);
      });
      const needed = block.stripe?.dataShards ?? 1;
      const serving = holders.filter(({ serves }) => serves).length;
      counts.destroyed += Number(holders.length < needed);
      counts.away += Number(serving < needed);
      counts.short += Number(serving < width);
    }
    return counts;
  }

  #serves(node: SimulatedNode): boolean {
    const { world, gatewayIds } = this.#cluster;
    const isCutFrom = (id: NodeId) => world.fabric.overlays.active.some((cut) => cut.separates?.(node, world.node(id)));
    return node.state === 'up' && node.service !== undefined && !gatewayIds.every(isCutFrom);
  }
}
