import { describe, expect, it } from 'vitest';
import type { RunRecord } from '../../record/schema.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import type { ScenarioInput } from '../schema/scenario-schema.ts';
import { runTrial } from '../trial.ts';

type Cluster = Partial<ScenarioInput['cluster']>;

/** A few hot keys on nine nodes. Figures cover the last seconds, after the moves. */
function run(cluster: Cluster): Promise<RunRecord> {
  const scenario = smallScenario({
    duration: '20s',
    warmup: '12s',
    cluster: { data: { count: 9 }, partitions: 128, placement: 'ranges', rebalancer: 'none', ...cluster },
    traffic: {
      rate: 200,
      keys: { count: 600, popularity: { kind: 'zipf', exponent: 1.1 } },
      sizes: { kind: 'fixed', bytes: '4KiB' },
      mix: { get: 0.98, put: 0.02 },
    },
  });
  return runTrial(trialOf(variantOf(scenario, 'only'), 1));
}

const peakToMean = ({ figures }: RunRecord) => figures['peakToMean']?.value ?? Number.NaN;
const violated = ({ checks }: RunRecord) => checks.filter(({ verdict }) => verdict === 'violated');

describe('a hot spot', () => {
  it('is relieved by rebalancers that move or copy hot data', async () => {
    const still = peakToMean(await run({}));
    expect(still).toBeGreaterThan(1.5);
    for (const rebalancer of ['heat-split', { name: 'hot-keys', options: { over: 'none' } }]) {
      const record = await run({ rebalancer });
      expect([rebalancer, peakToMean(record) < 0.95 * still]).toEqual([rebalancer, true]);
      expect(violated(record)).toEqual([]);
    }
  });

  it('is relieved by handing leases over where reads go to one replica', async () => {
    const still = peakToMean(await run({ balancer: 'primary-first' }));
    const record = await run({ balancer: 'primary-first', rebalancer: 'leaseholders' });
    expect(peakToMean(record)).toBeLessThan(0.85 * still);
    expect(violated(record)).toEqual([]);
  });
});

it('counts the requests that a node refuses at once', async () => {
  const scenario = smallScenario({
    duration: '4s',
    warmup: '1s',
    cluster: { data: { count: 3 }, balancer: 'round-robin', settings: { gateway: { healthChecks: false } } },
    traffic: { rate: 100, keys: { count: 50 }, mix: { get: 1 } },
    faults: [{ at: '1s', duration: '3s', kind: 'fast-errors', target: 'data-1', requests: 'block.read' }],
  });
  const { nodes, faults } = await runTrial(trialOf(variantOf(scenario, 'only'), 1));
  const counted = nodes.find(({ id }) => id === 'data-1')?.total?.requests ?? 0;
  expect(counted).toBeGreaterThan(80);
  expect(counted).toBeCloseTo(faults[0]?.effects ?? 0, -1);
});
