import type { NodeId } from '../../host.ts';
import type { LiveBlocks } from '../../record/cluster/live-blocks.ts';
import type { MetadataView } from '../../store/metadata/view.ts';
import type { BlockAt } from '../../store/model.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { DiskDamageTracker } from './damage-watch.ts';

/** Looks for the blocks of live objects on the simulated disks. */
export class BlocksOnDisks implements LiveBlocks {
  readonly writeQuorum: number;
  readonly #cluster: Cluster;
  readonly #disks: DiskDamageTracker;
  #metadata: MetadataView | undefined;

  constructor(cluster: Cluster, disks: DiskDamageTracker, writeQuorum: number) {
    this.writeQuorum = writeQuorum;
    this.#cluster = cluster;
    this.#disks = disks;
  }

  /** Keeps the newest state of metadata. Call it when a process ends, since its successor begins with an empty one. */
  noteMetadata(): MetadataView | undefined {
    const newest = this.#cluster.newestMetadata;
    if ((newest?.revision ?? 0) >= (this.#metadata?.revision ?? 0)) this.#metadata = newest;
    return this.#metadata;
  }

  idsIn(partition: number): Iterable<string> {
    return this.noteMetadata()?.contentsOf(partition)?.blocks.keys() ?? [];
  }

  has({ partition, id }: BlockAt): boolean {
    return this.noteMetadata()?.contentsOf(partition)?.blocks.has(id) === true;
  }

  heldBy(partition: number, isChosen: (node: NodeId) => boolean): (id: string) => boolean {
    const contents = this.noteMetadata()?.contentsOf(partition);
    if (contents === undefined) return () => false;
    const holders = contents.holders().filter(isChosen);
    return (id) => {
      const having = holders.filter((node) => this.#disks.holds(node, { partition, id }));
      const positions = new Set(having.map((node) => contents.positionOf(node)));
      return positions.size >= (contents.blocks.get(id)?.stripe?.dataShards ?? 1);
    };
  }
}
