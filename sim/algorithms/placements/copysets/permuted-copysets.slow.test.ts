import { describe, expect, it } from 'vitest';
import { murmur3Word } from '../../hashes/hash.ts';
import type { PlacementNode } from '../placement.ts';
import { PermutedCopysets } from './permuted-copysets.ts';

function cluster(size: number, zones: number, from = 0): PlacementNode[] {
  return Array.from({ length: size }, (_, i) => {
    const id = `data-${String(from + i).padStart(5, '0')}`;
    return { id, weight: 1, zone: `zone-${(from + i) % zones}`, rack: id, host: id };
  });
}

function choose(from: number, count: number): number {
  let ways = 1;
  for (let i = 0; i < count; i++) ways = (ways * (from - i)) / (i + 1);
  return ways;
}

/** Chance that at least one of this many copysets of `size` is among `failed` of `nodes`. */
function lossChance(copysets: number, nodes: number, failed: number, size = 3): number {
  return -Math.expm1(copysets * Math.log1p(-choose(failed, size) / choose(nodes, size)));
}

/** How many other nodes each node shares sets with. */
function scatterWidths({ nodes, sets }: PermutedCopysets): number[] {
  return nodes.map((_, place) => {
    const others = new Set(
      sets.filter(({ members }) => members.includes(place)).flatMap(({ members }) => [...members]),
    );
    return others.size - 1;
  });
}

describe('copysets', () => {
  it('are as many as the paper’s formula says: scatter width / (R − 1) × N / R', () => {
    expect(new PermutedCopysets(cluster(15, 15), 3, 2).sets).toHaveLength(10);
    expect(new PermutedCopysets(cluster(39, 39), 3, 1).sets).toHaveLength(13);
    const { sets } = new PermutedCopysets(cluster(5000, 10), 3, 5);
    // The paper rounds (10 / 2) × (5000 / 3) to 8,300; each permutation of 5,000 ends with a borrowed place.
    expect(sets.length).toBeGreaterThan(8300);
    expect(sets.length).toBeLessThanOrEqual(5 * 1667 + 5);
  });

  it('are in distinct zones, each node in at least one of each permutation', () => {
    const table = new PermutedCopysets(cluster(100, 7), 3, 5);
    for (const { members } of table.sets) {
      expect(new Set([...members].map((place) => table.nodes[place]?.zone)).size).toBe(3);
    }
    for (const width of scatterWidths(table)) {
      expect(width).toBeGreaterThanOrEqual(5);
      // Two a permutation, and two more for each place that it is borrowed for.
      expect(width).toBeLessThanOrEqual(14);
    }
  });

  // ATC 2013: the figures of the text and of its example, in papers.json under `copysets`; the text’s 0.15 % is often
  // quoted as 0.1 %.
  it.each([
    ['5,000 nodes, 1 % fail: 1,666 copysets', 1666, 5000, 50, 0.001567, 0.000001],
    ['5,000 nodes, 1 % fail: Facebook’s 275,000', 275_000, 5000, 50, 0.2281, 0.0001],
    ['5,000 nodes, 1 % fail: Facebook’s 8,300', 8300, 5000, 50, 0.007783, 0.000001],
  ])('lose data by the formula: %s', (_, sets, nodes, failed, published, within) => {
    expect(Math.abs(lossChance(sets, nodes, failed) - published)).toBeLessThan(within);
  });

  it.each([
    ['random replication', 54, 0.6429],
    ['copysets', 6, 0.0714],
  ])('lose data where 3 of 9 nodes fail, at a scatter width of 4: %s', (_, sets, published) => {
    expect(Math.abs(sets / choose(9, 3) - published)).toBeLessThan(0.00005);
  });

  it('lose data in 0.15 % of outages of 1 % of 5,000 nodes, where random replication loses it in 99.99 %', () => {
    const nodes = 5000;
    const table = new PermutedCopysets(cluster(nodes, 10), 3, 1);
    const setsOf = new Map<number, Int32Array[]>();
    for (const { members } of table.sets) {
      for (const place of members) setsOf.set(place, [...(setsOf.get(place) ?? []), members]);
    }
    const outages = 60_000;
    let losses = 0;
    const failed = new Int32Array(nodes).fill(-1);
    for (let outage = 0; outage < outages; outage++) {
      const down: number[] = [];
      for (let draw = 0; down.length < 50; draw++) {
        const place = murmur3Word(draw, outage) % nodes;
        if (failed[place] !== outage) down.push(place);
        failed[place] = outage;
      }
      const lost = (set: Int32Array) => set.every((place) => failed[place] === outage);
      if (down.some((place) => setsOf.get(place)?.some(lost) === true)) losses++;
    }
    // 94 are expected, with a standard error of 9.7; three of them exclude the 60 of 0.1 %.
    expect(losses).toBeGreaterThan(65);
    expect(losses).toBeLessThan(123);
    // 8,000 chunks a node, three replicas each.
    expect(lossChance((nodes * 8000) / 3, nodes, 50)).toBeGreaterThan(0.9999);
  });

  it('evolve: a join only adds sets, and a leave changes only the sets of that node', () => {
    const before = new PermutedCopysets(cluster(30, 5), 3, 5);
    const names = (table: PermutedCopysets) =>
      new Set(
        table.sets.map(({ members }) =>
          [...members]
            .map((place) => table.nodes[place]?.id)
            .sort()
            .join(),
        ),
      );
    const grown = new PermutedCopysets(cluster(31, 5), 3, 5, before.toTable());
    for (const set of names(before)) expect(names(grown)).toContain(set);
    expect(grown.sets.length - before.sets.length).toBe(5);
    const shrunk = new PermutedCopysets(cluster(30, 5, 1), 3, 5, grown.toTable());
    for (const set of names(grown)) if (!set.includes('data-00000')) expect(names(shrunk)).toContain(set);
    for (const { members } of shrunk.sets) {
      expect(new Set([...members].map((place) => shrunk.nodes[place]?.zone)).size).toBe(3);
    }
  });
});
