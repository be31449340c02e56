import { describe, expect, it } from 'vitest';
import { ROOT, smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { seedOf } from '../../traffic/hash.ts';
import { TrafficPlan } from '../../traffic/plan.ts';
import { runTrial, trafficOf } from '../trial.ts';
import { keyLayoutOf } from './key-ranges.ts';

const ordered = { data: { count: 6 }, partitions: 64, keyLayout: 'ordered', placement: 'ranges' } as const;
const { cluster } = variantOf(smallScenario({ cluster: ordered }), 'only').scenario;
const padded = (i: number) => String(i).padStart(10, '0');

/** How many partitions get 1,000 new keys, which are all written in the first hundredth of the run. */
function partitionsOfBurst(nameOf: (i: number) => string): number {
  const puts = Array.from({ length: 1_000 }, (_, i) => ({
    atMs: i,
    op: 'put' as const,
    key: nameOf(i),
    sizeBytes: 1,
    client: 0,
  }));
  const source = (_streams: unknown, left = [...puts]) => ({ next: () => left.shift() });
  const plan = { durationMs: 100_000, expectedRequests: 1_000, keyCount: 0, keySpace: [], source, describe: () => '' };
  const layout = keyLayoutOf(cluster, new TrafficPlan([{ name: '', plan }]));
  return new Set(puts.map(({ key }) => layout(key, 64))).size;
}

describe('ordered keys', () => {
  it.each([
    ['rising', padded, 1],
    ['falling', (i: number) => padded(1_000 - i), 1],
    ['jittered', (i: number) => padded(i ^ 7), 1],
    ['four', (i: number) => `${i % 4}/${padded(i)}`, 4],
  ])('never cut %s tails', (_name, nameOf, partitions) => expect(partitionsOfBurst(nameOf)).toBe(partitions));

  it('take no burst of random names for a tail', () => {
    expect(partitionsOfBurst((i) => padded(seedOf(String(i))))).toBeGreaterThan(56);
  });

  it('keep a small hot table in one range, cut into all its partitions', async () => {
    const keys = { count: 4_000, names: 'sequential', popularity: { kind: 'hot-set', keys: 0.01 } } as const;
    const variant = variantOf(smallScenario({ cluster: ordered, traffic: { rate: 1_000, keys } }), 'only');
    const layout = keyLayoutOf(cluster, await trafficOf(ROOT, variant, 1));
    const partitions = new Set(Array.from({ length: 40 }, (_, i) => layout(`object/${padded(i)}`, 64)));
    expect([...partitions]).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  });

  it('put a tail on 3 of 6 nodes, which faults find by its key, and keep every check', async () => {
    const scenario = smallScenario({
      cluster: ordered,
      traffic: { rate: 100, keys: { count: 100, names: 'sequential' }, mix: { insert: 1 } },
      faults: [{ kind: 'slow-cpu', at: '1s', duration: '1s', target: 'replicas-of:object/9', factor: 1.5 }],
      checks: { determinism: true },
    });
    const { figures, checks, nodes, faults } = await runTrial(trialOf(variantOf(scenario, 'only'), 2));
    const serving = nodes.filter(({ role, total }) => role === 'data' && total?.requests).map(({ id }) => id);
    expect(figures['peakToMean']?.value).toBeCloseTo(2, 1);
    expect(faults[0]?.targets.toSorted()).toEqual(serving);
    expect(checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
  });
});
