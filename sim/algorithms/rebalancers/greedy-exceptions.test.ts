import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CrushBucket, CrushRule } from '../placements/crush/crush-map.ts';
import { CrushMapper } from '../placements/crush/crush-mapper.ts';
import { rjenkins2 } from '../placements/crush/rjenkins.ts';
import recorded from '../testdata/osdmaptool.json' with { type: 'json' };
import type { RebalanceNode, RebalancePartition, RebalanceView } from './rebalancer.ts';
import { createRebalancer } from './registry.ts';

type Recorded = (typeof recorded.maps)[number];

function bucket(id: number, type: number, members: readonly (CrushBucket | { device: number; weight: number })[]) {
  const weightOf = (member: (typeof members)[number]): number =>
    'device' in member ? 0x10000 * member.weight : member.weights.reduce((sum, weight) => sum + weight, 0);
  return {
    id,
    type,
    items: Int32Array.from(members, (member) => ('device' in member ? member.device : member.id)),
    weights: Float64Array.from(members, weightOf),
    children: members.map((member) => ('device' in member ? undefined : member)),
  };
}

/**
 * Where Ceph puts each placement group by itself: group to input of CRUSH, and that to devices on distinct hosts, or
 * racks.
 */
function mapped({ hosts, racks, partitions }: Recorded): number[][] {
  let device = 0;
  const hostBuckets = hosts.map((weights, host) =>
    bucket(
      -2 - host,
      1,
      weights.map((weight) => ({ device: device++, weight })),
    ),
  );
  const rackBuckets = racks.map((members, rack) =>
    bucket(
      -2 - hosts.length - rack,
      2,
      hostBuckets.filter((_, host) => members.includes(host)),
    ),
  );
  const root = bucket(-1, 3, racks.length > 0 ? rackBuckets : hostBuckets);
  const type = racks.length > 0 ? 2 : 1;
  const rule: CrushRule = [
    { op: 'take', bucket: root },
    { op: 'chooseleaf', mode: 'firstn', count: 0, type },
    { op: 'emit' },
  ];
  const mapper = new CrushMapper([root], 3);
  const devices = new Int32Array(3);
  return Array.from({ length: partitions }, (_, group) => {
    const written = mapper.map(rule, rjenkins2(group, 1), 3, devices, () => 0x10000);
    return [...devices.subarray(0, written)];
  });
}

function viewOf({ hosts, racks }: Recorded, groups: readonly (readonly number[])[]): RebalanceView {
  const zoneOf = (host: number) => (racks.length > 0 ? racks.findIndex((members) => members.includes(host)) : host);
  const nodes = hosts
    .flatMap((weights, host) => weights.map((weight) => ({ weight, host })))
    .map(({ weight, host }, device): RebalanceNode => {
      const place = { id: `${device}`, zone: `${zoneOf(host)}`, rack: 'rack', host: `${host}` };
      return { ...place, weight, membership: 'active', accepts: true, usedBytes: 0, capacityBytes: 1e9 };
    });
  const partitions = groups.map((devices, number): RebalancePartition => {
    const replicas = devices.map(String);
    return { number, replicas, joining: [], target: replicas, bytes: 1, movedMs: Number.NEGATIVE_INFINITY };
  });
  return { nowMs: 0, replication: 3, nodes, partitions };
}

function replicasByDevice({ hosts }: Recorded, groups: readonly (readonly number[])[]): number[] {
  const counts = hosts.flatMap((weights) => weights.map(() => 0));
  for (const device of groups.flat()) counts[device] = (counts[device] ?? 0) + 1;
  return counts;
}

/** How far devices are from the number of replicas that their weight stands for. */
function deviationOf(map: Recorded, groups: readonly (readonly number[])[]) {
  const weights = map.hosts.flat();
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  const off = replicasByDevice(map, groups).map(
    (count, device) => count - (3 * map.partitions * (weights[device] ?? 0)) / total,
  );
  const squares = off.reduce((sum, each) => sum + each * each, 0);
  return { standard: Math.sqrt(squares / off.length), largest: Math.max(...off.map(Math.abs)) };
}

describe('greedy-exceptions beside osdmaptool --upmap', () => {
  it.each(recorded.maps)('$name, limit $limit: makes as many exceptions, and ends as even', (map) => {
    const groups = mapped(map);
    expect(replicasByDevice(map, groups)).toEqual(map.before);
    const all = createRebalancer('greedy-exceptions', { maxDeviation: map.limit, maxChanges: 1_000 });
    const moves = all.plan(viewOf(map, groups));
    for (const { partition, from, to } of moves)
      groups[partition] = (groups[partition] ?? []).map((device) => (`${device}` === from ? Number(to) : device));
    // Ceph shuffles, so each of its runs ends a little differently, and others may end just beyond those that were
    // recorded.
    const [fewest = 0, most = 0] = map.exceptions;
    expect(moves.length).toBeGreaterThanOrEqual(fewest);
    expect(moves.length).toBeLessThanOrEqual(most);
    const { standard, largest } = deviationOf(map, groups);
    expect(standard).toBeLessThanOrEqual(1.01 * (map.deviation[1] ?? 0) + 1e-3);
    expect(standard).toBeGreaterThanOrEqual(0.99 * (map.deviation[0] ?? 0) - 1e-3);
    expect(largest).toBeLessThanOrEqual(map.largest + 1e-2);
  });
});

/** Zones with the weights of their nodes, and partitions that are in as many zones as they can. */
const cluster = fc.record({
  zones: fc.array(fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 1, maxLength: 4 }), {
    minLength: 2,
    maxLength: 6,
  }),
  replication: fc.integer({ min: 1, max: 3 }),
  starts: fc.array(fc.nat(10_000), { minLength: 16, maxLength: 96 }),
  maxDeviation: fc.constantFrom(1, 5),
});

describe('greedy-exceptions', () => {
  it('ends within its limit wherever a permitted move is left that helps', async () => {
    await fc.assert(
      fc.property(cluster, ({ zones, replication, starts, maxDeviation }) => {
        const nodes = zones.flatMap((weights, zone) =>
          weights.map((weight, at): RebalanceNode => {
            const place = { id: `${zone}.${at}`, zone: `${zone}`, rack: '', host: `${zone}.${at}` };
            return { ...place, weight, membership: 'active', accepts: true, usedBytes: 0, capacityBytes: 1e9 };
          }),
        );
        const copies = Math.min(replication, zones.length);
        // Varying nodes of neighbouring zones.
        let partitions = starts.map((start, number): RebalancePartition => {
          const replicas = Array.from({ length: copies }, (_, i) => {
            const zone = (start + i) % zones.length;
            return `${zone}.${Math.floor(start / 7) % (zones[zone]?.length ?? 1)}`;
          });
          return { number, replicas, joining: [], target: replicas, bytes: 1, movedMs: Number.NEGATIVE_INFINITY };
        });
        const rebalancer = createRebalancer('greedy-exceptions', { maxDeviation });
        for (let plans = 0; ; plans++) {
          expect(plans).toBeLessThan(200);
          const moves = rebalancer.plan({ nowMs: 0, replication: copies, nodes, partitions });
          if (moves.length === 0) break;
          const moved = new Map(moves.map((move) => [move.partition, move]));
          partitions = partitions.map((partition) => {
            const { from, to } = moved.get(partition.number) ?? {};
            const replicas = partition.replicas.map((id) => (id === from && to !== undefined ? to : id));
            return { ...partition, replicas };
          });
        }
        const weight = nodes.reduce((sum, node) => sum + node.weight, 0);
        const off = new Map(
          nodes.map((node) => {
            const held = partitions.filter(({ replicas }) => replicas.includes(node.id)).length;
            return [node.id, held - (copies * partitions.length * node.weight) / weight];
          }),
        );
        const offOf = (id: string) => off.get(id) ?? 0;
        const left = partitions.flatMap(({ replicas }) =>
          replicas.flatMap((from) =>
            nodes.filter(({ id: to, zone }) => {
              const keepsApart = replicas.every((other) => other === from || other.split('.')[0] !== zone);
              const relieves = Math.max(offOf(from), -offOf(to)) > maxDeviation + 0.01;
              return keepsApart && relieves && offOf(from) - offOf(to) > 1.01;
            }),
          ),
        );
        expect(left).toEqual([]);
      }),
      { seed: 1, numRuns: 150 },
    );
  });
});
