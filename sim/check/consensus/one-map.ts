import type { ClusterMap, PartitionEntry } from '../../algorithms/cluster-map.ts';
import { murmur3 } from '../../algorithms/hashes/hash.ts';
import { changedPartitions } from '../../algorithms/map-changes.ts';
import type { NodeId } from '../../host.ts';
import { Check } from '../check.ts';

/**
 * Checks invariant I7: each epoch has exactly one cluster map, and no metadata node goes back to an older epoch. I14
 * covers the other processes.
 */
export class MapAgreementCheck extends Check {
  readonly id = 'I7';
  readonly statement =
    'Each epoch has one cluster map wherever it is installed, and no node goes back to an older epoch.';
  readonly #maps: MapDigestsByEpoch;
  readonly #seen = new Map<NodeId, number>();

  constructor(maps: MapDigestsByEpoch) {
    super();
    this.#maps = maps;
  }

  onMap(node: NodeId, map: ClusterMap, nowMs: number): void {
    const { epoch } = map;
    const witness = { timeMs: nowMs, node, event: 'epoch' };
    const last = this.#seen.get(node);
    if (last !== undefined && epoch < last) {
      this.tally.failAt(witness, `${node} went back from epoch ${last} to ${epoch}`);
    } else {
      this.tally.pass();
    }
    this.#seen.set(node, Math.max(epoch, last ?? epoch));
    if (this.#maps.agrees(map)) return;
    this.tally.failAt(
      witness,
      `${node} installed a map for epoch ${epoch} that differs from an earlier map of that epoch`,
    );
  }

  /** Forgets a node's last epoch, since a restarted process may replay its log from the beginning. */
  onRestart(node: NodeId): void {
    this.#seen.delete(node);
  }

  protected details(): [string, string] {
    return [`${this.tally.evaluated} installed maps`, 'no map was installed'];
  }
}

/** The number of recent epochs whose maps are remembered. */
const REMEMBERED = 256;

/** Caches each map's digest. Maps are immutable and all processes share the same object, so one digest suffices. */
const digests = new WeakMap<ClusterMap, string>();

/** Remembers the first cluster map that was seen for each epoch, to compare later ones with it. */
export class MapDigestsByEpoch {
  readonly #digests = new Map<number, string>();
  /** The partition entries of the last digested map. `#hashes` is the XOR of their hashes, under two seeds. */
  #entries: readonly PartitionEntry[] = [];
  #hashes = [0, 0];

  /** True if the map equals the one that is known for its epoch. */
  agrees(map: ClusterMap): boolean {
    const digest = digests.get(map) ?? this.#digest(map);
    digests.set(map, digest);
    const known = this.#digests.get(map.epoch);
    if (known !== undefined) return known === digest;
    this.#digests.set(map.epoch, digest);
    if (this.#digests.size > REMEMBERED) this.#digests.delete(Math.min(...this.#digests.keys()));
    return true;
  }

  #digest(map: ClusterMap): string {
    for (const number of changedPartitions(this.#entries, map.partitions)) {
      this.#toggle(number, this.#entries[number]);
      this.#toggle(number, map.partitions[number]);
    }
    this.#entries = map.partitions;
    const text = textOfNodes(map);
    return this.#hashes.map((hash, seed) => hash ^ murmur3(text, seed)).join();
  }

  #toggle(number: number, entry: PartitionEntry | undefined): void {
    if (entry === undefined) return;
    const { replicas, joining, joiningPosition, readers = [] } = entry;
    const text = `${number}:${replicas.join()}+${joining.join()}@${joiningPosition}+${readers.join()}`;
    this.#hashes = this.#hashes.map((hash, seed) => hash ^ murmur3(text, seed));
  }
}

/** Serialises a map's nodes with a fixed field order, since maps restored from a snapshot order fields differently. */
function textOfNodes({ replication, quorums, nodes }: ClusterMap): string {
  const places = nodes.map(({ id, zone, rack, host, weight, liveness, membership, gray, fullness }) =>
    [id, zone, rack, host, weight, liveness, membership, gray, fullness].join(),
  );
  return `${replication},${quorums?.ordered},${quorums?.former};${places.join(' ')}`;
}
