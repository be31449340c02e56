import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { seededStream } from '../balancers/shared/seeded-stream.ts';
import { createPlacement } from '../placements/registry.ts';
import type { RebalanceNode, RebalanceView } from './rebalancer.ts';
import { createRebalancer } from './registry.ts';
import { Layout, type LayoutNode, type LayoutPartition } from './shared/layout.ts';
import { leastMoveBytes } from './shared/lower-bound.ts';
import { type ByteLimits, relax } from './shared/relaxation.ts';
import { roundUp } from './shared/rounding.ts';
import { settle } from './shared/test-cluster.ts';

function node(id: string, zone: string): RebalanceNode {
  const place = { id, zone, rack: 'r', host: id };
  return { ...place, weight: 1, membership: 'active', accepts: true, usedBytes: 0, capacityBytes: 1e9 };
}

function view(
  nodes: readonly RebalanceNode[],
  owners: readonly (readonly string[])[],
  bytes: readonly number[],
): RebalanceView {
  const partitions = owners.map((replicas, number) => {
    const size = bytes[number] ?? 1;
    return { number, replicas, joining: [], target: [], bytes: size, movedMs: Number.NEGATIVE_INFINITY };
  });
  return { nowMs: 0, replication: owners[0]?.length ?? 1, nodes, partitions };
}

/** All ways to choose `count` of `ids`. */
function choices<T>(ids: readonly T[], count: number): T[][] {
  const [first, ...rest] = ids;
  if (count === 0) return [[]];
  if (first === undefined) return [];
  return [...choices(rest, count - 1).map((others) => [first, ...others]), ...choices(rest, count)];
}

/**
 * The least bytes over all ways to place whole replicas, in distinct zones, within the limits; undefined if there is
 * none.
 */
function leastByTrial(layout: Layout, limits: ByteLimits): number | undefined {
  const nodes = layout.members();
  const zones = new Set(nodes.map(({ zone }) => zone)).size;
  const ways = layout.partitions.map((partition) =>
    choices(nodes, partition.owners.length)
      .filter((owners) => new Set(owners.map(({ zone }) => zone)).size >= Math.min(zones, owners.length))
      .map((owners) => ({ owners, bytes: partition.bytes, copied: copied(partition, owners) }))
      .sort((a, b) => a.copied - b.copied),
  );
  const left = new Map(nodes.map((each) => [each, limits.upper(each)]));
  const isFilled = (each: LayoutNode) => limits.upper(each) - (left.get(each) ?? 0) >= limits.lower(each);
  let best: number | undefined;
  const search = (at: number, cost: number): void => {
    const here = ways[at];
    if (here === undefined && nodes.every(isFilled)) best = cost;
    for (const way of here ?? []) {
      if (best !== undefined && cost + way.copied >= best) return;
      if (way.owners.some((owner) => (left.get(owner) ?? 0) < way.bytes)) continue;
      for (const owner of way.owners) left.set(owner, (left.get(owner) ?? 0) - way.bytes);
      search(at + 1, cost + way.copied);
      for (const owner of way.owners) left.set(owner, (left.get(owner) ?? 0) + way.bytes);
    }
  };
  search(0, 0);
  return best;
}

function within(load: number, limits: ByteLimits, each: LayoutNode): boolean {
  return load >= limits.lower(each) && load <= limits.upper(each);
}

const nodes = [node('a', 'x'), node('b', 'x'), node('c', 'y'), node('d', 'z')];
const pair = fc.constantFrom<readonly string[]>(['a', 'c'], ['a', 'd'], ['b', 'c'], ['b', 'd'], ['c', 'd']);
const pairs = fc.array(pair, { minLength: 5, maxLength: 5 });
const counts = fc.tuple(fc.nat(3), fc.integer({ min: 2, max: 4 }));

function copied(partition: LayoutPartition, owners: readonly LayoutNode[]): number {
  return partition.bytes * owners.filter((owner) => !partition.owners.includes(owner)).length;
}

describe('the least bytes within limits', () => {
  it('match an exhaustive search for partitions of equal size', async () => {
    await fc.assert(
      fc.property(pairs, counts, (owners, [least, most]) => {
        const layout = new Layout(view(nodes, owners, Array<number>(5).fill(7)), 0);
        const limits = { lower: () => 7 * Math.min(least, most), upper: () => 7 * most };
        const expected = leastByTrial(layout, limits);
        const { movedBytes, missedBytes } = relax(layout, limits);
        if (expected === undefined) expect(missedBytes).toBeGreaterThan(0);
        else expect({ movedBytes, missedBytes }).toEqual({ movedBytes: expected, missedBytes: 0 });
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  it('keep each zone in use, where there are more replicas than zones', async () => {
    const five = [node('a', 'x'), node('b', 'x'), node('c', 'y'), node('d', 'y'), node('e', 'z')];
    const four = fc.constantFrom<readonly string[]>(['a', 'b', 'c', 'e'], ['a', 'c', 'd', 'e'], ['b', 'c', 'd', 'e']);
    const fours = fc.array(four, { minLength: 4, maxLength: 4 });
    await fc.assert(
      fc.property(fours, fc.integer({ min: 2, max: 4 }), (owners, most) => {
        const layout = new Layout(view(five, owners, []), 0);
        const limits = { lower: () => 0, upper: ({ id }: LayoutNode) => (id === 'e' ? most : 4) };
        const expected = leastByTrial(layout, limits);
        const { movedBytes, missedBytes } = relax(layout, limits);
        if (expected === undefined) expect(missedBytes).toBeGreaterThan(0);
        else expect({ movedBytes, missedBytes }).toEqual({ movedBytes: expected, missedBytes: 0 });
      }),
      { seed: 1, numRuns: 40 },
    );
  });

  it('bound an exhaustive search from below; rounding is free and misses by at most one partition', async () => {
    const sizes = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 5, maxLength: 5 });
    await fc.assert(
      fc.property(pairs, sizes, fc.integer({ min: 0, max: 40 }), (owners, bytes, percent) => {
        const layout = new Layout(view(nodes, owners, bytes), 0);
        const mean = bytes.reduce((sum, each) => sum + each) / 2;
        const limits = { lower: () => (1 - percent / 100) * mean, upper: () => (1 + percent / 100) * mean };
        const { pieces, movedBytes, missedBytes } = relax(layout, limits);
        const expected = leastByTrial(layout, limits);
        if (expected !== undefined) {
          expect(missedBytes).toBe(0);
          expect(movedBytes).toBeLessThanOrEqual(expected);
        }
        const whole = [...roundUp(layout, pieces)];
        expect(whole.every(([partition, to]) => to.length === partition.owners.length)).toBe(true);
        expect(whole.reduce((sum, [partition, to]) => sum + copied(partition, to), 0)).toBeLessThanOrEqual(
          movedBytes + 1e-6,
        );
        const largest = Math.max(...bytes);
        for (const each of layout.members()) {
          const weigh = (sum: number, part: number) => sum + part;
          const wholeBytes = whole.map(([{ bytes: size }, to]) => (to.includes(each) ? size : 0)).reduce(weigh, 0);
          const inPieces = pieces
            .map((piece) => (piece.node === each ? piece.fraction * piece.partition.bytes : 0))
            .reduce(weigh, 0);
          expect(Math.abs(wholeBytes - inPieces)).toBeLessThanOrEqual(largest + 1e-6);
        }
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  it('bound what the rebalancer moves to bring all nodes within one partition of the limits', async () => {
    const sizes = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 5, maxLength: 5 });
    await fc.assert(
      fc.property(
        pairs,
        sizes,
        fc.constantFrom(0, 0.05, 0.2, 0.4),
        fc.boolean(),
        (owners, bytes, tolerance, drains) => {
          const draining = { membership: 'draining', accepts: false } as const;
          const cluster = nodes.map((each) => (drains && each.id === 'a' ? { ...each, ...draining } : each));
          const first = view(cluster, owners, bytes);
          const { last, moves } = settle(createRebalancer('optimal', { tolerance, holdMs: 0 }), first);
          const moved = moves.reduce((sum, { partition }) => sum + (bytes[partition] ?? 0), 0);
          const total = 2 * bytes.reduce((sum, each) => sum + each);
          const band = (aside: number) => ({
            lower: ({ share }: LayoutNode) => (1 - tolerance) * share * total - aside,
            upper: ({ share }: LayoutNode) => (1 + tolerance) * share * total + aside,
          });
          const least = leastByTrial(new Layout(first, 0), band(1e-6));
          if (least !== undefined) expect(moved).toBeLessThanOrEqual(least);
          const limits = band(Math.max(...bytes) + 1e-6);
          const reached = new Layout(last, 0);
          for (const each of reached.members()) expect(within(each.bytes, limits, each)).toBe(true);
          expect(moved).toBeGreaterThanOrEqual(leastByTrial(new Layout(first, 0), limits) ?? 0);
        },
      ),
      { seed: 1, numRuns: 60 },
    );
  });

  it('are the share of a node that joins, as theory has it', () => {
    const cluster = [...Array(4).keys()].map((at) => node(`n${at}`, `z${at}`));
    const owners = [...Array(60).keys()].map((at) => [`n${at % 3}`]);
    const before = view(cluster, owners, Array<number>(60).fill(100));
    const even = { lower: () => 1_500, upper: () => 1_500 };
    const replicaBytes = 6_000;
    const least = leastMoveBytes({ before: cluster.slice(0, 3), after: cluster, replication: 1, replicaBytes });
    expect(relax(new Layout(before, 0), even).movedBytes).toBeCloseTo(least, 6);
    const plan = createRebalancer('optimal', { tolerance: 0 }).plan(before);
    expect(plan.length * 100).toBeLessThanOrEqual(least);
    expect(plan.length * 100).toBeGreaterThanOrEqual(least - 100);
    expect(plan.every(({ to }) => to === 'n3')).toBe(true);
  });
});

it.each([
  ['hosts in one zone', (at: number) => ({ zone: 'z', host: `h${at}` })],
  ['racks in one zone', (at: number) => ({ zone: 'z', rack: `r${at}` })],
  ['hosts in two zones', (at: number) => ({ zone: `z${at % 2}`, host: `h${at}` })],
])('optimal evens out pairs of disks on six %s, and keeps the replicas apart', (_name, placeOf) => {
  const cluster = [...Array(12).keys()].map((at) => ({ ...node(`${at >> 1}-${at % 2}`, ''), ...placeOf(at >> 1) }));
  const owners = [...Array(80).keys()].map((at) => [0, 1, 2].map((i) => `${(at + i) % 4}-${(at >> (2 + i)) % 2}`));
  const { last, moves } = settle(createRebalancer('optimal', { tolerance: 0 }), view(cluster, owners, []));
  for (const { bytes } of new Layout(last).nodes) expect(Math.abs(bytes - 20)).toBeLessThanOrEqual(1);
  for (const { replicas } of last.partitions) expect(new Set(replicas.map((id) => id[0])).size).toBe(3);
  expect(moves.length).toBeLessThanOrEqual(4 * 20);
});

it.each([
  ['two replicas of one partition must move', 7, 3, 16, 15],
  ['a zone may lose its second replica, but not its last', 8, 4, 8, 1],
])('optimal gives new nodes their share where %s', (_name, count, replication, partitions, sizes) => {
  const cluster = [...Array(count).keys()].map((at) => node(`n${at}`, `z${at % 3}`));
  const before = createPlacement('weighted-rendezvous', {}, cluster.slice(0, 6));
  for (let seed = 0; seed < 40; seed++) {
    const random = seededStream(seed);
    const owners = Array.from({ length: partitions }, () => before.replicas(random.below(4_096), replication).nodes);
    const bytes = owners.map(() => 1_000 * (20 + random.below(sizes)));
    const rebalancer = createRebalancer('optimal', {});
    const { last } = settle(rebalancer, view(cluster, owners, bytes), 2);
    expect(rebalancer.whyNone?.(last)?.rule).toMatch(/^every node is within/);
  }
});
