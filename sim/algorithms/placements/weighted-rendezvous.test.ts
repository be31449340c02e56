import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { PlacementNode } from './placement.ts';
import { createPlacement } from './registry.ts';

const partitions = 16_384;

function cluster(weights: readonly number[]): PlacementNode[] {
  return weights.map((weight, i) => ({ id: `data-${i}`, weight, zone: `zone-${i}`, rack: 'r', host: 'h' }));
}

function firstOwners(weights: readonly number[]): string[] {
  const placement = createPlacement('weighted-rendezvous', {}, cluster(weights));
  return Array.from({ length: partitions }, (_, partition) => placement.replicas(partition, 1).nodes[0] ?? '');
}

describe('weighted rendezvous', () => {
  it('is as even as chance, by the chi-square test', () => {
    const weights = [1, 1, 2, 3, 5, 8, 0.5];
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    const first = firstOwners(weights);
    const chiSquare = weights.reduce((sum, weight, i) => {
      const expected = (partitions * weight) / total;
      const count = first.filter((id) => id === `data-${i}`).length;
      return sum + ((count - expected) * (count - expected)) / expected;
    }, 0);
    // 99.9th percentile of χ² with 6 degrees of freedom.
    expect(chiSquare).toBeLessThan(22.5);
  });

  it('depends on the ratios of weights only', () => {
    expect(firstOwners([4e12, 8e12, 16e12])).toEqual(firstOwners([1, 2, 4]));
  });

  it('moves partitions to a node that gets heavier, and none between the others', () => {
    const before = firstOwners([1, 1, 1, 1]);
    const after = firstOwners([1, 1, 3, 1]);
    const moved = after.filter((owner, partition) => owner !== before[partition]);
    expect(new Set(moved)).toEqual(new Set(['data-2']));
    // Its share goes from 1/4 to 1/2.
    expect(Math.abs(moved.length / partitions - 0.25)).toBeLessThan(0.02);
  });

  it('gives the second replica to the node that would own the partition without the first', () => {
    const nodes = cluster([1, 2, 3, 4, 5]);
    const all = createPlacement('weighted-rendezvous', {}, nodes);
    for (let partition = 0; partition < 200; partition++) {
      const [first, second] = all.replicas(partition, 2).nodes;
      const rest = createPlacement(
        'weighted-rendezvous',
        {},
        nodes.filter(({ id }) => id !== first),
      );
      expect(rest.replicas(partition, 1).nodes).toEqual([second]);
    }
  });

  it('finds the few best among many as if it had looked at all', async () => {
    const weight = fc.oneof(fc.constant(1), fc.double({ min: 0.01, max: 50, noNaN: true }));
    await fc.assert(
      fc.property(fc.array(weight, { minLength: 20, maxLength: 150 }), fc.nat(1_000_000), (weights, partition) => {
        const placement = createPlacement('weighted-rendezvous', {}, cluster(weights));
        const all = placement.replicas(partition, weights.length).nodes;
        for (const count of [1, 2, 3]) expect(placement.replicas(partition, count).nodes).toEqual(all.slice(0, count));
      }),
      { seed: 1, numRuns: 100 },
    );
  });

  it('keeps searching if the best few are in too few zones', () => {
    const nodes = cluster(new Array<number>(200).fill(9)).map((node) => ({ ...node, zone: 'crowd' }));
    const placement = createPlacement('weighted-rendezvous', {}, [
      ...nodes,
      { id: 'far', weight: 1, zone: 'far', rack: 'r', host: 'h' },
    ]);
    for (let partition = 0; partition < 50; partition++) {
      const { nodes: owners } = placement.replicas(partition, 3);
      expect(owners).toContain('far');
      expect(new Set(owners).size).toBe(3);
    }
  });
});
