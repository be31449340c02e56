import { describe, expect, it } from 'vitest';
import { ROOT, smallScenario } from '../../../testdata/trials.ts';
import { type ScenarioInput, scenarioSchema } from '../../schema/scenario-schema.ts';
import { overrides } from '../file/override.ts';
import type { LoadedScenario } from '../loaded-scenario.ts';
import { applySettings, parseVariant } from '../variant.ts';
import { lint } from './lint.ts';

const KINDS = ['replaced-by-variant', 'replaced-by-option', 'setting-cannot-act'];

/** A scenario with the variants `plain` and `changed`, and these values of `--set`. */
function load(set: Record<string, unknown>, sets: object = {}, changes: Partial<ScenarioInput> = {}): LoadedScenario {
  const given = overrides('--set', sets);
  const written = smallScenario({ duration: '1s', variants: { plain: {}, changed: { set } }, ...changes });
  const raw = applySettings(written, given);
  return { file: 'a test', scenario: scenarioSchema.parse(raw), raw, overrides: given };
}

async function factsOf(loaded: LoadedScenario) {
  const { warnings } = await lint(ROOT, loaded, ['plain', 'changed']);
  return warnings.filter(({ notice }) => KINDS.includes(notice.kind)).map(({ notice }) => notice.facts);
}

const only = (op: string) => ({ traffic: { rate: 100, keys: { count: 20 }, mix: { [op]: 1 } } });

describe('a setting that is replaced', () => {
  const bigDisks = { 'cluster.data.disk': { capacity: 1e12 } };

  it.each([{ 'cluster.data.disk.seek': 20 }, { 'cluster.data.disk': { seek: 20 } }])(
    'stays if it is of --set, and the variant only leaves it out: %j',
    async (sets) => {
      const loaded = load(bigDisks, sets);
      expect(parseVariant(loaded, 'changed').scenario.cluster.data.disk).toEqual({ capacity: 1e12, seek: 20 });
      expect(await factsOf(loaded)).toEqual([]);
    },
  );

  it.each([
    ['traffic.rate', 200, 'traffic.rate', 100],
    ['cluster.data.disk.seek', 20, 'cluster.data.disk', { seek: 1 }],
    ['cluster.client.hedge.quantile', 0.9, 'cluster.client', {}],
    ['traffic.sizes.bytes', 100, 'traffic.sizes', { kind: 'lognormal', medianBytes: 1_000, sigma: 1 }],
  ])('gets a note: --set %s=%j, where a variant sets %s to %j', async (setting, value, by, own) => {
    const facts = await factsOf(load({ [by]: own }, { [setting]: value }));
    expect(facts).toEqual([{ setting, option: '--set', by, variants: ['changed'] }]);
  });

  it('gets a note if the file has it and a variant leaves it out, but not if the variant changes it', async () => {
    const cluster = { data: { count: 3, disk: { seek: 20, capacity: 1e9 } } };
    expect(await factsOf(load(bigDisks, {}, { cluster }))).toEqual([
      { setting: 'cluster.data.disk.seek', option: null, by: 'cluster.data.disk', variants: ['changed'] },
    ]);
  });

  it('gets a note if it is of --set, and a variant overrides it under another name', async () => {
    expect(await factsOf(load({ 'cluster.code': '2+1' }, { 'cluster.replication': 2 }))).toEqual([
      { setting: 'cluster.replication', option: '--set', by: 'cluster.code', variants: ['changed'] },
    ]);
  });

  it('gets a note if a later --set replaces its group', async () => {
    expect(await factsOf(load({}, { 'cluster.data.disk.seek': 20, ...bigDisks }))).toEqual([
      { setting: 'cluster.data.disk.seek', option: '--set', by: 'cluster.data.disk' },
    ]);
  });
});

describe('a setting that cannot act', () => {
  const cluster = { data: { count: 3 }, replication: 1, writeQuorum: 1 };

  it.each<[string, unknown, Partial<ScenarioInput>, string]>([
    ['cluster.client.hedge', {}, only('put'), 'gets'],
    ['cluster.client.hedge', {}, { answeredBy: ['putP99Ms'] }, 'figure-of-gets'],
    ['cluster.client.hedge', {}, { answeredBy: ['availability', 'putP99Ms'] }, 'figure-of-gets'],
    ['cluster.client.hedge', {}, { slo: { putP99Ms: { max: 50 } } }, 'figure-of-gets'],
    ['cluster.data.cacheBytes', 10, {}, 'cacheable-gets'],
    ['cluster.data.cacheCoalescesMisses', false, {}, 'read-cache'],
    ['cluster.client.hedge', {}, { cluster }, 'second-replica'],
    ['cluster.data.cacheBytes', '10%', only('put'), 'gets'],
    ['cluster.data.cachePolicy', 'segmented-lru', {}, 'read-cache'],
    ['cluster.settings.gateway.shardReads', { extra: 1 }, {}, 'erasure-code'],
    ['cluster.writeQuorum', 3, only('get'), 'puts'],
  ])('gets a note: %s=%j with %j', async (setting, value, changes, need) => {
    expect(await factsOf(load({ [setting]: value }, {}, changes))).toEqual([{ setting, need }]);
  });

  it('gets a note if it is the balancer of all variants', async () => {
    const facts = await factsOf(load({}, { 'cluster.balancer': 'maglev' }, only('put')));
    expect(facts).toEqual([{ setting: 'cluster.balancer', need: 'gets' }]);
  });

  it('gets none if the gets come after the sample from which the load is estimated', async () => {
    const changes = { duration: '60s', warmup: '30s', traffic: { rate: 2_000, keys: { count: 20 } } };
    expect(await factsOf(load({ 'cluster.client.hedge': {} }, {}, changes))).toEqual([]);
  });

  it('gets none where it acts, or only describes the cluster', async () => {
    expect(await factsOf(load({ 'cluster.client.hedge': {}, 'cluster.writeQuorum': 3 }))).toEqual([]);
    const single = { 'cluster.replication': 1, 'cluster.writeQuorum': 1 };
    expect(await factsOf(load(single, {}, only('get')))).toEqual([]);
    expect(await factsOf(load({}, {}, { cluster, ...only('get') }))).toEqual([]);
  });
});

async function noticesOf(kind: string, loaded: LoadedScenario) {
  const { warnings } = await lint(ROOT, loaded, ['plain', 'changed']);
  return warnings.map(({ notice }) => notice).filter((notice) => notice.kind === kind);
}

it('names timers that follow: on the page, or as a note if the variants differ in them', async () => {
  const patient = { 'cluster.settings.metadata.downAfterMs': 40_000 };
  const timers = [{ name: 'replaceAfterMs', ms: 80_000 }];
  expect(await noticesOf('timers-follow', load({}, patient))).toMatchObject([
    { severity: 'detail', facts: { timers } },
  ]);
  expect(await noticesOf('timers-follow', load(patient))).toMatchObject([
    { severity: 'decisive', facts: { timers, variant: 'changed' } },
  ]);
});
