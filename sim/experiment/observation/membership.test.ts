import { describe, expect, it } from 'vitest';
import type { ClusterMap, MapNode, Membership } from '../../algorithms/cluster-map.ts';
import { PartitionSizeTracker } from '../../check/redundancy/partition-bytes.ts';
import { MinimumMovementTracker } from './membership.ts';

/** 12 partitions of 10 bytes, one replica each, given to `owners` in turn. */
function mapOf(epoch: number, members: Readonly<Record<string, Membership>>, owners: readonly string[]): ClusterMap {
  const nodes = Object.entries(members).map(
    ([id, membership]): MapNode => ({
      id,
      membership,
      liveness: 'up',
      weight: 1,
      gray: false,
      fullness: 'ok',
      zone: 'a',
      rack: id,
      host: id,
    }),
  );
  const partitions = Array.from({ length: 12 }, (_, at) => ({
    replicas: [owners[at % owners.length] ?? ''],
    joining: [],
  }));
  return { epoch, replication: 1, nodes, partitions };
}

function followed(...maps: readonly ClusterMap[]): MinimumMovementTracker {
  const stored = new PartitionSizeTracker((key) => [{ id: key, partition: Number(key), sizeBytes: 10 }]);
  for (let key = 0; key < 12; key++) stored.onWrite(String(key));
  const bytes = new MinimumMovementTracker(stored);
  const [first, ...others] = maps;
  if (first !== undefined) bytes.setMap(first);
  bytes.begin();
  for (const map of others) bytes.setMap(map);
  return bytes;
}

const three = mapOf(1, { a: 'active', b: 'active', c: 'active' }, ['a', 'b', 'c']);
const aLeaves = mapOf(2, { a: 'draining', b: 'active', c: 'active' }, ['a', 'b', 'c']);
const aLeft = mapOf(3, { a: 'left', b: 'active', c: 'active' }, ['b', 'c']);

describe('the minimum that a membership change must move', () => {
  it('is nothing where the members stay', () => {
    expect(followed(three, three).least()).toBe(null);
    expect(followed(three, three).demanded()).toBe(null);
  });

  it('is the data of a leaving node, or the share of a joining one, even while it is being filled', () => {
    expect(followed(three, aLeaves, aLeft).demanded()).toBe(40);
    const joining = mapOf(2, { a: 'active', b: 'active', c: 'active', d: 'joining' }, ['a', 'b', 'c']);
    expect(followed(three, joining).least()).toBe(30);
    expect(followed(three, joining).demanded()).toBe(30);
  });

  it('counts a byte once in the minimum, and once per change in the sequential demand', () => {
    const dJoins = mapOf(4, { a: 'left', b: 'active', c: 'active', d: 'joining' }, ['b', 'c']);
    const replaced = followed(three, aLeaves, aLeft, dJoins);
    expect(replaced.least()).toBe(40);
    expect(replaced.demanded()).toBe(80);
  });
});

describe('the minimum under a change of the number of copies', () => {
  const withCopies = (map: ClusterMap, replication: number) => ({ ...map, epoch: map.epoch + 10, replication });
  const twoCopies = {
    ...withCopies(three, 2),
    partitions: three.partitions.map(({ replicas }) => ({ replicas: [...replicas, 'other'], joining: [] })),
  };

  it('is the data once for each added copy, and the data of a node that leaves', () => {
    expect(followed(three, withCopies(three, 3)).least()).toBe(240);
    expect(followed(three, aLeaves, aLeft, withCopies(aLeft, 2)).least()).toBe(160);
  });

  it('counts the share of a new node among the added copies', () => {
    const joining = mapOf(2, { a: 'active', b: 'active', c: 'active', d: 'joining' }, ['a', 'b', 'c']);
    expect(followed(three, joining, withCopies(joining, 2)).least()).toBe(120);
  });

  it('is nothing for fewer copies, even if a node leaves', () => {
    expect(followed(twoCopies, three).least()).toBe(null);
    expect(followed(twoCopies, aLeaves, aLeft).least()).toBe(null);
  });
});

it.each([
  [4, false],
  [3, true],
])('takes a new node with %i of its 6 partitions for short of its share: %s', (got, isShort) => {
  const members = { a: 'active', b: 'active' } as const;
  const owners = (held: number) => Array.from({ length: 12 }, (_, at) => (at < held ? 'b' : 'a'));
  const tracker = followed(mapOf(1, { a: 'active' }, ['a']), mapOf(2, members, owners(got)));
  expect(tracker.isShortOfShare(owners(6).map((id) => [id]))).toBe(isShort);
});
