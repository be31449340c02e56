import { describe, expect, it } from 'vitest';
import { seededStream } from '../balancers/shared/seeded-stream.ts';
import type { ClusterMap, MapNode } from '../cluster-map.ts';
import { createPlacement } from '../placements/registry.ts';
import { OpenPartitions } from './open-partitions.ts';
import { newDataPolicies } from './policies.ts';
import { isReserved } from './reserve.ts';

const BLOCKS = 4_000;

/** A map after the node `new` has joined, and has got its share of the reserved partitions. */
function afterJoin({ replication = 3, partitions = 1_024, old = 6, zones = 1 }): ClusterMap {
  const state = { weight: 1, rack: 'r', liveness: 'up', membership: 'active', gray: false, fullness: 'ok' } as const;
  const ids = ['new', ...Array.from({ length: old }, (_, i) => `old-${i}`)];
  const nodes = ids.map((id, i): MapNode => ({ ...state, id, host: id, zone: `z${i % zones}` }));
  const before = createPlacement('weighted-rendezvous', {}, nodes.slice(1));
  const after = createPlacement('weighted-rendezvous', {}, nodes);
  const entryOf = (number: number) => ({
    replicas: (isReserved(number) ? after : before).replicas(number, replication).nodes,
    joining: [],
  });
  return { epoch: 1, replication, nodes, partitions: Array.from({ length: partitions }, (_, i) => entryOf(i)) };
}

/** Places blocks while the new node has three times the room of the others. */
function placeBlocks(map: ClusterMap, policy: keyof typeof newDataPolicies) {
  const open = OpenPartitions.of(map);
  const random = seededStream(1);
  const roomOf = (id: string) => (id === 'new' ? 3e9 : 1e9);
  const places = Array.from({ length: BLOCKS }, () =>
    open.place((ids) => newDataPolicies[policy](ids.map(roomOf), random), random),
  );
  return {
    shareOf: (id: string) => places.filter(({ replicas }) => replicas.includes(id)).length / BLOCKS,
    unmet: places.filter(({ wanted, replicas }) => wanted.some((id) => !replicas.includes(id))).length / BLOCKS,
  };
}

function expectNear(share: number, paper: number): void {
  expect(Math.abs(share - paper)).toBeLessThanOrEqual(3.5 * Math.sqrt((paper * (1 - paper)) / BLOCKS));
}

describe("a new node's share of the new blocks", () => {
  it.each([
    ['most-room', 1, 1],
    ['most-room', 3, 1],
    ['two-choices', 1, 1 - 36 / 49],
    ['two-choices', 3, 1 - 16 / 49],
    ['room-weighted', 1, 3 / 9],
    ['room-weighted', 3, 1 - (6 / 9) * (5 / 8) * (4 / 7)],
    ['random', 1, 1 / 7],
    ['random', 3, 3 / 7],
  ] as const)('is as on paper under %s, with %i of each', (policy, replication, paper) => {
    const { shareOf, unmet } = placeBlocks(afterJoin({ replication }), policy);
    expectNear(shareOf('new'), paper);
    expect(unmet).toBe(0);
  });

  it('holds with too few partitions, where the other copies give way', () => {
    const { shareOf, unmet } = placeBlocks(afterJoin({ partitions: 32 }), 'two-choices');
    expectNear(shareOf('new'), 1 - 16 / 49);
    expect(unmet).toBeGreaterThan(0.3);
  });

  it('is a share of its zone, if placement keeps zones apart', () => {
    const { shareOf, unmet } = placeBlocks(afterJoin({ zones: 3 }), 'random');
    expectNear(shareOf('new'), 1 / 3);
    expect(unmet).toBe(0);
  });

  it.each([{ liveness: 'down' }, { membership: 'draining' }, { fullness: 'read-only' }] as const)(
    'is 0 with %o',
    (state) => {
      const map = afterJoin({ partitions: 64 });
      const nodes = map.nodes.map((node) => (node.id === 'new' ? { ...node, ...state } : node));
      expect(placeBlocks({ ...map, nodes }, 'most-room').shareOf('new')).toBe(0);
    },
  );
});

it('indexes a map once, however many clients ask', () => {
  const map = afterJoin({ partitions: 8 });
  expect(OpenPartitions.of(map)).toBe(OpenPartitions.of(map));
  expect(OpenPartitions.of({ ...map })).not.toBe(OpenPartitions.of(map));
});
