import { describe, expect, it } from 'vitest';
import recorded from '../../testdata/trepl.json' with { type: 'json' };
import { PermutedCopysets } from '../copysets/permuted-copysets.ts';
import type { PlacementNode } from '../placement.ts';
import type { Copysets } from '../shared/copyset-placement.ts';
import { GreedyCopysets } from './greedy-copysets.ts';

function cluster(size: number, zones: number, racks = 1, from = 0): PlacementNode[] {
  return Array.from({ length: size }, (_, i) => {
    const n = from + i;
    const id = String(n).padStart(3, '0');
    return { id, weight: 1, zone: `${n % zones}`, rack: `${Math.floor(n / zones) % racks}`, host: id };
  });
}

function namesOf({ nodes, sets }: GreedyCopysets): string[] {
  return sets.map(({ members }) => [...members.map((place) => Number(nodes[place]?.id))].sort((a, b) => a - b).join());
}

describe('greedy copysets', () => {
  it.each(recorded.cases)('are trepl’s: $nodes nodes in $zones zones, $size a set, width $scatterWidth', (each) => {
    const { sets } = new GreedyCopysets(cluster(each.nodes, each.zones, each.racks), each.size, each.scatterWidth);
    const found = sets.map(({ members }) => [...members].sort((a, b) => a - b).map((place) => place.toString(36)));
    expect(found.map((digits) => digits.join('')).sort()).toEqual(each.sets.split(' ').sort());
  });

  it('give every node the scatter width, which permutations only come near to, as far as zones allow it', () => {
    const nodes = cluster(60, 5);
    const widths = ({ sets }: Copysets) =>
      nodes.map(
        (_, place) => new Set(sets.flatMap(({ members }) => (members.includes(place) ? [...members] : []))).size - 1,
      );
    expect(Math.min(...widths(new GreedyCopysets(nodes, 3, 10)))).toBe(10);
    expect(Math.min(...widths(new PermutedCopysets(nodes, 3, 5)))).toBeLessThan(10);
    expect(Math.min(...widths(new GreedyCopysets(nodes, 3, 1000)))).toBe(48);
  });

  it('evolve: a join only adds sets, and a leave changes only the sets of that node', () => {
    const before = new GreedyCopysets(cluster(30, 5), 3, 8);
    const grown = new GreedyCopysets(cluster(31, 5), 3, 8, before.toTable());
    expect(namesOf(grown).slice(0, before.sets.length)).toEqual(namesOf(before));
    const shrunk = new GreedyCopysets(cluster(30, 5, 1, 1), 3, 8, grown.toTable());
    const kept = namesOf(grown).filter((name) => !name.startsWith('0,'));
    expect(kept.length).toBeGreaterThan(0);
    expect(namesOf(shrunk)).toEqual(expect.arrayContaining(kept));
  });
});
