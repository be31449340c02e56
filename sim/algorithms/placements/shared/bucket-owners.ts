import type { NodeId } from '../../../host.ts';
import { AlgorithmError } from '../../algorithm.ts';
import type { PlacementNode, PlacementTable } from '../placement.ts';
import { inNaturalOrder } from './by-name.ts';

/** The node of each bucket, for algorithms in which any bucket may be empty. */
export interface BucketOwners {
  /** The nodes, sorted by name. */
  readonly nodes: readonly PlacementNode[];
  /** For each bucket that ever had a node, the place of its node among `nodes`; −1 where it has none. */
  readonly places: Int32Array;
  /** Buckets without a node, in the order in which they lost theirs. */
  readonly vacant: readonly number[];
}

/**
 * Nodes keep their buckets for as long as they stay. One that joins gets the bucket that was vacated last, or a new one
 * at the end where none is vacant: the order that AnchorHash and MementoHash build on.
 *
 * @param before - The previous `bucketTable`; without it the nodes have their buckets in the order of their names.
 */
export function assignBuckets(members: readonly PlacementNode[], before?: PlacementTable): BucketOwners {
  const nodes = inNaturalOrder(members);
  const joiners = new Map<NodeId, number>(nodes.map(({ id }, place) => [id, place]));
  const [buckets = [], vacated = []] = before?.rows ?? [];
  const vacant = [...vacated];
  const places = buckets.map((old, bucket) => {
    const id = before?.nodes[old] ?? '';
    const place = joiners.get(id) ?? -1;
    joiners.delete(id);
    if (old >= 0 && place < 0) vacant.push(bucket);
    return place;
  });
  for (const place of joiners.values()) places[vacant.pop() ?? places.length] = place;
  return { nodes, places: Int32Array.from(places), vacant };
}

/** @throws AlgorithmError if an option allows for fewer buckets than there are. */
export function checkBucketLimit(algorithm: string, option: string, limit: number, { places }: BucketOwners): void {
  if (places.length <= limit) return;
  throw new AlgorithmError({
    family: 'placement',
    algorithm,
    path: `options.${option}`,
    found: limit,
    accepted: `at least ${places.length}, as many nodes as there were at once`,
  });
}

/** @param more - Further state for the successor. */
export function bucketTable({ nodes, places, vacant }: BucketOwners, ...more: readonly number[]): PlacementTable {
  return { nodes: nodes.map(({ id }) => id), rows: [[...places], [...vacant], more] };
}

/**
 * The nodes by bucket, for algorithms in which no bucket may be empty. Nodes that stay keep their buckets. If more
 * nodes leave than join, the last ones take the buckets that became free.
 *
 * @param before - The ids by bucket until now; without them the nodes are in the order of their names.
 */
export function ranksOf(members: readonly PlacementNode[], before: readonly NodeId[] = []): PlacementNode[] {
  const named = inNaturalOrder(members);
  if (before.length === 0) return named;
  const joiners = new Map<NodeId, PlacementNode>(named.map((node) => [node.id, node]));
  const ranks = before.map((id) => {
    const node = joiners.get(id);
    joiners.delete(id);
    return node;
  });
  let gap = 0;
  for (const node of joiners.values()) {
    while (ranks[gap] !== undefined) gap++;
    ranks[gap] = node;
  }
  const order: PlacementNode[] = [];
  for (let rank = 0; rank < ranks.length; rank++) {
    let node = ranks[rank];
    while (node === undefined && ranks.length > rank + 1) node = ranks.pop();
    if (node !== undefined) order.push(node);
  }
  return order;
}
