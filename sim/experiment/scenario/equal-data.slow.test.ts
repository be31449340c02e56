import { describe, expect, it } from 'vitest';
import { viewOf } from '../../../reports/run/view.ts';
import { judgeObjective } from '../../record/schema.ts';
import { planComparison } from '../../studies/compare/plan.ts';
import { storedBytesOf } from '../cluster/stored-bytes.ts';
import { playScenario, TB, withScenarioFile } from '../long-run/testdata/runs.ts';
import { loadScenario, resolveVariant } from './load.ts';

const SCENARIO = {
  duration: '4s',
  cluster: { data: { count: 10, disk: { capacity: '8TB' } }, zones: 1, stored: '60%', partitions: 32 },
  traffic: { rate: 20, keys: { count: 20 } },
};

/** The raw terabytes of each variant. */
function storedIn(changes: object) {
  return withScenarioFile({ ...SCENARIO, ...changes }, async (file) => {
    const loaded = await loadScenario('/', file, []);
    const names = Object.keys(loaded.scenario.variants);
    return names.map((name) => storedBytesOf(resolveVariant(loaded, name).scenario.cluster) / TB);
  });
}

describe('the variants of a long run', () => {
  const variants = { three: {}, coded: { code: '4+2' }, two: { cluster: { replication: 2 } } };

  it('hold the users’ bytes of the baseline, whatever their code', async () => {
    expect(await storedIn({ variants })).toEqual([48, 24, 32]);
    expect(await storedIn({ variants, baseline: 'two' })).toEqual([72, 36, 48]);
  });

  it('take a share of the baseline’s disks, unless they state their own volume', async () => {
    const more = { 'cluster.data.count': 20 };
    const sized = { today: {}, more: { set: more }, fuller: { set: { ...more, 'cluster.stored': '50%' } } };
    expect(await storedIn({ variants: sized })).toEqual([48, 48, 80]);
  });

  it('hold the data of the first value in a sweep', async () => {
    expect(await storedIn({ sweep: { 'cluster.code': [3, '4+2'] } })).toEqual([48, 24]);
    expect(await storedIn({ sweep: { 'cluster.data.count': [10, 20] } })).toEqual([48, 48]);
    const byVolume = { variants: { three: {}, coded: { code: '4+2' } }, sweep: { 'cluster.stored': ['30%', '60%'] } };
    expect(await storedIn(byVolume)).toEqual([24, 48, 12, 24]);
  });

  it('hold the data of the variant that the cluster runs today', async () => {
    const options = { set: [], code: ['4+2', '3'], current: 'code-3', seeds: [1], out: '', cache: false } as const;
    const { loaded, variants } = await withScenarioFile(SCENARIO, (file) => planComparison('/', file, options));
    expect(variants.map((name) => storedBytesOf(resolveVariant(loaded, name).scenario.cluster) / TB)).toEqual([24, 48]);
  });

  it('are played even if they cannot hold it, and then meet no objective', async () => {
    const scenario = { ...SCENARIO, variants: { coded: { code: '4+2' }, three: {} }, slo: { getP99Ms: '1s' } };
    const record = await playScenario(scenario, 'three');
    expect(record.figures['fullestDisk']?.value).toBeGreaterThanOrEqual(1.2);
    expect(viewOf(record).fill.lacksRoom).toBe(true);
    expect(judgeObjective(record.figures['getP99Ms'], { max: 1_000 })).toBe('not-judged');
  });
});
