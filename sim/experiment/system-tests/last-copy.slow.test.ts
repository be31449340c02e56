import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

it('no get fails, and none asks a node that is known to be empty, after two of three disks are lost', async () => {
  const scenario = smallScenario({
    duration: '8s',
    warmup: '1.1s',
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
  // Metadata learns of the new disks when the old leases run out, after about 4 s.
  const errors = nodes.find(({ id }) => id === 'data-1')?.series.errors ?? [];
  expect(errors.findLastIndex((count) => count > 0) / errors.length).toSatisfy((share) => share > 0.3 && share < 0.7);
  expect(checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
});
