import { byName } from '../../../base/names.ts';
import type { NodeId } from '../../../host.ts';
import { type MarkedPoints, markedPoints, merged, sorted } from './marked-points.ts';

/** The points of a node, computed from its id and their number. */
type PointsOf<Owner> = (node: Owner, count: number) => ArrayLike<number>;

interface Member<Owner> {
  readonly node: Owner;
  readonly place: number;
  readonly count: number;
}

/**
 * A consistent hash ring: points on the circle of unsigned 32-bit numbers, each owned by one node. Equal
 * points are in the order of their owners' ids, so the ring doesn't depend on the order of the nodes.
 *
 * Source: D. Karger et al., "Consistent hashing and random trees" (1997).
 */
export class HashRing<Owner extends { readonly id: NodeId }> {
  readonly size: number;
  /** Owner of the point at each position, as its index in `nodes`; positions ascend around the circle. */
  readonly owners: Int32Array;
  readonly points: Uint32Array;
  /** The circle in equal parts, one or two points in each: a lookup begins there. */
  readonly #bucketShift: number;
  /** Position of the first point at or after the start of each bucket. */
  readonly #bucketStarts: Int32Array;
  readonly #members: readonly Member<Owner>[];

  /**
   * @param nodes - Of distinct ids.
   * @param countOf - How many points one of them has.
   * @param pointsOf - These points, unsigned.
   * @param before - A ring of the same kind. The nodes of both keep their points, which are neither computed nor sorted
   * again.
   */
  constructor(
    nodes: readonly Owner[],
    countOf: (node: Owner) => number,
    pointsOf: PointsOf<Owner>,
    before?: HashRing<Owner>,
  ) {
    this.#members = nodes.map((node, place) => ({ node, place, count: countOf(node) }));
    this.size = this.#members.reduce((sum, { count }) => sum + count, 0);
    const { points, owners } =
      before === undefined ? pointsOfAll(this.#members, pointsOf) : this.#pointsAfter(before, pointsOf);
    this.points = points;
    this.owners = owners;
    this.#bucketShift = Math.min(31, Math.clz32(this.size) + 1);
    this.#bucketStarts = startsOfBuckets(points, this.#bucketShift);
  }

  /**
   * Position of the first point at or after a hash, clockwise. The ring must not be empty.
   *
   * @param bits - The 32 bits of the hash, as a signed number or not.
   */
  successor(bits: number): number {
    const hash = bits >>> 0;
    const points = this.points;
    let position = this.#bucketStarts[hash >>> this.#bucketShift] ?? 0;
    while (position < this.size && (points[position] ?? 0) < hash) position++;
    return position === this.size ? 0 : position;
  }

  /** Merges the surviving points of the previous ring with those of new nodes. */
  #pointsAfter(before: HashRing<Owner>, pointsOf: PointsOf<Owner>): MarkedPoints {
    const others = new Map(this.#members.map((member) => [member.node.id, member]));
    const places = before.#members.map(({ node: { id }, count }) => {
      const member = others.get(id);
      if (member?.count !== count) return -1;
      others.delete(id);
      return member.place;
    });
    const idAt = (place: number) => this.#members[place]?.node.id ?? '';
    const isFirst = (a: number, b: number) => idAt(a) < idAt(b);
    return merged(before, places, pointsOfAll([...others.values()], pointsOf), this.size, isFirst);
  }
}

/** How many points come before each bucket. */
export function startsOfBuckets(points: Uint32Array, shift: number): Int32Array {
  const starts = new Int32Array((0xffffffff >>> shift) + 2);
  for (let i = 0; i < points.length; i++) {
    const next = ((points[i] ?? 0) >>> shift) + 1;
    starts[next] = (starts[next] ?? 0) + 1;
  }
  let before = 0;
  for (let bucket = 0; bucket < starts.length; bucket++) {
    before += starts[bucket] ?? 0;
    starts[bucket] = before;
  }
  return starts;
}

/** The points of some members, sorted; equal ones in the order of ids. */
function pointsOfAll<Owner extends { readonly id: NodeId }>(
  members: readonly Member<Owner>[],
  pointsOf: PointsOf<Owner>,
): MarkedPoints {
  const marked = markedPoints(members.reduce((sum, { count }) => sum + count, 0));
  let end = 0;
  for (const { node, place, count } of [...members].sort((a, b) => compareIds(a.node, b.node))) {
    marked.points.set(pointsOf(node, count), end);
    marked.owners.fill(place, end, end + count);
    end += count;
  }
  return sorted(marked);
}

/** Orders nodes by the UTF-16 units of their ids, as every machine does. */
export function compareIds(a: { readonly id: NodeId }, b: { readonly id: NodeId }): number {
  return byName(a.id, b.id);
}

/**
 * How many points a node of `weight` has, if one of `unitWeight` has `virtualNodes`: in proportion, and at least one.
 */
export function pointCount(weight: number, unitWeight: number, virtualNodes: number): number {
  return Math.max(1, Math.round((virtualNodes * weight) / unitWeight));
}
