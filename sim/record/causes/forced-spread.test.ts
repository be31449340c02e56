import { expect, it } from 'vitest';
import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import { createPlacement } from '../../algorithms/placements/registry.ts';
import { nodeOf } from '../../store/testdata/policy-rig.ts';
import { findDomainForcedSkew } from './forced-spread.ts';

const PARTITIONS = 256;

/** A letter for each node's zone. `placedIn` gives the zones that the placement sees. */
function mapOf(zones: string, weightOf = (_zone: string) => 1, placedIn = zones): ClusterMap {
  const nodesIn = (letters: string) =>
    [...letters].map((zone, i) => ({ ...nodeOf(`data-${10 + i}`), zone, weight: weightOf(zones[i] ?? '') }));
  const placement = createPlacement('weighted-rendezvous', {}, nodesIn(placedIn));
  const partitions = Array.from({ length: PARTITIONS }, (_, p) => ({
    replicas: placement.replicas(p, 3).nodes,
    joining: [],
  }));
  return { epoch: 1, replication: 3, nodes: nodesIn(zones), partitions };
}

it('counts the replicas that a light zone gets beyond its weight', () => {
  const found = findDomainForcedSkew(mapOf('aaaaaaaaaabbbb', (zone) => (zone === 'b' ? 0.1 : 1)));
  expect(found).toMatchObject({
    level: 'zone',
    domain: 'b',
    replicas: Math.round(PARTITIONS * (1 - (3 * 0.4) / 10.4)),
  });
});

it('counts those that a heavy zone may not take', () => {
  expect(findDomainForcedSkew(mapOf('aaabcd'))?.replicas).toBe(PARTITIONS / 2);
});

it('finds none where the weights allow it, or the placement ignores zones', () => {
  expect(findDomainForcedSkew(mapOf('abcabc'))).toBeUndefined();
  expect(findDomainForcedSkew(mapOf('aaaabb'))).toBeUndefined();
  const byWeight = findDomainForcedSkew(mapOf('aaaaaaaaaabbbb', (zone) => (zone === 'b' ? 0.1 : 1), 'a'.repeat(14)));
  expect(byWeight?.replicas ?? 0).toBeLessThan(10);
});
