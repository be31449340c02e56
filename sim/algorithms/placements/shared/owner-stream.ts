import type { Word64 } from '../../hashes/word64.ts';
import type { Placement, PlacementNode, ReplicaSet } from '../placement.ts';
import type { HashRing } from './hash-ring.ts';
import { PartitionHashes } from './partition-hashes.ts';
import { type Candidates, Spread } from './spread.ts';

/** An endless sequence of a partition's preferred nodes, with repeats. */
export interface OwnerStream {
  start(partition: number): void;
  /** Index of the next node in the list of nodes. */
  next(): number;
}

/**
 * Replicas from a stream of owners: each node at its first occurrence. A stream may miss a node for long or always, so
 * after `limit` owners the remaining nodes follow in the order of the list.
 */
export class StreamPlacement implements Placement, Candidates {
  readonly #nodes: number;
  readonly #stream: OwnerStream;
  readonly #limit: number;
  readonly #spread: Spread;
  /** Number of the last lookup that met the node. */
  readonly #met: Float64Array;
  #lookUp = 0;
  #left = 0;
  #rest = 0;

  constructor(nodes: readonly PlacementNode[], limit: number, stream: OwnerStream) {
    this.#nodes = nodes.length;
    this.#stream = stream;
    this.#limit = limit;
    this.#spread = new Spread(nodes);
    this.#met = new Float64Array(nodes.length);
  }

  replicas(partition: number, count: number): ReplicaSet {
    this.#lookUp++;
    this.#left = this.#limit;
    this.#rest = 0;
    this.#stream.start(partition);
    return this.#spread.pick(this, count);
  }

  next(): number {
    while (this.#left > 0) {
      this.#left--;
      const owner = this.#stream.next();
      if (this.#isNew(owner)) return owner;
    }
    while (this.#rest < this.#nodes) {
      const node = this.#rest++;
      if (this.#isNew(node)) return node;
    }
    return -1;
  }

  #isNew(node: number): boolean {
    if (this.#met[node] === this.#lookUp) return false;
    this.#met[node] = this.#lookUp;
    return true;
  }
}

/** Which of the nodes, as an index in their list, a 64-bit hash belongs to. */
type OwnerOf = (hash: Word64) => number;

/** All but e^−8 of the nodes are met by then. */
export const hashesPerNode = 8;

/**
 * A placement by an algorithm that knows one owner of a hash: the replicas are the owners of the partition's first
 * hash, its second and so on. This is an extension: the papers have one owner per key.
 *
 * The first replica is exactly the algorithm's. With more, a join or leave moves slightly more than the algorithm does,
 * because two hashes of one partition can change to the same node.
 */
export function placementByHash(nodes: readonly PlacementNode[], ownerOf: OwnerOf): Placement {
  const hashes = new PartitionHashes();
  return new StreamPlacement(nodes, nodes.length * hashesPerNode, {
    start: (partition) => hashes.start(partition),
    next: () => ownerOf(hashes.next()),
  });
}

/** The replicas of a partition are the owners at its position on a circle and at the following ones. */
export function placementByCircle(
  nodes: readonly PlacementNode[],
  owners: Int32Array,
  positionOf: (partition: number) => number,
): Placement {
  let position = 0;
  return new StreamPlacement(nodes, owners.length, {
    start(partition) {
      position = positionOf(partition);
    },
    next() {
      const owner = owners[position] ?? 0;
      if (++position === owners.length) position = 0;
      return owner;
    },
  });
}

/**
 * The replicas of a partition are the nodes that follow its point on the ring clockwise, each at its first point: the
 * preference list of Dynamo. Nodes without a point come last.
 *
 * @param ring - Of these nodes in this order.
 * @param pointOf - The point of a partition, an unsigned 32-bit number.
 */
export function placementByRing(
  nodes: readonly PlacementNode[],
  ring: HashRing<PlacementNode>,
  pointOf: (partition: number) => number,
): Placement {
  return placementByCircle(nodes, ring.owners, (partition) => ring.successor(pointOf(partition)));
}
