import { expect, it } from 'vitest';
import { scenarioSchema } from '../../experiment/schema/scenario-schema.ts';
import { smallScenario } from '../../testdata/trials.ts';
import { clusterSizesOf } from './sizes.ts';

it('keeps the nodes of a new zone on standby, whatever the size', () => {
  const data = { count: 6, standby: 1, overrides: { 'data-1': { weight: 2 }, 'data-7': { zone: 'c' } } };
  const raw = { ...smallScenario(), cluster: { zones: ['a', 'b'], data } };
  const sizes = clusterSizesOf({ scenario: scenarioSchema.parse(raw), raw }, 20);
  expect(sizes.counts[0]).toBe(3);
  expect(sizes.settingsFor(10)).toEqual({
    'cluster.data.count': 10,
    'cluster.data.overrides': { 'data-1': { weight: 2 }, 'data-11': { zone: 'c' } },
  });
});
