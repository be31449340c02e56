import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { AlgorithmError } from '../../algorithm.ts';
import type { Placement, PlacementNode } from '../placement.ts';
import { createPlacement } from '../registry.ts';
import { clusterTree, crushTypes } from './cluster-tree.ts';
import type { CrushBucket, CrushRule } from './crush-map.ts';
import { CrushMapper } from './crush-mapper.ts';
import { straw2 } from './straw2.ts';

function bucket(weights: readonly number[]): CrushBucket {
  return {
    id: -1,
    type: 1,
    items: Int32Array.from(weights.keys()),
    weights: Float64Array.from(weights),
    children: weights.map(() => undefined),
  };
}

function cluster(...weights: readonly number[]): PlacementNode[] {
  return weights.map((weight, i) => ({ id: `data-${i}`, weight, zone: `zone-${i}`, rack: 'r', host: 'h' }));
}

describe('straw2', () => {
  it('moves inputs only to an item that gets heavier', async () => {
    const weights = fc.array(fc.integer({ min: 0, max: 0x400000 }), { minLength: 2, maxLength: 8 });
    await fc.assert(
      fc.property(weights, fc.nat(), fc.integer({ min: 1, max: 0x400000 }), (light, which, more) => {
        fc.pre(light.some((weight) => weight > 0));
        const place = which % light.length;
        const heavy = light.map((weight, at) => (at === place ? weight + more : weight));
        for (let x = 0; x < 100; x++) {
          const before = straw2(bucket(light), x, 0);
          const after = straw2(bucket(heavy), x, 0);
          if (before !== after) expect(after).toBe(place);
        }
      }),
      { seed: 1, numRuns: 100 },
    );
  });

  it('never draws an item of weight 0, and draws the others by weight, by the chi-square test', () => {
    const weights = [0x10000, 0, 0x20000, 0x30000, 0x8000];
    const counts = weights.map(() => 0);
    const draws = 20_000;
    for (let x = 0; x < draws; x++) {
      const place = straw2(bucket(weights), x, 0);
      counts[place] = (counts[place] ?? 0) + 1;
    }
    expect(counts[1]).toBe(0);
    const total = weights.reduce((sum, weight) => sum + weight);
    const chiSquare = weights.reduce((sum, weight, place) => {
      const expected = (draws * weight) / total;
      const off = (counts[place] ?? 0) - expected;
      return weight === 0 ? sum : sum + (off * off) / expected;
    }, 0);
    // 99.9th percentile of χ² with 3 degrees of freedom.
    expect(chiSquare).toBeLessThan(16.3);
  });
});

describe('crush', () => {
  it('refuses weights that 16.16 fixed point can’t hold, and says by what to divide them', () => {
    const create =
      (options: unknown, ...weights: readonly number[]) =>
      () =>
        createPlacement('crush', options, cluster(...weights));
    expect(create({}, 1, 4e12)).toThrow(
      'placement "crush": node data-1: weight: found 4000000000000, accepted: 1/65,536 to 64 times options.unitWeight, 1',
    );
    expect(create({}, 1e-9)).toThrow(AlgorithmError);
    expect(create({ unitWeight: 1e12 }, 1e12, 4e12)).not.toThrow();
    expect(create({ unitWeight: 0 }, 1)).toThrow('options.unitWeight: found 0, accepted: more than 0');
  });

  it('finds nodes whose weight is next to nothing, where CRUSH itself gives up', () => {
    const placement = createPlacement('crush', {}, cluster(60, 1 / 65_536, 1 / 65_536));
    for (let partition = 0; partition < 50; partition++) {
      expect([...placement.replicas(partition, 3).nodes].sort()).toEqual(['data-0', 'data-1', 'data-2']);
    }
  });
});

describe('a node that leaves is out, as Ceph marks one that failed', () => {
  const nodes = Array.from({ length: 24 }, (_, i): PlacementNode => {
    return { id: `data-${i}`, weight: 1 + (i % 3), zone: `z${i % 4}`, rack: `r${i % 4}`, host: `h${i >> 3}` };
  });
  const rest = nodes.filter(({ id }) => id !== 'data-5');
  const sets = (placement: Placement) => Array.from({ length: 512 }, (_, p) => placement.replicas(p, 3).nodes);
  const full = createPlacement('crush', {}, nodes);
  const without = createPlacement('crush', {}, rest, full.table?.());

  it('only what it held moves', () => {
    const after = sets(without);
    sets(full).forEach((held, partition) => {
      const arrived = after[partition]?.filter((id) => !held.includes(id));
      expect(arrived).toHaveLength(held.includes('data-5') ? 1 : 0);
    });
  });

  it('unless it is to be removed from the map, as if it never was there', () => {
    const removed = createPlacement('crush', { departed: 'removed' }, rest, full.table?.());
    expect(sets(removed)).toEqual(sets(createPlacement('crush', {}, rest)));
    expect(sets(removed)).not.toEqual(sets(without));
  });

  it('gets all back when it returns, however many joined and left meanwhile', () => {
    const more = [...rest, { id: 'data-99', weight: 2, zone: 'z9', rack: 'r', host: 'h' }];
    const grown = createPlacement('crush', {}, more, without.table?.());
    const shrunk = createPlacement('crush', {}, rest, grown.table?.());
    expect(sets(createPlacement('crush', {}, nodes, without.table?.()))).toEqual(sets(full));
    const all = createPlacement('crush', {}, [...nodes, ...more.slice(-1)], shrunk.table?.());
    expect(sets(all)).toEqual(sets(createPlacement('crush', {}, [...nodes, ...more.slice(-1)])));
  });
});

describe('a custom rule', () => {
  /** Three zones of two racks of two hosts. */
  const nodes = Array.from({ length: 12 }, (_, i): PlacementNode => {
    return { id: `data-${i}`, weight: 1, zone: `z${i % 3}`, rack: `r${i % 2}`, host: `h${i}` };
  });

  it.each(['firstn', 'indep'] as const)('is followed exactly: hosts of two zones, %s', (mode) => {
    const { root, places } = clusterTree(nodes, 1);
    const { zone, host } = crushTypes;
    const mapper = new CrushMapper([root], 4);
    const found = new Int32Array(4);
    const rule = ['take default', `choose ${mode} 2 type zone`, `chooseleaf ${mode} 2 type host`, 'emit'];
    const placement = createPlacement('crush', { rule }, nodes);
    for (let partition = 0; partition < 200; partition++) {
      const same: CrushRule = [
        { op: 'take', bucket: root },
        { op: 'choose', mode, count: 2, type: zone },
        { op: 'chooseleaf', mode, count: 2, type: host },
        { op: 'emit' },
      ];
      expect(mapper.map(same, partition, 4, found)).toBe(4);
      const { nodes: chosen, degraded } = placement.replicas(partition, 4);
      expect(chosen).toEqual([...found].map((device) => nodes[places.get(device) ?? -1]?.id));
      expect(['zone', 'rack']).toContain(degraded);
      expect(new Set(chosen.map((id) => nodes.find((node) => node.id === id)?.zone)).size).toBe(2);
    }
  });

  it('falls back to the built-in rules for missing replicas', () => {
    const placement = createPlacement(
      'crush',
      { rule: ['take default', 'chooseleaf firstn 1 type zone', 'emit'] },
      nodes,
    );
    const builtIn = createPlacement('crush', {}, nodes);
    for (let partition = 0; partition < 50; partition++) {
      expect(placement.replicas(partition, 3)).toEqual(builtIn.replicas(partition, 3));
    }
  });

  it.each([
    [
      ['take default', 'chooseleaf firstn 0 type rak', 'emit'],
      'options.rule.1: found "chooseleaf firstn 0 type rak", accepted: "take default"',
    ],
    [['take rack-1', 'emit'], 'options.rule.0: found "take rack-1"'],
    [
      ['take default', 'choose firstn 0 type rack', 'emit'],
      'options.rule: found an array, accepted: parts that begin with take',
    ],
    [
      ['take default', 'choose firstn 0 type host', 'choose firstn 1 type rack', 'emit'],
      'options.rule: found an array',
    ],
    [['take default', 'chooseleaf firstn 0 type rack'], 'options.rule: found an array'],
    [['chooseleaf firstn 0 type rack', 'emit'], 'options.rule: found an array'],
    ['take default', 'options.rule: found "take default", accepted: a value of type array'],
  ])('is refused: %s', (steps, message) => {
    expect(() => createPlacement('crush', { rule: steps }, nodes)).toThrow(message);
  });
});
