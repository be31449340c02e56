import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

it('no get fails, and hardly any asks an empty node, after two of three disks are lost', async () => {
  const scenario = smallScenario({
    duration: '8s',
    warmup: '3s',
    cluster: {
      data: { count: 3 },
      settings: { gateway: { passiveHealth: { maxFails: 0 } }, metadata: { transfers: { repairs: 4 } } },
      partitions: 16,
    },
    traffic: { ...smallScenario().traffic, rate: 200, keys: { count: 200 }, mix: { get: 1 } },
    faults: [{ kind: 'wipe-disk', target: ['data-1', 'data-2'], at: '1s', duration: 1 }],
  });
  const { figures, nodes, checks } = await runTrial(trialOf(variantOf(scenario, 'only'), 1));
  expect(figures['availability']?.value).toBe(1);
  expect(nodes.flatMap(({ series }) => series.errors).reduce((sum, errors) => sum + errors)).toBeLessThan(20);
  expect(checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
});
