import type { Layout, LayoutNode, LayoutPartition } from './layout.ts';
import { type Arc, MinCostFlow } from './min-cost-flow.ts';

/** How many bytes each member should have at least and at most. */
export interface Limits {
  lower(node: LayoutNode): number;
  upper(node: LayoutNode): number;
}

/** A fraction in (0, 1] of one replica on a node. */
export interface Piece {
  readonly partition: LayoutPartition;
  readonly node: LayoutNode;
  readonly fraction: number;
}

/** The optimal assignment if replicas were divisible. */
export interface Relaxation {
  readonly pieces: readonly Piece[];
  /** A lower bound on the bytes that any plan copies to reach the limits. */
  readonly movedBytes: number;
  /** How far nodes remain outside the limits, summed up: 0 if the limits can be reached. */
  readonly missedBytes: number;
}

/** Missing the limits by a byte costs more than any chain of moves. */
const penalty = 1_000_000;
const huge = 1e15;
/** Pieces this small are errors of rounding. */
const tiny = 1e-9;

interface Channel extends Omit<Piece, 'fraction'> {
  readonly arc: Arc;
  readonly capacity: number;
  /** The initial flow. */
  readonly first: number;
}

/**
 * The least bytes that must be copied so that every node is within its limits, if replicas could be cut into pieces. It
 * is a flow from partitions through zones to nodes that starts at the current distribution, so only changes cost. Each
 * zone has as many replicas of a partition as an even spread gives it, each node at most one, and nodes that must be
 * emptied none. Partitions that are closed to moves count where they are.
 *
 * Source: min-cost flow for data migration; see Ahuja, Magnanti, Orlin (1993), chapter 1, for assignment as flow.
 */
export function relax(layout: Layout, limits: Limits): Relaxation {
  const zones = new ZoneLimits(layout);
  const members = layout.members();
  const movable = layout.partitions.filter(({ open, bytes }) => open && bytes > 0);
  const firstNode = movable.length * (1 + zones.names.length);
  const sink = firstNode + members.length;
  const flow = new MinCostFlow(sink + 1);
  const held = new Map(members.map((node) => [node, 0]));
  const channels: Channel[] = [];
  movable.forEach((partition, p) => {
    const { bytes, owners } = partition;
    const least = zones.least(partition);
    const most = zones.most(partition);
    const staying = zones.staying(partition);
    staying.forEach((count, zone) => {
      const hub = movable.length + p * zones.names.length + zone;
      flow.addArc(p, hub, Math.max(0, most - count) * bytes, 0, Math.max(0, count - least) * bytes);
    });
    flow.addSurplus(p, owners.filter((owner) => !owner.belongs).length * bytes);
    members.forEach((node, n) => {
      const zone = zones.of(node);
      const here = owners.includes(node);
      if (zone === undefined || !(here || layout.allowsEvacuation({ partition, from: node, to: node }))) return;
      if (here) held.set(node, (held.get(node) ?? 0) + bytes);
      const hub = movable.length + p * zones.names.length + zone;
      const arc = flow.addArc(hub, firstNode + n, here ? 0 : bytes, here ? 0 : 1, here ? bytes : 0);
      channels.push({ partition, node, arc, capacity: here ? 0 : bytes, first: here ? bytes : 0 });
    });
  });
  let wanted = movable.reduce((sum, { bytes, owners }) => sum + bytes * owners.length, 0);
  const misses: Arc[] = [];
  members.forEach((node, n) => {
    const now = held.get(node) ?? 0;
    const fixed = node.bytes - now;
    const lower = node.accepts ? Math.max(0, Math.floor(limits.lower(node) - fixed)) : 0;
    const upper = Math.max(lower, Math.ceil(limits.upper(node) - fixed));
    const passing = Math.min(upper, Math.max(lower, now));
    flow.addArc(firstNode + n, sink, upper - passing, 0, passing - lower);
    misses.push(flow.addArc(firstNode + n, sink, huge, penalty), flow.addArc(sink, firstNode + n, huge, penalty));
    flow.addSurplus(firstNode + n, now - passing);
    wanted -= passing;
  });
  flow.addSurplus(sink, -wanted);
  flow.solve();
  const pieces: Piece[] = [];
  let movedBytes = 0;
  for (const { partition, node, arc, capacity, first } of channels) {
    const change = flow.added(arc, capacity);
    if (first === 0) movedBytes += change;
    const fraction = (first + change) / partition.bytes;
    if (fraction > tiny) pieces.push({ partition, node, fraction });
  }
  return { pieces, movedBytes, missedBytes: misses.reduce((sum, arc) => sum + flow.added(arc, huge), 0) };
}

/** The zones of a layout's members by number, and how many replicas of a partition may and must stand in one. */
export class ZoneLimits {
  readonly names: readonly string[];
  readonly #number: ReadonlyMap<string, number>;

  constructor(layout: Layout) {
    this.names = [...new Set(layout.members().map(({ zone }) => zone))];
    this.#number = new Map(this.names.map((name, number) => [name, number]));
  }

  /** The zone's number; undefined for one that no member is in. */
  of({ zone }: { readonly zone: string }): number | undefined {
    return this.#number.get(zone);
  }

  /** How many replicas of the partition stay at members, by zone. */
  staying({ owners }: LayoutPartition): number[] {
    const counts = this.names.map(() => 0);
    for (const owner of owners) {
      const zone = owner.belongs ? this.of(owner) : undefined;
      if (zone !== undefined) counts[zone] = (counts[zone] ?? 0) + 1;
    }
    return counts;
  }

  /** At least this many in each zone, if there are no more zones than replicas. */
  least({ owners }: LayoutPartition): number {
    return Math.floor(owners.length / this.names.length);
  }

  /** At most this many in each zone, unless more stand there now. */
  most({ owners }: LayoutPartition): number {
    return Math.ceil(owners.length / this.names.length);
  }
}
