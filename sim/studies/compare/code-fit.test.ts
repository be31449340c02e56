import { expect, it } from 'vitest';
import { parseOverride } from '../../experiment/scenario/file/override.ts';
import { HOME } from '../../installation.ts';
import type { ComparisonOptions } from './options.ts';
import { loadScenarioWithOptions } from './plan.ts';

const load = (reference: string, options: Partial<ComparisonOptions> = {}) =>
  loadScenarioWithOptions(HOME, reference, { code: ['4+2'], set: [], cache: false, out: '', ...options });

it.each([
  [{}, 38, 1],
  [{ code: ['3', '4+2', '8+3'] }, 19, 1],
  [{ code: ['2'] }, 150, 0],
  [{ rate: 90 }, 90, 0],
  [{ set: ['traffic.rate=150'].map(parseOverride) }, 150, 0],
])('runs rack-loss with %j at %i requests a second, with %i warnings', async (options, rate, count) => {
  const { scenario, warnings } = await load('rack-loss', options);
  expect(scenario.traffic).toMatchObject({ rate });
  expect(warnings).toHaveLength(count);
});

it.each(['small-objects', 'sim/testdata/two-variants.ts'])('leaves %s as it was written', async (reference) => {
  expect((await load(reference, { code: ['2+1'] })).overrides).toEqual([
    { path: 'cluster.code', value: '2+1', origin: '--code' },
  ]);
});

it('leaves out a variant that needs copies, and refuses it if it is asked for', async () => {
  const { scenario, warnings } = await load('hot-key-doubles');
  expect(Object.keys(scenario.variants)).toEqual(['today', 'doubled', 'doubled-with-cache']);
  expect(warnings?.[1]?.notice.facts).toEqual({ variants: ['doubled-with-replicas'] });
  await expect(load('hot-key-doubles', { variants: ['doubled-with-replicas'] })).rejects.toThrow('found hot-keys');
});
