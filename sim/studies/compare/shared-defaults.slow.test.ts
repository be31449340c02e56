import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withScenarioFile } from '../../experiment/long-run/testdata/runs.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { FUZZ_QUESTION } from '../../experiment/schema/scenario-schema.ts';
import { HOME } from '../../installation.ts';
import { folderForTest } from '../../testdata/folders.ts';
import { planComparison } from './plan.ts';

const data = { count: 6 };
const withKeys = (count: number) => ({ traffic: { rate: 50, keys: { count } } });

function plan(fields: object, variants?: string[]) {
  return withScenarioFile({ cluster: { data }, ...withKeys(20), ...fields }, (file) =>
    planComparison(HOME, file, { set: [], cache: false, out: '', ...(variants && { variants }) }),
  );
}

const cached = { variants: { plain: {}, cached: { set: { 'cluster.client.cacheBytes': 1_000 } } } };
const heated = (rebalancer: unknown) => ({ variants: { plain: {}, other: { rebalancer } }, ...withKeys(2_000) });
const ranges = { cluster: { data, keyLayout: 'ordered', placement: 'ranges', rebalancer: 'heat-split' } };
const load = { rate: 9, keys: { count: 9 } };
const limited = (clients = {}) => ({
  cluster: { data, clients },
  traffic: { loads: { a: load, b: load, c: load, d: load } },
  variants: { plain: {}, limited: { set: { 'cluster.settings.gateway.middleware': ['max-per-client'] } } },
});
const crash = (changes = {}) => ({ faults: [{ kind: 'crash', target: 'data-1', at: '5s', ...changes }] });

it.each<[string, object, object]>([
  ['puts, if one variant needs them', { ...cached, ...withKeys(20_001) }, { fill: 'clients' }],
  ['puts in place of the fastest fill', { ...cached, fill: 'fastest' }, { fill: 'clients' }],
  ['bulk, if only some variants have many keys', { sweep: { 'traffic.keys.count': [20, 20_001] } }, { fill: 'bulk' }],
  ['bulk, if a rebalancer would take the puts for heat', heated('weighted-move'), { fill: 'bulk' }],
  ['a warm-up before the default duration', ranges, { warmup: 30_000, duration: 60_000 }],
  ['a warm-up within a written duration', { ...ranges, duration: '50s' }, { warmup: 30_000 }],
  ['a duration that reaches into the repair', crash(), { duration: 95_000 }],
  ['a process for each tenant', limited(), { 'cluster.clients.byLoad': true, 'cluster.clients.count': 4 }],
])('chooses %s', async (_what, fields, chosen) => {
  const { defaults = [], loaded, variants } = await plan(fields);
  expect(Object.fromEntries(defaults.map(({ path, value }) => [path, value]))).toEqual(chosen);
  for (const name of variants)
    for (const [path, value] of Object.entries(chosen))
      expect(resolveVariant(loaded, name).scenario).toHaveProperty(path, value);
});

it.each<[string, object]>([
  ['all variants are filled alike', cached],
  ['the fill is written', { ...heated('weighted-move'), fill: 'clients' }],
  ['the rebalancer goes by bytes', heated({ name: 'weighted-move', options: { by: 'bytes' } })],
  ['the fill is less than a second of traffic', { ...heated('weighted-move'), ...withKeys(20) }],
  ['the file is a saved trial', { ...heated('weighted-move'), question: FUZZ_QUESTION }],
  ['the warm-up is written', { ...ranges, warmup: 0 }],
  ['a warm-up would hide a fault', { cluster: { ...ranges.cluster, start: 'placed' }, ...crash({ duration: '1s' }) }],
  ['a longer run would dilute an objective', { ...crash(), slo: { getP99Ms: 100 } }],
  ['the duration is written', { ...crash(), duration: 30_000 }],
  ['the crash moves no data', crash({ target: 'gateway-1' })],
  ['tenants are to share processes', limited({ byLoad: false })],
])('chooses nothing if %s', async (_why, fields) => {
  expect((await plan(fields)).defaults).toEqual([]);
});

it('fills a variant alike whether or not its rivals run', async () => {
  expect((await plan(heated('weighted-move'), ['plain'])).loaded.scenario.fill).toBe('bulk');
});

it('asks how to fill if a custom layer needs the puts that would mislead a rebalancer', async () => {
  const layer = join(folderForTest(), 'layer.mjs');
  writeFileSync(layer, "export default { name: 'idle', create: () => ({}) };");
  const fields = { ...heated('weighted-move'), cluster: { data, settings: { gateway: { middleware: [layer] } } } };
  await expect(plan(fields)).rejects.toThrow('write `fill: bulk`');
  expect((await plan({ ...fields, fill: 'bulk' })).defaults).toEqual([]);
});
