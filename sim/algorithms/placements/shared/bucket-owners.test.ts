import { describe, expect, it } from 'vitest';
import type { Placement, PlacementNode } from '../placement.ts';
import { createPlacement } from '../registry.ts';
import { assignBuckets, type BucketOwners, bucketTable, ranksOf } from './bucket-owners.ts';
import { inNaturalOrder } from './by-name.ts';

function nodesOf(ids: readonly string[]): PlacementNode[] {
  return ids.map((id) => ({ id, weight: 1, zone: id, rack: 'r', host: 'h' }));
}

describe('the order of names', () => {
  it('is that of their texts, then of their numbers', () => {
    const ids = ['data-10', 'b', 'data-9', 'data-1', '7', 'a2', 'data-', 'data-01'];
    const ordered = ['7', 'a2', 'b', 'data-', 'data-01', 'data-1', 'data-9', 'data-10'];
    expect(inNaturalOrder(nodesOf(ids)).map(({ id }) => id)).toEqual(ordered);
    expect(inNaturalOrder(nodesOf([...ids].reverse())).map(({ id }) => id)).toEqual(ordered);
  });
});

const ids = Array.from({ length: 20 }, (_, i) => `data-${i + 1}`);
const bucketsOf = ({ nodes, places }: BucketOwners) => [...places].map((place) => nodes[place]?.id);

describe('assignment', () => {
  it('stay with their nodes; a joining node takes the last vacated one, or a new one', () => {
    const change = (before: BucketOwners, ...now: string[]) => assignBuckets(nodesOf(now), bucketTable(before));
    const first = assignBuckets(nodesOf(['c', 'a', 'b', 'd']));
    expect(bucketsOf(first)).toEqual(['a', 'b', 'c', 'd']);
    const left = change(change(first, 'a', 'b', 'd'), 'b', 'd');
    expect(left).toMatchObject({ vacant: [2, 0] });
    expect(bucketsOf(left)).toEqual([undefined, 'b', undefined, 'd']);
    const joined = change(left, 'x', 'b', 'd');
    expect(bucketsOf(joined)).toEqual(['x', 'b', undefined, 'd']);
    expect(bucketsOf(change(joined, 'a', 'x', 'b', 'c', 'd'))).toEqual(['x', 'b', 'a', 'd', 'c']);
  });

  it('without gaps are taken over by the last ones', () => {
    const ranks = (now: string[], before: string[]) => ranksOf(nodesOf(now), before).map(({ id }) => id);
    expect(ranks(['c', 'a', 'b'], [])).toEqual(['a', 'b', 'c']);
    expect(ranks(['a', 'c', 'd', 'e'], ['a', 'b', 'c', 'd', 'e'])).toEqual(['a', 'e', 'c', 'd']);
    expect(ranks(['a', 'c', 'e'], ['a', 'b', 'c', 'd', 'e'])).toEqual(['a', 'e', 'c']);
    expect(ranks(['c'], ['a', 'b', 'c', 'd'])).toEqual(['c']);
    expect(ranks(['a', 'c', 'x', 'y'], ['a', 'b', 'c'])).toEqual(['a', 'x', 'c', 'y']);
  });

  it.each([
    ['anchor', { capacity: 3 }, 'options.capacity: found 3'],
    ['dx', { slots: 2 }, 'options.slots: found 2'],
  ])('must be enough in %s', (name, options, message) => {
    const create = () => createPlacement(name, options, nodesOf(['a', 'b', 'c', 'd']));
    expect(create).toThrow(`placement "${name}": ${message}, accepted: at least 4`);
  });
});

describe('membership', () => {
  const partitions = 4096;
  const followed = (name: string, options: unknown, ...memberships: readonly (readonly string[])[]) => {
    let placement: Placement | undefined;
    return memberships.map((members) => {
      const made = createPlacement(name, options, nodesOf(members), placement?.table?.());
      placement = made;
      return Array.from({ length: partitions }, (_, partition) => made.replicas(partition, 1).nodes[0]);
    });
  };
  const moved = (before: readonly unknown[] = [], after: readonly unknown[] = []) =>
    after.filter((owner, partition) => owner !== before[partition]).length;
  const heldBy = (one: string, owners: readonly unknown[] = []) => owners.filter((owner) => owner === one).length;
  const without = (...gone: string[]) => ids.filter((id) => !gone.includes(id));

  it.each(['jump', 'jump-back', 'binomial', 'power', 'flip'])(
    '%s moves the minimum when the last of 20 leaves, and the data of the last too when another leaves',
    (name) => {
      const [all, without20, shrunk] = followed(name, {}, ids, without('data-20'), without('data-20', 'data-3'));
      expect(moved(all, without20)).toBe(heldBy('data-20', all));
      const held = heldBy('data-3', without20);
      expect(moved(without20, shrunk)).toBeGreaterThanOrEqual(held);
      expect(moved(without20, shrunk)).toBeLessThanOrEqual(held + heldBy('data-19', without20));
    },
  );

  it.each([
    ['anchor', {}],
    ['dx', {}],
    ['memento', {}],
  ])('%s moves the minimum for any order of joins and leaves among 20', (name, options) => {
    const gone = ['data-3', 'data-20', 'data-9', 'data-1'];
    const leaves = gone.map((_, at) => without(...gone.slice(0, at + 1)));
    const joins = ['x', 'data-3', 'y', 'z', 'data-1'];
    const comes = joins.map((_, at) => [...without(...gone), ...joins.slice(0, at + 1)]);
    const script = followed(name, options, ids, ...leaves, ...comes);
    for (const [at, one] of gone.entries())
      expect(moved(script[at], script[at + 1]), one).toBe(heldBy(one, script[at]));
    for (const [at, one] of joins.entries()) {
      const [before, after] = script.slice(gone.length + at);
      expect(moved(before, after), one).toBe(heldBy(one, after));
    }
  });
});
