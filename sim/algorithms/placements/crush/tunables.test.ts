import { describe, expect, it } from 'vitest';
import recorded from '../../testdata/crush-profiles.json' with { type: 'json' };
import { parseCrushMap } from '../../testdata/parse-crush-map.ts';
import type { PlacementNode } from '../placement.ts';
import { createPlacement } from '../registry.ts';
import { tunableProfiles } from './crush-map.ts';
import { CrushMapper } from './crush-mapper.ts';

const { root, rules } = parseCrushMap(recorded.map);
const reweights = new Map(Object.entries(recorded.reweights).map(([id, share]) => [Number(id), share * 0x10000]));
const names = ['argonaut', 'bobtail', 'firefly', 'hammer', 'jewel'] as const;

describe.each(names)('tunables of the %s profile', (profile) => {
  it.each([...rules.keys()])('map as crushtool does: rule %i', (number) => {
    const mapper = new CrushMapper([root], recorded.size, tunableProfiles[profile]);
    const found = new Int32Array(recorded.size);
    const mappings = recorded.mappings[profile][number]?.map((_, x) => {
      const written = mapper.map(rules[number] ?? [], x, recorded.size, found, (id) => reweights.get(id) ?? 0x10000);
      return found.subarray(0, written).join(' ');
    });
    expect(mappings).toEqual(recorded.mappings[profile][number]);
  });
});

it('the placement uses the given profile, and settings in a rule override it', () => {
  const nodes = Array.from({ length: 24 }, (_, i): PlacementNode => {
    return { id: `data-${i}`, weight: 1, zone: `z${i % 4}`, rack: `r${i % 3}`, host: `h${i}` };
  });
  const sets = (options: unknown) => {
    const placement = createPlacement('crush', options, nodes);
    return Array.from({ length: 64 }, (_, partition) => placement.replicas(partition, 3).nodes);
  };
  expect(sets({ tunables: 'firefly' })).not.toEqual(sets({}));
  const steps = ['take default', 'chooseleaf firstn 0 type zone', 'emit'];
  expect(sets({ tunables: 'firefly', rule: ['set_chooseleaf_stable 1', ...steps] })).toEqual(sets({ rule: steps }));
  expect(() => sets({ tunables: 'hamer' })).toThrow('options.tunables: found "hamer"');
});
