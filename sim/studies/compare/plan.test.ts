import { describe, expect, it } from 'vitest';
import { withScenarioFile } from '../../experiment/long-run/testdata/runs.ts';
import { overrides } from '../../experiment/scenario/file/override.ts';
import { HOME } from '../../installation.ts';
import { parseObjectives } from './objectives.ts';
import type { ComparisonOptions } from './options.ts';
import { loadScenarioWithOptions, planComparison } from './plan.ts';

const USUAL = { set: [], cache: false, out: '', variants: ['random'] } as const;

it("puts the objectives of --slo on the right side, beside the scenario's", async () => {
  const load = (text: string) => loadScenarioWithOptions(HOME, 'web-day', { ...USUAL, slo: parseObjectives(text) });
  expect((await load('getP99Ms=1s,goodputPerS=5,bytesMoved>1KiB,worstAvailability=90%')).scenario.slo).toEqual({
    availability: { min: 0.999 },
    getP99Ms: { max: 1_000 },
    worstAvailability: { min: 0.9 },
    goodputPerS: { min: 5 },
    bytesMoved: { min: 1_024 },
  });
  await expect(load('availability=99')).rejects.toThrow('a share');
  await expect(load('getP99=5')).rejects.toThrow('--slo: slo: unknown field getP99; write `getP99Ms');
});

it.each<[Partial<ComparisonOptions>, string[]]>([
  [{}, ['cluster', 'faults']],
  [{ set: overrides('--set', { question: 'cluster.import=a', faults: [] }) }, ['cluster']],
])("knows which parts of a shipped scenario are not the user's: %j", async (options, borrowed) => {
  const trace = 'scenarios/examples/nginx.log.gz';
  expect((await planComparison(HOME, 'web-day', { ...USUAL, trace, ...options })).replay).toMatchObject({ borrowed });
});

describe('--trace on a scenario whose traffic has no requests', () => {
  const trace = 'scenarios/examples/nginx.log.gz';
  const load = (traffic: unknown, options: Partial<ComparisonOptions> = { trace }) =>
    withScenarioFile({ cluster: { data: { count: 6 } }, traffic }, (file) =>
      loadScenarioWithOptions(HOME, file, { set: [], cache: false, out: '', ...options }),
    );

  it.each([
    [undefined, {}],
    [null, {}],
    [{ sizes: '1MiB' }, {}],
    [
      { clients: 7, sample: '50%', timeScale: 3 },
      { clients: 7, sample: 0.5, timeScale: 3 },
    ],
  ])('plays the log, and keeps what applies of %j', async (traffic, kept) => {
    expect((await load(traffic)).scenario.traffic).toMatchObject({ trace, ...kept });
  });

  it('still refuses a misspelt field, and the scenario without --trace', async () => {
    await expect(load({ clints: 7 })).rejects.toThrow('unknown field clints');
    await expect(load(undefined, {})).rejects.toThrow('traffic: missing; accepted');
  });
});

it('takes the stored bytes of a listing without any from a sweep', async () => {
  const cluster = 'sim/topology/testdata/swift-ring-builder.txt';
  const options = { ...USUAL, cluster, set: overrides('--set', { answeredBy: ['bytesMoved'] }) };
  await expect(loadScenarioWithOptions(HOME, 'rack-loss', options)).rejects.toThrow('gives no used bytes');
  const sweep = { path: 'cluster.stored', values: ['30%', '50%'] };
  expect((await loadScenarioWithOptions(HOME, 'rack-loss', { ...options, sweep })).sweep).toBeDefined();
});
