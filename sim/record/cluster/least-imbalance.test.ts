import { expect, it } from 'vitest';
import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import { createPlacement } from '../../algorithms/placements/registry.ts';
import { nodeOf } from '../../store/testdata/policy-rig.ts';
import { leastImbalance } from './least-imbalance.ts';

/** A letter for each node's domain. `placedIn` gives the domains that the placement sees. */
function mapOf(domains: string, { level = 'zone', weights = [] as number[], placedIn = domains } = {}): ClusterMap {
  const nodesIn = (letters: string) =>
    [...letters].map((name, i) => ({
      ...nodeOf(`data-${10 + i}`),
      zone: level === 'zone' ? name : 'z',
      rack: level === 'rack' ? name : 'r',
      host: level === 'host' ? name : `host-${i}`,
      weight: weights[i] ?? 1,
    }));
  const placement = createPlacement('weighted-rendezvous', {}, nodesIn(placedIn));
  const partitions = Array.from({ length: 64 }, (_, p) => ({ replicas: placement.replicas(p, 3).nodes, joining: [] }));
  return { epoch: 1, replication: 3, nodes: nodesIn(domains), partitions };
}

const boundOf = (map: ClusterMap, sizes: 'any' | 'equal' = 'any', down = '') =>
  leastImbalance(map, new Set(map.nodes.map(({ id }) => id).filter((id) => id !== down)), sizes);

it.each(['zone', 'rack', 'host'])('gives the three nodes of the smallest %s a third of the data', (level) => {
  expect(boundOf(mapOf('aaaabbbccc', { level }))).toBeCloseTo(10 / 9, 4);
});

it('counts whole replicas if partitions are equal', () => {
  expect(boundOf(mapOf('aaaabbbccc'), 'equal')).toBeCloseTo(22 / 19.2, 4);
});

it('spreads what a heavy zone may not take, and fills a light one that must take a copy', () => {
  expect(boundOf(mapOf('aaabcd'))).toBeCloseTo(4 / 3, 4);
  expect(boundOf(mapOf('aaab', { weights: [3, 3, 3, 1] }))).toBeCloseTo(10 / 3, 4);
});

it('gives none where the weights allow an even spread, the placement ignores zones, or a repair is due', () => {
  expect(boundOf(mapOf('aabbc', { weights: [1, 1, 1, 1, 2] }))).toBeUndefined();
  expect(boundOf(mapOf('aaaabbbccc', { placedIn: 'a'.repeat(10) }))).toBeUndefined();
  expect(boundOf(mapOf('aaaabbbccc'), 'any', 'data-10')).toBeUndefined();
});
