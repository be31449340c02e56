import { expect, it } from 'vitest';
import { parseOverride } from '../../experiment/scenario/file/override.ts';
import { loadScenario, resolveVariant } from '../../experiment/scenario/load.ts';
import { ROOT } from '../../testdata/trials.ts';
import { withOverload } from './overload.ts';

const reference = 'scenarios/examples/three-suspects.yaml';
const USERS = '{"kind":"closed-loop","users":10,"thinkTime":50}';

it.each([
  ['traffic.rate=200', 'default', { rate: 300 }],
  ['variants.default.set.traffic.rate=200', 'default', { rate: 300 }],
  ['sweep={"traffic.rate":[100,200]}', 'rate=200', { rate: 300 }],
  ['sweep={"traffic.keys.count":[10,20]}', 'count=20', { rate: 450, keys: { count: 20 } }],
  [`traffic={"loads":{"a":{"keys":{"count":9},"arrivals":${USERS}}}}`, 'default', { loads: { a: { rate: 300 } } }],
])('sends half as much again with %s', async (set, variant, traffic) => {
  const loaded = await loadScenario(ROOT, reference, [parseOverride(set)]);
  const heavier = await withOverload({ root: ROOT, reference, loaded, variants: [variant], seeds: [1] }, variant);
  expect(heavier.variants.map((name) => resolveVariant(heavier.loaded, name).scenario.traffic)).toMatchObject([
    traffic,
  ]);
});
