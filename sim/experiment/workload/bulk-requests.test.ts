import { expect, it } from 'vitest';
import type { Outcome } from '../../store/client/outcome.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';
import { ConcurrentRequestRunner } from './bulk.ts';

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
    traffic: { rate: 10, keys: { count: 60 }, sizes: { kind: 'fixed', bytes: '256KiB' }, mix: { get: 1 } },
  });
  const { checks } = await runTrial(trialOf(variantOf(scenario, 'only'), 1));
  expect(checks.find(({ id }) => id === 'I8-answers')).toMatchObject({ verdict: 'held', detail: '' });
});

it('gives up on no item while others still succeed', async () => {
  const statuses: string[] = [];
  const scenario = smallScenario({
    duration: 100,
    cluster: { data: { count: 3 } },
    traffic: { rate: 50, keys: { count: 1 } },
  });
  await runTrial(trialOf(variantOf(scenario, 'only'), 1), {
    onStage(stage, { kernel, cluster }) {
      if (stage !== 'read-back') return;
      // Item 0 times out until the 150 others are done. That takes more than its 40 tries.
      const run = new ConcurrentRequestRunner(
        cluster.clients,
        Array(151).keys(),
        2,
        (client, item, handler, tag) => {
          const onTimer = () =>
            item === 0 && statuses.length < 150
              ? handler.onOutcome(tag, { status: 'failed', error: 'timeout' } as Outcome)
              : client.get('k', undefined, handler, tag);
          client.host.timers.after(200, { onTimer }, 0);
        },
        (_, { status }) => statuses.push(status),
      );
      run.start();
      kernel.runUntil(() => run.done, kernel.nowMs + 100_000);
    },
  });
  expect(statuses).toEqual(Array(151).fill('ok'));
});
