import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { parseOverride } from '../../../experiment/scenario/file/override.ts';
import { resolveVariant } from '../../../experiment/scenario/load.ts';
import { trafficOf } from '../../../experiment/trial.ts';
import { folderForFile } from '../../../testdata/folders.ts';
import type { ComparisonOptions } from '../options.ts';
import { planComparison } from '../plan.ts';

const root = folderForFile();
const SLO = { getP99Ms: '200ms' };
const SMALL = { duration: '4s', cluster: { data: { count: 3, disk: { kind: 'hdd' } }, partitions: 8 } };

/** @param inSecond - The number of requests in a second of the log, their size, and their operation. */
function writeLog(name: string, seconds: number, inSecond: (second: number) => [number, number, string?]) {
  const lines = Array.from({ length: seconds }, (_, second) => {
    const [count, bytes, op = 'get'] = inSecond(second);
    return Array.from({ length: count }, (_, i) => `${second + i / count},${op},k${bytes}-${i % 20},${bytes}`);
  });
  writeFileSync(join(root, name), ['time,op,key,size', ...lines.flat()].join('\n'));
}

const within = (second: number, from: number, length: number) => second >= from && second < from + length;

beforeAll(() => {
  writeFileSync(join(root, 'unsized.csv'), 'time,key\n0,a\n1,b\n');
  writeLog('heavy.csv', 6, () => [1_000, 4_096]);
  writeLog('light.csv', 60, () => [30, 4_096]);
  writeLog('large.csv', 60, () => [1, 2e9]);
  writeLog('quiet.csv', 900, (second) => [second % 2, 4_096, second % 8 === 1 ? 'put' : 'get']);
  writeLog('mixed.csv', 60, (s) => (within(s, 10, 10) ? [100, 4_096] : within(s, 40, 4) ? [40, 1e7] : [30, 4_096]));
  writeLog('writes.csv', 60, (s) => (within(s, 10, 9) ? [90, 4_096] : within(s, 30, 4) ? [30, 5e6, 'put'] : [9, 9]));
  writeLog('early.csv', 60, (s) => [s === 0 ? 400 : 10, 4_096]);
  writeLog('burst.csv', 60, (s) => [within(s, 10, 20) ? 150 : s === 50 ? 400 : 10, 4_096]);
});

let files = 0;
async function plan(scenario: object | string, options: Partial<ComparisonOptions>) {
  const file = typeof scenario === 'string' ? scenario : `s${files++}.json`;
  if (typeof scenario !== 'string') writeFileSync(join(root, file), JSON.stringify({ ...SMALL, ...scenario }));
  const planned = await planComparison(root, file, { set: [], cache: false, out: '', ...options });
  const variant = resolveVariant(planned.loaded, planned.variants[0] ?? '');
  const factsOf = (kind: string) => planned.loaded.warnings?.find(({ notice }) => notice.kind === kind)?.notice.facts;
  return { ...planned, ...variant.scenario, variant, factsOf };
}

describe('under the user’s objective, a log', () => {
  it.each<[string, object | string, Partial<ComparisonOptions>]>([
    ['in the scenario', { slo: SLO }, {}],
    ['in a variant', { variants: { a: { set: { slo: SLO } } } }, {}],
    ['of --slo', {}, { slo: ['getP99Ms=200'] }],
    ['of --slo on a shipped scenario', 'demo', { slo: ['getP99Ms=200'] }],
    ['of --set on a shipped scenario', 'demo', { set: [parseOverride('slo.getP99Ms=200ms')] }],
  ])('keeps its pace and sizes, with the objective %s', async (_, scenario, options) => {
    for (const trace of ['heavy.csv', 'light.csv', 'large.csv']) {
      const { traffic, slo, fittedTimeScale } = await plan(scenario, { ...options, trace });
      expect(traffic).toMatchObject({ timeScale: 1 });
      expect(traffic).not.toHaveProperty('largest');
      expect([slo['getP99Ms']?.max, fittedTimeScale]).toEqual([200, undefined]);
    }
  });

  it('takes the pace and the largest size that an option gives', async () => {
    const set = [parseOverride('traffic.largest=1kB')];
    const { replay, traffic } = await plan({ slo: SLO }, { trace: 'heavy.csv', rate: 100, set });
    expect([replay?.requestsPerS, traffic]).toMatchObject([expect.closeTo(100, -1), { largest: 1_000 }]);
  });

  it('keeps the settings of a written log, but for the pace that an option gives', async () => {
    const kept = { sample: 0.5, largest: 1_000, hottestKeyFactor: 2, herd: 100, from: 7_000 };
    const scenario = { slo: SLO, traffic: { trace: 'heavy.csv', elseProfile: 'nasa-web-day', rate: 90, ...kept } };
    const { traffic, replay } = await plan(scenario, { trace: 'light.csv' });
    expect(traffic).toMatchObject({ ...kept, trace: 'light.csv', timeScale: expect.closeTo(3, 1) });
    expect(traffic).not.toHaveProperty('elseProfile');
    expect(replay?.fromMs).toBe(7_000);
    expect((await plan(scenario, { trace: 'light.csv', timeScale: 2 })).traffic).toMatchObject({ timeScale: 2 });
  });

  it('replaces the phases, with a note, and keeps what any load can have', async () => {
    const traffic = { rate: 9, herd: '1s', phases: [{ kind: 'step', at: '1s', rateFactor: 9 }] };
    const planned = await plan({ slo: SLO, traffic: { loads: { users: traffic } } }, { trace: 'light.csv' });
    expect(planned.factsOf('replaced-by-log')).toEqual({ parts: ['phases'] });
    expect(planned.traffic).toMatchObject({ herd: 1_000, timeScale: 1 });
    const steady = await plan({ slo: SLO, traffic: { rate: 9, phases: [] } }, { trace: 'light.csv' });
    expect(steady.factsOf('replaced-by-log')).toBeUndefined();
  });

  it('replaces no several loads, and the refusal has the edit', async () => {
    const traffic = { loads: { users: { rate: 9 }, backup: { rate: 9 } } };
    await expect(plan({ slo: SLO, traffic }, { trace: 'light.csv' })).rejects.toThrow('users: { trace: "light.csv" }');
    expect((await plan({ traffic }, { trace: 'light.csv' })).factsOf('replaced-by-log')).toEqual({ parts: ['loads'] });
  });

  it('gets a duration and a rate that each give enough requests', async () => {
    const scenario = { slo: { ...SLO, putP99Ms: '1s' }, warmup: '1s' };
    const facts = (await plan(scenario, { trace: 'quiet.csv' })).factsOf('log-too-quiet');
    expect(facts).toMatchObject({ op: 'get', needed: 100 });
    const { durationMs, rate } = facts as { durationMs: number; rate: number };
    for (const options of [{ rate }, { set: [parseOverride(`duration=${durationMs}ms`)] }]) {
      const { variant, factsOf, duration } = await plan(scenario, { trace: 'quiet.csv', ...options });
      expect(factsOf('log-too-quiet')).toBeUndefined();
      const { expectedRequests } = await trafficOf(root, variant, 1);
      const puts = (expectedRequests / 4) * (1 - 1_000 / duration);
      expect(puts).toBeGreaterThan(110);
      expect(puts).toBeLessThan(170);
    }
  });

  it('gets that advice if the scenario names it, too', async () => {
    const { factsOf } = await plan({ slo: SLO, traffic: { trace: 'quiet.csv' } }, {});
    expect(factsOf('log-too-quiet')).toMatchObject({ op: 'get', needed: 100 });
  });

  it('leaves the stored data in blocks of the written sizes', async () => {
    const scenario = { slo: SLO, cluster: { ...SMALL.cluster, stored: '1TB' }, traffic: { rate: 9, sizes: '16KiB' } };
    expect((await plan(scenario, { trace: 'light.csv' })).cluster.meanBlockBytes).toBe(16_384);
  });

  it('gets no such advice if it has no request of that kind', async () => {
    const { factsOf } = await plan({ slo: { putP99Ms: '1s' } }, { trace: 'light.csv' });
    expect(factsOf('log-too-quiet')).toBeUndefined();
  });
});

describe('the replayed stretch', () => {
  it.each([
    ['large reads, and not the most requests', 'mixed.csv', 40],
    ['large writes', 'writes.csv', 30],
  ])('has the %s', async (_, trace, second) => {
    for (const planned of [await plan({ slo: SLO }, { trace }), await plan({ slo: SLO, traffic: { trace } }, {})])
      expect(planned.replay?.fromMs).toBeCloseTo(1_000 * second, -3);
  });

  it('has a burst that overloads the disks, and not more work that they can do', async () => {
    const { fromMs = 0 } = (await plan({ slo: SLO }, { trace: 'burst.csv' })).replay ?? {};
    expect(fromMs).toBeGreaterThanOrEqual(49_500);
    expect(fromMs).toBeLessThanOrEqual(50_000);
  });

  it('is delayed if the warm-up would hide its burst', async () => {
    const scenario = { slo: SLO, duration: '7s', warmup: '3s' };
    const trace = 'early.csv';
    for (const { traffic } of [await plan(scenario, { trace }), await plan({ ...scenario, traffic: { trace } }, {})])
      expect(traffic).toMatchObject({ at: expect.closeTo(3_000, -3) });
    expect((await plan(scenario, { trace: 'light.csv' })).traffic).not.toHaveProperty('at', expect.any(Number));
  });

  it.each<[string, object, Partial<ComparisonOptions>]>([
    ['a gate’s budget', { gate: { getP99Ms: { kind: 'budget', max: 200 } } }, {}],
    ['variants of two paces', { slo: SLO, variants: { twice: { set: { 'traffic.timeScale': 9 } }, now: {} } }, {}],
    ['a sweep of its pace', { slo: SLO }, { sweep: { path: 'traffic.timeScale', values: [9, 1] } }],
  ])('is the hardest of a written log under %s', async (_, scenario, options) => {
    const { traffic } = await plan({ ...scenario, traffic: { trace: 'mixed.csv' } }, options);
    expect(traffic).toMatchObject({ from: expect.closeTo(40_000, -3) });
  });

  it('must be given by a variant with a log of its own', async () => {
    const withSet = (set: object) => plan({ slo: SLO, traffic: { trace: 'mixed.csv' }, variants: { a: { set } } }, {});
    const set = { 'traffic.trace': 'writes.csv' };
    await expect(withSet(set)).rejects.toThrow(/writes.csv.*`traffic.from: (29|30)s`/);
    expect((await withSet({ ...set, 'traffic.from': '30s' })).traffic).toMatchObject({ from: 30_000 });
  });

  it('is hardest after the warm-up', async () => {
    const { replay } = await plan({ slo: SLO, duration: '7s', warmup: '3s' }, { trace: 'mixed.csv' });
    expect(replay?.fromMs).toBeCloseTo(37_000, -3);
  });

  it.each<[string, object]>([
    ['without an objective', { traffic: { trace: 'mixed.csv' } }],
    ['that says where to start', { slo: SLO, traffic: { trace: 'mixed.csv', from: 0 } }],
  ])('is the start of a written log in a scenario %s', async (_, scenario) => {
    expect((await plan(scenario, {})).traffic).not.toHaveProperty('from', expect.toSatisfy(Boolean));
  });
});

describe('without the user’s objective, a log', () => {
  it('is fitted to the cluster, unless a written log has a pace', async () => {
    const { traffic } = await plan({}, { trace: 'heavy.csv' });
    expect(traffic).toMatchObject({ timeScale: expect.closeTo(0.1, 1), largest: 25_500_000 });
    const written = await plan({ traffic: { trace: 'light.csv', timeScale: 1 } }, { trace: 'heavy.csv' });
    expect(written.traffic).toMatchObject({ timeScale: 1 });
  });

  it.each([
    ['heavy.csv', {}, 'slowed'],
    ['large.csv', {}, 'reduced'],
    ['unsized.csv', { timeScale: 1 }, 'unsized'],
    ['light.csv', {}, undefined],
    ['heavy.csv', { rate: 100 }, undefined],
  ])('drops a shipped scenario’s objectives only if it is eased: %s %j', async (trace, options, because) => {
    const set = [parseOverride('cluster.data.disk.seek=12ms')];
    const { slo, factsOf } = await plan('demo', { trace, set, ...options });
    expect(factsOf('objectives-dropped')).toEqual(because && { because });
    expect(Object.keys(slo).length > 0).toBe(because === undefined);
  });
});
