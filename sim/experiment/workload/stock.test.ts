import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

it('reads back no faster than a store with short timeouts can answer', async () => {
  const scenario = smallScenario({
    duration: '1s',
    cluster: {
      data: { count: 2 },
      gateways: { count: 1 },
      clients: { count: 1 },
      replication: 1,
      writeQuorum: 1,
      settings: {
        client: { blockBytes: 16_384, maxAttempts: 1 },
        gateway: { attemptTimeoutMs: 50 },
      },
    },
    traffic: { rate: 10, keys: { count: 60 }, sizes: { kind: 'fixed', bytes: '256kb' }, mix: { get: 1 } },
  });
  const { checks } = await runTrial(trialOf(variantOf(scenario, 'only'), 1));
  expect(checks.find(({ id }) => id === 'I8-answers')).toMatchObject({ verdict: 'held', detail: '' });
});
