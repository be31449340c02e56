import { countIn, DomainTree } from './domain-tree.ts';
import type { Layout, LayoutNode, LayoutPartition } from './layout.ts';
import { type Arc, MinCostFlow } from './min-cost-flow.ts';
import type { Piece } from './relaxation.ts';

const tiny = 1e-9;

/** A place for one whole replica, and whose pieces fill it. */
interface Slot {
  filled: number;
  readonly pieces: Piece[];
}

/** The owners of each partition that had pieces. */
export type WholeReplicas = ReadonlyMap<LayoutPartition, readonly LayoutNode[]>;

/**
 * Rounds pieces to whole replicas. This copies no more bytes, and changes each node by at most its largest partition.
 * The pieces of each node fill slots of one replica each, the largest first, and each replica goes to a slot that has a
 * piece of it.
 *
 * Source: Shmoys and Tardos, "An approximation algorithm for the generalized assignment problem" (1993); nested
 * domains keep it a flow.
 */
export function roundUp(layout: Layout, given: readonly Piece[]): WholeReplicas {
  const tree = new DomainTree(layout);
  const owners = new Map<LayoutPartition, LayoutNode[]>(given.map(({ partition }) => [partition, []]));
  for (const piece of given) if (isWhole(piece)) owners.get(piece.partition)?.push(piece.node);
  // Whole parts are kept; the fractions are rounded as a separate problem.
  const pieces = given.filter((piece) => !isWhole(piece));
  const partitions = [...new Set(pieces.map(({ partition }) => partition))];
  const numberOf = new Map(partitions.map((partition, number) => [partition, number]));
  const slots = layout.members().flatMap((node) => slotsOf(pieces.filter((piece) => piece.node === node)));
  const pieceAt = new Map(pieces.map((piece, at) => [piece, at]));
  const firstPiece = partitions.length * (1 + tree.domains.length);
  const firstSlot = firstPiece + pieces.length;
  const sink = firstSlot + slots.length;
  const flow = new MinCostFlow(sink + 1);
  const hub = (partition: LayoutPartition, domain: number) =>
    partitions.length + (numberOf.get(partition) ?? 0) * tree.domains.length + domain;
  let replicas = 0;
  for (const [number, partition] of partitions.entries()) {
    const settled = owners.get(partition) ?? [];
    flow.addSurplus(number, partition.owners.length - settled.length);
    replicas += partition.owners.length - settled.length;
    for (const domain of tree.domains) {
      const { least, most } = domain.limits(partition);
      const now = countIn(domain, partition.owners);
      const whole = countIn(domain, settled);
      const parent = domain.parent === undefined ? number : hub(partition, domain.parent);
      // What a domain must keep is handed to it beforehand, since an arc has no lower limit.
      const owed = Math.max(0, Math.min(now, least) - whole);
      flow.addSurplus(parent, -owed);
      flow.addSurplus(hub(partition, domain.number), owed);
      flow.addArc(parent, hub(partition, domain.number), Math.max(now, most) - whole - owed, 0);
    }
  }
  const arcs = pieces.map(({ partition, node }, at): Arc => {
    const cost = partition.owners.includes(node) ? 0 : partition.bytes;
    return flow.addArc(hub(partition, tree.of(node)), firstPiece + at, 1, cost);
  });
  slots.forEach((slot, at) => {
    for (const piece of slot.pieces) flow.addArc(firstPiece + (pieceAt.get(piece) ?? 0), firstSlot + at, 1, 0);
    if (slot.filled > 1 - tiny) {
      flow.addSurplus(firstSlot + at, -1);
      replicas -= 1;
    } else flow.addArc(firstSlot + at, sink, 1, 0);
  });
  flow.addSurplus(sink, -replicas);
  flow.solve();
  pieces.forEach(({ partition, node }, at) => {
    if (flow.added(arcs[at] ?? 0, 1) > 0.5) owners.get(partition)?.push(node);
  });
  return owners;
}

function isWhole({ fraction }: Piece): boolean {
  return fraction > 1 - tiny;
}

/** Fills slots with the pieces of one node, the largest partitions first; a piece may lie in two. */
function slotsOf(pieces: readonly Piece[]): Slot[] {
  const slots: Slot[] = [];
  const largestFirst = [...pieces].sort(
    (a, b) => b.partition.bytes - a.partition.bytes || a.partition.number - b.partition.number,
  );
  for (const piece of largestFirst) {
    for (let left = piece.fraction; left > tiny;) {
      let slot = slots.at(-1);
      if (slot === undefined || slot.filled > 1 - tiny) {
        slot = { filled: 0, pieces: [] };
        slots.push(slot);
      }
      const part = Math.min(left, 1 - slot.filled);
      slot.pieces.push(piece);
      slot.filled += part;
      left -= part;
    }
  }
  return slots;
}
