import { describe, expect, it } from 'vitest';
import recorded from '../../testdata/cassandra-tokens.json' with { type: 'json' };
import type { PlacementNode } from '../placement.ts';
import { createPlacement } from '../registry.ts';
import { type OwnedToken, TokenRing } from './token-ring.ts';

describe('Cassandra’s tokens', () => {
  it.each(recorded.rings)('are allocated as there, $tokens a node, as nodes come and go', (each) => {
    let owned: OwnedToken[] = each.first.map((token) => [token, 0]);
    let ring = new TokenRing(owned);
    each.joins.forEach((tokens, at) => {
      const place = at + 1;
      expect(ring.join(place, each.tokens), `node ${place}`).toEqual(tokens);
      owned.push(...tokens.map((token) => [token, place] as const));
      if (place % 7 !== 5) return;
      owned = owned.filter(([, owner]) => owner !== place - 3);
      ring = new TokenRing(owned);
    });
  });

  it('share a zone out evenly where each holds one replica: 16 do what 256 random ones don’t', () => {
    const nodes = Array.from({ length: 12 }, (_, i): PlacementNode => {
      return { id: `data-${i}`, weight: 1, zone: `z${i % 3}`, rack: `r${i}`, host: `h${i}` };
    });
    const worst = (name: string, options: unknown) => {
      const placement = createPlacement(name, options, nodes);
      const counts = new Map<string, number>();
      for (let partition = 0; partition < 8192; partition++) {
        for (const id of placement.replicas(partition, 3).nodes) counts.set(id, (counts.get(id) ?? 0) + 1);
      }
      return Math.max(...counts.values()) / 2048;
    };
    expect(worst('cassandra', {})).toBeLessThan(1.06);
    expect(worst('ring', { virtualNodes: 256 })).toBeGreaterThan(1.08);
  });
});
