import { expect, it } from 'vitest';
import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import { findDomainCrowding } from './crowding.ts';

/** Six hosts of two disks in three zones, with one stripe of 4+2 on these disks. */
function stripeOn(...disks: number[]) {
  const nodes = Array.from({ length: 12 }, (_, i) => ({
    id: `d${i}`,
    zone: `z${Math.floor(i / 4)}`,
    rack: 'r1',
    host: `h${Math.floor(i / 2)}`,
    weight: 1,
    liveness: 'up',
    membership: 'active',
  }));
  const partitions = [{ replicas: disks.map((i) => `d${i}`) }];
  return { nodes, partitions, replication: 6, dataShards: 4 } as unknown as ClusterMap;
}

const APART = stripeOn(0, 2, 4, 6, 8, 10);

it('finds shards that come to share a host, although the code outlives that host', () => {
  expect(findDomainCrowding(APART, stripeOn(3, 2, 4, 6, 8, 10))).toEqual([
    { level: 'host', partitions: 1, most: 2, before: 1, isFatal: false },
  ]);
});

it.each([
  [{ liveness: 'down' }, true],
  [{ membership: 'draining' }, true],
  [{ weight: 0 }, true],
  [{ liveness: 'suspect' }, undefined],
  [{ membership: 'joining' }, undefined],
])('says whether too few hosts remain, if the disks of one are %j', (state, isForced) => {
  const map = stripeOn(3, 2, 4, 6, 8, 10);
  const nodes = map.nodes.map((node) => (node.host === 'h0' ? { ...node, ...state } : node));
  const [found] = findDomainCrowding(APART, { ...map, nodes } as ClusterMap, new Set([0, 1]));
  expect([found?.isForced, found?.unrepaired]).toEqual([isForced, 1]);
});

/** One partition whose copies go from the first disks to the second, on hosts of two disks in this many zones. */
function crowdingOfCopies(zones: number, first: number[], last: number[]) {
  const mapOf = (disks: number[]): ClusterMap => ({
    ...stripeOn(...disks),
    nodes: APART.nodes.map((node, i) => ({ ...node, zone: `z${Math.floor(i / 2) % zones}` })),
    replication: disks.length,
    dataShards: undefined,
  });
  return findDomainCrowding(mapOf(first), mapOf(last)).map(({ level }) => level);
}

it('lets an added copy share a zone only if the zones are too few', () => {
  expect(crowdingOfCopies(1, [0, 2], [0, 2, 4])).toEqual([]);
  expect(crowdingOfCopies(2, [0, 2], [0, 2, 4])).toEqual([]);
  expect(crowdingOfCopies(2, [0, 2], [0, 4, 8])).toEqual(['zone', 'rack']);
  expect(crowdingOfCopies(3, [0, 2], [0, 2, 6])).toEqual(['zone', 'rack']);
  expect(crowdingOfCopies(1, [0, 2], [0, 2, 3])).toEqual(['host']);
});

it('finds nothing if a shard only changes its disk', () => {
  expect(findDomainCrowding(APART, stripeOn(1, 2, 4, 6, 8, 10))).toEqual([]);
});
