import { type ClusterMap, positionIn } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';
import { Check, type Witness } from '../check.ts';

type Accepted = Extract<StoreEvent, { kind: 'block-accepted' }>;
type Stored = Extract<StoreEvent, { kind: 'stripe-stored' }>;

/** The checksums of at least this many recent stripes are remembered, and of at most twice as many. */
const MIN_STRIPES = 8_192;

/** Checks invariant I6 under an erasure code: each node stores the shard that belongs to its position in the map. */
export class ShardPositionCheck extends Check {
  readonly id = 'I6-shards';
  readonly statement = 'A node stores the shard of its position, and a write is acknowledged by W distinct positions.';
  readonly #writeQuorum: number;
  /**
   * Each node's last shard position, by partition. Former owners are kept, since older maps still route writes to them.
   */
  readonly #positions: Map<NodeId, number>[] = [];
  #map: ClusterMap | undefined;
  /** The shard checksums of recent blocks, by block id and position. When full, this map replaces `#older`. */
  #newer = new Map<string, number[]>();
  #older = new Map<string, number[]>();

  constructor(writeQuorum: number) {
    super();
    this.#writeQuorum = writeQuorum;
  }

  onMap(map: ClusterMap): void {
    if (map.epoch <= (this.#map?.epoch ?? 0)) return;
    for (const [partition, entry] of map.partitions.entries()) {
      if (entry === this.#map?.partitions[partition]) continue;
      const positions = this.#positions[partition] ?? new Map<NodeId, number>();
      for (const node of [...entry.replicas, ...entry.joining]) positions.set(node, positionIn(entry, node));
      this.#positions[partition] = positions;
    }
    this.#map = map;
  }

  onBlock({ kind, id, partition, checksum }: Accepted, node: NodeId, nowMs: number): void {
    const position = this.#positions[partition]?.get(node);
    if (position !== undefined) this.#compare(id, position, checksum, { timeMs: nowMs, node, key: id, event: kind });
  }

  onStored({ kind, id, partition, checksums, acked }: Stored, node: NodeId, nowMs: number): void {
    const witness = { timeMs: nowMs, node, key: id, event: kind };
    for (const [position, checksum] of checksums.entries()) this.#compare(id, position, checksum, witness);
    const { size } = new Set(acked.map((each) => this.#positions[partition]?.get(each)));
    if (size >= this.#writeQuorum) return this.tally.pass();
    this.tally.failAt(witness, `${node} acknowledged ${id} with ${size} distinct shards; W is ${this.#writeQuorum}`);
  }

  protected details(): [string, string] {
    return [`${this.tally.evaluated} shards and writes`, 'no shard was written'];
  }

  #compare(id: string, position: number, checksum: number, witness: Witness & { readonly timeMs: number }): void {
    const known = this.#newer.get(id) ?? this.#older.get(id) ?? [];
    if (this.#newer.set(id, known).size >= MIN_STRIPES) [this.#older, this.#newer] = [this.#newer, new Map()];
    known[position] ??= checksum;
    if (known[position] === checksum) return this.tally.pass();
    this.tally.failAt(
      witness,
      `shard ${position} of block ${id} has two checksums, ${known[position]} and ${checksum}`,
    );
  }
}
