import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

it('a new node fills without copying if new data goes to the emptier of two', {
  timeout: 60_000,
}, async () => {
  const scenario = smallScenario({
    duration: '10s',
    cluster: { data: { count: 6, standby: 1 }, partitions: 256, rebalancer: 'power-of-two' },
    // Fewer keys than partitions, deleted and written again: there are always partitions that hold nothing yet.
    traffic: { ...smallScenario().traffic, rate: 150, keys: { count: 200 }, mix: { put: 0.5, delete: 0.5 } },
    faults: [{ kind: 'add-nodes', target: 'data-7', at: '1s' }],
  });
  const { figures, nodes, checks } = await runTrial(trialOf(variantOf(scenario, 'only'), 1));
  const held = nodes.find(({ id }) => id === 'data-7')?.series.storedBytes.at(-1);
  expect(held).toBeGreaterThan(10 * 8 * 1024);
  expect(figures['bytesMoved']?.value).toBe(0);
  expect(checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
});
