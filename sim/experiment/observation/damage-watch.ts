import type { NodeId } from '../../host.ts';
import type { DamagedBlock, InjectedDamage, ReadFailure } from '../../record/cluster/injected-damage.ts';
import type { DiskPlace } from '../../simulator/disk/disk-damage.ts';
import type { DataNode } from '../../store/datanode/data-node.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { BlockAt } from '../../store/model.ts';
import type { Cluster } from '../cluster/cluster.ts';

/** A disk that fails fewer of its reads still holds good copies, since a retry is likely to get them. */
const MIN_FAILED_SHARE = 0.5;

interface WatchedBlock extends DamagedBlock {
  readonly damaged: Set<NodeId>;
  readonly spared: Set<NodeId>;
  /** Whether an object refers to it. Garbage and uploads that are not committed yet are no data. */
  isLive: boolean;
}

/** Follows the damage that faults do to the data nodes' disks, from the fault until a good copy replaces it. */
export class DamageWatch implements InjectedDamage {
  readonly failingDisks = new Map<NodeId, ReadFailure>();
  readonly #cluster: Cluster;
  readonly #onChange: (partition?: number) => void;
  /** By partition and id. */
  readonly #blocks = new Map<number, Map<string, WatchedBlock>>();
  /** The ended processes whose successors have no lease yet. Their indexes show where the blocks lie meanwhile. */
  readonly #ended = new Map<NodeId, DataNode>();
  /** One fault may flip thousands of bits at once, so the places of a node's blocks are kept for that event. */
  #survey: { node: NodeId; event: number; places: readonly (DiskPlace & BlockAt)[] } | undefined;

  /** @param onChange - Gets the partition whose damage has changed, or none for a whole disk. */
  constructor(cluster: Cluster, onChange: (partition?: number) => void) {
    this.#cluster = cluster;
    this.#onChange = onChange;
    for (const { id, spec, disk } of cluster.world.nodes())
      if (spec.role === 'data') disk.overlays.onChange = () => this.#noteFailingReads(id);
  }

  blocksIn(partition: number): DamagedBlock[] {
    return [...(this.#blocks.get(partition)?.values() ?? [])].filter(({ isLive }) => isLive);
  }

  onCorrupted(node: NodeId, { file, offset, lengthBytes }: DiskPlace): void {
    for (const place of this.#placesOn(node)) {
      const overlaps = place.offset < offset + lengthBytes && offset < place.offset + place.lengthBytes;
      if (overlaps && place.file === file) this.#inspect(node, place);
    }
  }

  /** @param hasLied - Whether the disk has reported syncs that it never made, so that the crash may cost blocks. */
  onEnded(node: NodeId, hasLied: boolean): void {
    const process = this.#cluster.dataNodes.get(node);
    if (!process?.hasOpenedDisk) return;
    this.#ended.set(node, process);
    if (hasLied) for (const block of process.inventory()) if (block.durable) this.#inspect(node, block);
  }

  /** The node has another disk: an empty, an older or a foreign one. */
  onDiskReplaced(node: NodeId): void {
    for (const block of this.#all())
      if (!this.#isIntact(node, block) && block.spared.delete(node)) this.#onChange(block.partition);
  }

  onEvent(node: NodeId, event: StoreEvent): void {
    if (this.#blocks.size === 0) return;
    if (event.kind === 'block-accepted' || event.kind === 'block-removed') {
      const block = this.#blocks.get(event.partition)?.get(event.id);
      if (block === undefined) return;
      if (block.damaged.has(node)) return this.#inspect(node, block);
      if (event.kind === 'block-accepted') block.spared.add(node);
      else if (event.why === 'dropped') block.spared.delete(node);
      this.#onChange(block.partition);
    } else if (event.kind === 'operation' && event.op !== 'get' && event.op !== 'head') this.#noteLiveBlocks();
    else if (event.kind === 'lease' && event.untilMs > 0) {
      // A write may be committed without an answer, and a restart may find a good record in another place.
      this.#noteLiveBlocks();
      if (!this.#ended.delete(node)) return;
      for (const block of this.#all()) if (this.#isIntact(node, block)) this.#inspect(node, block);
    }
  }

  #noteFailingReads(node: NodeId): void {
    const faults = this.#cluster.world.node(node).disk.overlays.active.flatMap(({ failedReads }) => failedReads ?? []);
    const failedShare = 1 - faults.reduce((passing, { share }) => passing * (1 - share), 1);
    const before = this.failingDisks.get(node);
    if (faults.some(({ share, isPermanent }) => share === 1 && isPermanent)) this.failingDisks.set(node, 'for-good');
    else if (failedShare >= MIN_FAILED_SHARE) this.failingDisks.set(node, failedShare === 1 ? 'always' : 'often');
    else this.failingDisks.delete(node);
    if (this.failingDisks.get(node) !== before) this.#onChange();
  }

  #noteLiveBlocks(): void {
    const metadata = this.#cluster.newestMetadata;
    for (const block of this.#all()) {
      if (block.isLive === metadata?.refersTo(block)) continue;
      block.isLive = !block.isLive;
      this.#onChange(block.partition);
    }
  }

  /** Reads from the disk whether a node's copy is damaged. */
  #inspect(node: NodeId, { partition, id }: BlockAt): void {
    const isIntact = this.#isIntact(node, { partition, id });
    const blocks = this.#blocks.get(partition) ?? new Map<string, WatchedBlock>();
    if (isIntact && !blocks.has(id)) return;
    const block = blocks.get(id) ?? this.#watch({ partition, id });
    (isIntact ? block.spared : block.damaged).add(node);
    (isIntact ? block.damaged : block.spared).delete(node);
    if (block.damaged.size > 0) blocks.set(id, block);
    else blocks.delete(id);
    if (blocks.size > 0) this.#blocks.set(partition, blocks);
    else this.#blocks.delete(partition);
    this.#onChange(partition);
  }

  #watch(block: BlockAt): WatchedBlock {
    const { dataNodes, newestMetadata } = this.#cluster;
    const spared = new Set([...dataNodes.keys()].filter((node) => this.#isIntact(node, block)));
    return { ...block, damaged: new Set(), spared, isLive: newestMetadata?.refersTo(block) === true };
  }

  *#all(): Generator<WatchedBlock> {
    for (const blocks of this.#blocks.values()) yield* blocks.values();
  }

  #isIntact(node: NodeId, block: BlockAt): boolean {
    const process = this.#processOf(node);
    const place = process?.locate(block);
    const bytes = place && this.#cluster.world.node(node).disk.peek(place);
    return bytes !== undefined && process?.isRecordOf(block, bytes) === true;
  }

  #placesOn(node: NodeId): readonly (DiskPlace & BlockAt)[] {
    const event = this.#cluster.world.kernel.eventCount;
    if (this.#survey?.node === node && this.#survey.event === event) return this.#survey.places;
    const process = this.#processOf(node);
    const places = [...(process?.inventory() ?? [])].flatMap(({ partition, id }) => {
      const place = process?.locate({ partition, id });
      return place ? { ...place, partition, id } : [];
    });
    this.#survey = { node, event, places };
    return places;
  }

  #processOf(node: NodeId): DataNode | undefined {
    const process = this.#cluster.dataNodes.get(node);
    return process?.hasOpenedDisk ? process : this.#ended.get(node);
  }
}
