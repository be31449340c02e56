import type { NodeId } from '../../host.ts';
import type { DamagedBlock, DiskReadFailureSeverity, InjectedDamage } from '../../record/cluster/injected-damage.ts';
import type { FileRange } from '../../simulator/disk/disk-damage.ts';
import type { DataNode } from '../../store/datanode/data-node.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { BlockAt } from '../../store/model.ts';
import type { Cluster } from '../cluster/cluster.ts';

/** A disk counts as failing from this share of failed reads. Below it, a retry is likely to read a good copy. */
const MIN_FAILED_SHARE = 0.5;

/** A good record, and its place. A node that has started on a bad sector knows neither. */
interface HiddenCopy extends FileRange {
  readonly bytes: Uint8Array;
}

interface WatchedBlock extends DamagedBlock {
  readonly damaged: Set<NodeId>;
  readonly spared: Set<NodeId>;
  readonly unreadable: Set<NodeId>;
  readonly hidden: Map<NodeId, HiddenCopy>;
  /** Whether an object refers to the block. Garbage and uncommitted uploads do not count as data. */
  isLive: boolean;
}

/** Follows the damage that faults do to the data nodes' disks, from the fault until a good copy replaces it. */
export class DiskDamageTracker implements InjectedDamage {
  readonly failingDisks = new Map<NodeId, DiskReadFailureSeverity>();
  readonly #cluster: Cluster;
  readonly #onChange: (partition?: number) => void;
  /** The blocks that have a damaged copy, by partition and block id. */
  readonly #blocks = new Map<number, Map<string, WatchedBlock>>();
  /** Each node's ended process, until its successor has a lease. Meanwhile its index locates the node's blocks. */
  readonly #ended = new Map<NodeId, DataNode>();
  /** The nodes whose disks a fault has changed, so that their indexes may be wrong. */
  readonly #touched = new Set<NodeId>();
  /**
   * Caches the locations of one node's blocks for one kernel event, since a fault may flip thousands of bits at once.
   */
  #cachedPlaces: { node: NodeId; event: number; places: readonly (FileRange & BlockAt)[] } | undefined;

  /** @param onChange - Called with the partition whose damage has changed, or with none if a whole disk is affected. */
  constructor(cluster: Cluster, onChange: (partition?: number) => void) {
    this.#cluster = cluster;
    this.#onChange = onChange;
    for (const { id, spec, disk } of cluster.world.nodes())
      if (spec.role === 'data') disk.overlays.onChange = () => this.#noteFailingReads(id);
  }

  blocksIn(partition: number): DamagedBlock[] {
    return [...(this.#blocks.get(partition)?.values() ?? [])].filter(({ isLive }) => isLive);
  }

  blockAt(partition: number, id: string): WatchedBlock | undefined {
    return this.#blocks.get(partition)?.get(id);
  }

  /** Whether a node's disk has an undamaged copy of a block, whether the node runs or not. */
  holds(node: NodeId, block: BlockAt): boolean {
    return this.#touched.has(node) ? this.#isIntact(node, block) : this.#processOf(node)?.locate(block) !== undefined;
  }

  onCorrupted(node: NodeId, { file, offset, lengthBytes }: FileRange): void {
    this.#touched.add(node);
    for (const place of this.#placesOn(node)) {
      const overlaps = place.offset < offset + lengthBytes && offset < place.offset + place.lengthBytes;
      if (overlaps && place.file === file) this.#inspect(node, place);
    }
  }

  /** Notes that some of a node's sectors have become unreadable, or read again. */
  onSectorsChanged(node: NodeId): void {
    const { disk } = this.#cluster.world.node(node);
    this.#touched.add(node);
    for (const place of this.#placesOn(node)) if (disk.badSectorIn(place)) this.#inspect(node, place);
    this.#inspectHidden(node);
  }

  /** Whether metadata counts a block as lost of which a bad sector only hides a copy. */
  get hidesLostBlock(): boolean {
    return [...this.#all()].some((block) => block.hidden.size > 0 && this.#countsAsLost(block));
  }

  /**
   * Notes that a node's process has ended.
   *
   * @param hasLied - Whether the disk acknowledged syncs that it never made, so that the crash may lose blocks.
   */
  onEnded(node: NodeId, hasLied: boolean): void {
    const process = this.#cluster.dataNodes.get(node);
    if (!process?.hasOpenedDisk) return;
    this.#ended.set(node, process);
    if (hasLied) this.#touched.add(node);
    if (hasLied) for (const block of process.inventory()) if (block.durable) this.#inspect(node, block);
  }

  /** Notes that a node's disk was replaced by an empty, an older or a foreign disk. */
  onDiskReplaced(node: NodeId): void {
    this.#touched.add(node);
    for (const block of this.#all()) {
      block.hidden.delete(node);
      if (!this.#isIntact(node, block) && block.spared.delete(node)) this.#onChange(block.partition);
    }
  }

  onEvent(node: NodeId, event: StoreEvent): void {
    if (this.#blocks.size === 0) return;
    if (event.kind === 'block-accepted' || event.kind === 'block-removed') {
      const block = this.blockAt(event.partition, event.id);
      if (block === undefined) return;
      if (event.kind === 'block-removed' && block.hidden.delete(node)) {
        block.damaged.delete(node);
        block.spared.delete(node);
        return this.#store(block);
      }
      if (block.damaged.has(node)) return this.#inspect(node, block);
      if (event.kind === 'block-accepted') block.spared.add(node);
      else if (event.why === 'dropped') block.spared.delete(node);
      this.#onChange(block.partition);
    } else if (event.kind === 'operation' && event.op !== 'get' && event.op !== 'head') this.#noteLiveBlocks();
    else if (event.kind === 'lease' && event.untilMs > 0) {
      // Blocks are rechecked at each lease: a write may commit unanswered, and a restart may find a good record
      // elsewhere.
      this.#noteLiveBlocks();
      this.#inspectHidden(node);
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
    const known = this.blockAt(partition, id);
    if (known === undefined && this.#isIntact(node, { partition, id })) return;
    const block = known ?? this.#watch({ partition, id });
    const hidden = this.#hiddenCopyOn(node, block);
    const isIntact = hidden === undefined && this.#isIntact(node, block);
    // The store answers for a copy that has outlasted its bad sector, so deleting that copy excuses no loss.
    const isDeleted = block.hidden.has(node) && !hidden && !isIntact && this.#isDeleted(node, block);
    setMember(block.damaged, node, !isIntact && !isDeleted);
    setMember(block.spared, node, isIntact || hidden !== undefined);
    setMember(block.unreadable, node, this.#isOnBadSector(node, block));
    if (hidden === undefined) block.hidden.delete(node);
    else block.hidden.set(node, hidden);
    this.#store(block);
  }

  #store(block: WatchedBlock): void {
    const { partition, id } = block;
    const blocks = this.#blocks.get(partition) ?? new Map<string, WatchedBlock>();
    if (block.damaged.size > 0) blocks.set(id, block);
    else blocks.delete(id);
    if (blocks.size > 0) this.#blocks.set(partition, blocks);
    else this.#blocks.delete(partition);
    this.#onChange(partition);
  }

  #inspectHidden(node: NodeId): void {
    for (const block of this.#all()) if (block.hidden.has(node)) this.#inspect(node, block);
  }

  /** The node's good copy that the store cannot use yet; undefined if it has none. */
  #hiddenCopyOn(node: NodeId, block: WatchedBlock): HiddenCopy | undefined {
    const { disk } = this.#cluster.world.node(node);
    const process = this.#processOf(node);
    const indexed = process?.locate(block);
    const known = block.hidden.get(node);
    const place = indexed ?? known;
    const bytes = place && disk.peek(place);
    if (place === undefined || bytes === undefined) return undefined;
    const isGood = indexed ? process?.isRecordOf(block, bytes) : known?.bytes.every((byte, i) => byte === bytes[i]);
    const badSector = disk.badSectorIn(place);
    const isUnfound = known !== undefined && (indexed === undefined || this.#countsAsLost(block));
    const isHidden = badSector === undefined ? isUnfound : badSector === 'for-now';
    return isGood && isHidden ? { ...place, bytes: bytes.slice() } : undefined;
  }

  #isOnBadSector(node: NodeId, block: BlockAt): boolean {
    const place = this.#processOf(node)?.locate(block);
    return place !== undefined && this.#cluster.world.node(node).disk.badSectorIn(place) !== undefined;
  }

  #isDeleted(node: NodeId, block: WatchedBlock): boolean {
    const place = block.hidden.get(node);
    return place !== undefined && this.#cluster.world.node(node).disk.peek(place) === undefined;
  }

  #countsAsLost({ partition, id }: BlockAt): boolean {
    return this.#cluster.newestMetadata?.contentsOf(partition)?.lost.has(id) === true;
  }

  #watch(at: BlockAt): WatchedBlock {
    const { dataNodes, newestMetadata } = this.#cluster;
    const isLive = newestMetadata?.refersTo(at) === true;
    const block: WatchedBlock = {
      ...at,
      damaged: new Set(),
      spared: new Set(),
      unreadable: new Set(),
      hidden: new Map(),
      isLive,
    };
    for (const node of dataNodes.keys())
      if (this.#isIntact(node, at) || this.#hiddenCopyOn(node, block)) block.spared.add(node);
    return block;
  }

  *#all(): Generator<WatchedBlock> {
    for (const blocks of this.#blocks.values()) yield* blocks.values();
  }

  #isIntact(node: NodeId, block: BlockAt): boolean {
    const process = this.#processOf(node);
    const place = process?.locate(block);
    const { disk } = this.#cluster.world.node(node);
    const bytes = place && !disk.badSectorIn(place) ? disk.peek(place) : undefined;
    return bytes !== undefined && process?.isRecordOf(block, bytes) === true;
  }

  #placesOn(node: NodeId): readonly (FileRange & BlockAt)[] {
    const event = this.#cluster.world.kernel.eventCount;
    if (this.#cachedPlaces?.node === node && this.#cachedPlaces.event === event) return this.#cachedPlaces.places;
    const process = this.#processOf(node);
    const places = [...(process?.inventory() ?? [])].flatMap(({ partition, id }) => {
      const place = process?.locate({ partition, id });
      return place ? { ...place, partition, id } : [];
    });
    this.#cachedPlaces = { node, event, places };
    return places;
  }

  #processOf(node: NodeId): DataNode | undefined {
    const process = this.#cluster.dataNodes.get(node);
    return process?.hasOpenedDisk ? process : this.#ended.get(node);
  }
}

function setMember<T>(set: Set<T>, item: T, isMember: boolean): void {
  if (isMember) set.add(item);
  else set.delete(item);
}
