import { expect, it } from 'vitest';
import { MODELLED_DAY } from '../../../reports/testdata/modelled-day.ts';
import { parseSetting } from '../../experiment/scenario/file/set-path.ts';
import { applySettings } from '../../experiment/scenario/variant.ts';
import { type ScenarioInput, scenarioSchema } from '../../experiment/schema/scenario-schema.ts';
import { runTrial } from '../../experiment/trial.ts';
import { ROOT, smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { listCandidates } from './candidates.ts';
import { applicableChanges } from './catalogue.ts';
import { variantConfigOf } from './setup.ts';
import { symptomsOf } from './symptoms.ts';

const raw = smallScenario({
  duration: 2_000,
  cluster: {
    data: { count: 4, cacheBytes: 0 },
    metadata: { count: 3 },
    partitions: 4,
    settings: {
      gateway: { circuitBreaker: {}, maxAttempts: 2 },
      dataNode: { scrubBytesPerSecond: 9e6 },
      metadata: { heartbeatMs: 200, downAfterMs: 600, replaceAfterMs: 1_200, zoneGuard: { maxFraction: 0.3 } },
    },
  },
  traffic: { loads: { web: { rate: 20, keys: { count: 8 } } } },
  faults: [{ kind: 'crash', target: 'data-1', at: 0 }],
  variants: {
    'v1.5': { balancer: 'random', set: { 'cluster.settings.client': { maxAttempts: 1 }, 'cluster.data.count': 5 } },
    other: {},
  },
});
const harmed = await runTrial(trialOf(variantOf(raw, 'v1.5'), 1));
const candidates = listCandidates({
  plan: { root: ROOT, reference: '', loaded: { file: '', scenario: scenarioSchema.parse(raw), raw, overrides: [] } },
  variant: 'v1.5',
  records: [harmed],
  harmed,
  objectives: [],
  missed: ['timeToFullRedundancyMs'],
});

it('gives valid arguments, which change the variant in spite of its own settings, and no other', () => {
  expect(candidates.length).toBeGreaterThan(30);
  const [own, other] = ['v1.5', 'other'].map((name) => variantOf(raw, name).digest);
  for (const { set } of candidates) {
    const changed = applySettings(
      raw,
      set.map((text) => parseSetting(text)),
    ) as ScenarioInput;
    const { digest, scenario } = variantOf(changed, 'v1.5');
    expect(() => variantConfigOf({ scenario, raw: {} }, harmed), set.join()).not.toThrow();
    expect([digest === own, variantOf(changed, 'other').digest], set.join()).toEqual([false, other]);
  }
});

it('begins with a change for the symptom, and ends with hardware', () => {
  expect(candidates[0]?.settings).toHaveProperty(['cluster.settings.metadata.replaceAfterMs']);
  const areHardware = candidates.map(({ set }) => /\.(count|cacheBytes)=/.test(set.join()));
  expect(areHardware).toEqual(areHardware.toSorted());
});

it('undoes written settings, but none that protects data, and names no node', () => {
  const all = candidates.map(({ settings }) => settings);
  expect(all).toContainEqual({ 'cluster.settings.client.maxAttempts': 3 });
  expect(all).toContainEqual({ 'cluster.settings.gateway': { maxAttempts: 2 } });
  expect(JSON.stringify(all)).not.toMatch(/scrub|zoneGuard|fsync|stale|Quorum|replication|data-\d/);
});

it('tries two choices for new data only in place of another policy', () => {
  const tried = (client: ScenarioInput['cluster']['client']) => {
    const { scenario } = variantOf(smallScenario({ cluster: { data: { count: 4 }, client } }), 'only');
    return applicableChanges(variantConfigOf({ scenario, raw: {} }, harmed)).flatMap(
      ({ settings }) => settings['cluster.client.newData'] ?? [],
    );
  };
  expect([tried({ newData: 'most-room' }), tried({ newData: 'two-choices' }), tried({})]).toEqual([
    ['two-choices'],
    [],
    [],
  ]);
});

it('adds data nodes beside those on standby, but not to an imported cluster', () => {
  const sizesFor = (data: object, faults: ScenarioInput['faults'] = []) => {
    const { scenario } = variantOf(smallScenario({ cluster: { data: { count: 4, ...data } }, faults }), 'only');
    const changes = applicableChanges(variantConfigOf({ scenario, raw: {} }, harmed));
    return changes.flatMap(({ settings }) => settings['cluster.data.count'] ?? []);
  };
  expect(sizesFor({ standby: 1 }, [{ kind: 'add-nodes', target: 'data-5', at: 0 }])).toEqual([6, 8]);
  expect(sizesFor({ overrides: { 'data-1': { name: 'osd.0' } } })).toEqual([]);
});

it('tries to even out full disks before it buys nodes, and again with each number of nodes', () => {
  const full = smallScenario({ cluster: { data: { count: 4 } }, slo: { fullestDisk: { max: 0.8 } } });
  const loaded = { file: '', scenario: scenarioSchema.parse(full), raw: full, overrides: [] };
  const problem = { variant: 'only', records: [harmed], harmed, objectives: [], missed: ['fullestDisk'] };
  const sets = listCandidates({ ...problem, plan: { root: ROOT, reference: '', loaded } }).map(({ set }) => set.join());
  expect(sets.slice(0, 2)).toEqual([
    expect.stringMatching(/greedy-exceptions.*maxDeviation/),
    expect.stringContaining('threshold'),
  ]);
  expect(sets).toContain(`cluster.data.count=6,${sets[0]}`);
  expect(JSON.stringify(candidates)).not.toMatch(/greedy-exceptions/);
});

it('raises the backfill rate up to what the disks can do', () => {
  const cluster = { data: { count: 4, disk: { bandwidthPerS: '100MiB' } }, backfillRate: '16MiB/s' };
  const { scenario } = variantOf(smallScenario({ cluster }), 'only');
  const rates = applicableChanges({ ...variantConfigOf({ scenario, raw: {} }, harmed), movesData: true }).flatMap(
    ({ settings }) => settings['cluster.backfillRate'] ?? [],
  );
  expect([...new Set(rates)]).toEqual([8, 4, 2, 20, 32, 64, 100].map((rate) => `${rate}MiB/s`));
});

it.each([
  ['grows while data moves', { addedBytes: 1e9, bounds: [{}] }, ['no-room', 'late-moves']],
  ['meets a second event', { events: [{}, {}], bounds: [{}] }, ['no-room', 'late-moves']],
  ['fills through its one event', { bounds: [{}] }, ['no-room']],
  ['grows without moves', { addedBytes: 1e9 }, ['no-room']],
])('tries faster moves for a full disk only if they can help: a cluster that %s', (_, facts, symptoms) => {
  const longRun = { ...MODELLED_DAY, events: [{}], bounds: [], ...facts } as never;
  expect(symptomsOf({ ...harmed, longRun }, ['fullestDisk'])).toEqual(symptoms);
});
