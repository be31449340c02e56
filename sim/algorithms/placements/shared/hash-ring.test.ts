import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { murmur3 } from '../../hashes/hash.ts';
import { HashRing, pointCount } from './hash-ring.ts';

interface Node {
  readonly id: string;
  readonly points: readonly number[];
}

const nodes: readonly Node[] = [
  { id: 'b', points: [0x80000000, 20, 10] },
  { id: 'a', points: [20, 0xfffffff0] },
];
const ring = (of: readonly Node[]) =>
  new HashRing(
    of,
    ({ points }) => points.length,
    ({ points }) => points,
  );

describe('hash ring', () => {
  it('orders points around the circle, and equal points by id', () => {
    const names = (of: readonly Node[]) => {
      const { points, owners } = ring(of);
      return Array.from(points, (point, position) => `${point} ${of[owners[position] ?? -1]?.id}`);
    };
    const expected = ['10 b', '20 a', '20 b', '2147483648 b', '4294967280 a'];
    expect(names(nodes)).toEqual(expected);
    expect(names([...nodes].reverse())).toEqual(expected);
  });

  it.each([
    [0, 0],
    [10, 0],
    [11, 1],
    [20, 1],
    [21, 3],
    [0x80000000, 3],
    [0x80000001, 4],
    [0xfffffff0, 4],
    [0xfffffff1, 0],
    [0xffffffff, 0],
  ])('follows %i with position %i', (hash, position) => {
    expect(ring(nodes).successor(hash)).toBe(position);
  });

  it('is the same whether built from scratch or incrementally, and reuses the points of remaining nodes', async () => {
    // Few different points, so that many are equal.
    const member = fc.record({ id: fc.nat(12).map((n) => `node-${n}`), count: fc.nat(6) });
    const members = fc.uniqueArray(member, { selector: ({ id }) => id });
    const pointsOf = ({ id }: { id: string }, length: number) =>
      Array.from({ length }, (_, i) => (murmur3(id, i) & 0xe0000000) >>> 0);
    const countOf = ({ count }: { count: number }) => count;
    const seen = ({ points, owners, size }: HashRing<{ id: string }>) => ({ points, owners, size });
    await fc.assert(
      fc.property(members, members, (now, then) => {
        const asked: string[] = [];
        const before = new HashRing(then, countOf, pointsOf);
        const made = new HashRing(
          now,
          countOf,
          (node, count) => {
            asked.push(node.id);
            return pointsOf(node, count);
          },
          before,
        );
        expect(seen(made)).toEqual(seen(new HashRing(now, countOf, pointsOf)));
        const stay = now.filter(({ id, count }) => then.some((one) => one.id === id && one.count === count));
        expect(asked).toHaveLength(now.length - stay.length);
      }),
      { seed: 1, numRuns: 100 },
    );
  });

  it('gives points in proportion to weight, and at least one', () => {
    expect([1, 2, 0.5, 0.001].map((weight) => pointCount(weight, 2, 160))).toEqual([80, 160, 40, 1]);
  });
});
