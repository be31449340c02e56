import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

it('reads back the keys within reach, though the timeouts of the others use up its time', async () => {
  const scenario = smallScenario({
    duration: '1s',
    cluster: {
      data: { count: 4 },
      gateways: { count: 1 },
      clients: { count: 1 },
      partitions: 16,
      zones: ['a'],
      code: '2+1',
      settings: {
        client: { deadlineMs: 20_000, gatewayTimeoutMs: 20_000 },
        gateway: { attemptTimeoutMs: 20_000 },
      },
    },
    traffic: { rate: 10, keys: { count: 100 }, mix: { get: 1 } },
    faults: ['data-1', 'data-2'].map((target) => ({ kind: 'crash', mode: 'machine', target, at: 500 })),
  });
  const stageMs = new Map<string, number>();
  const { checks } = await runTrial(trialOf(variantOf(scenario, 'only'), 1), {
    onStage: (stage, { kernel }) => void stageMs.set(stage, kernel.nowMs),
  });
  // Only a second pass over the reachable keys can take the read-back beyond its limit of an hour.
  expect(Number(stageMs.get('read-back')) - Number(stageMs.get('settled'))).toBeGreaterThan(3_600_001);
  const answers = checks.find(({ id }) => id === 'I8-answers');
  expect(answers?.verdict).toBe('held');
});

it('reads back past a client’s cache, which may hold stale versions and lost bodies', async () => {
  const cluster = { data: { count: 3 }, partitions: 8, client: { cacheBytes: '8MiB', staleWithin: '60s' } };
  const traffic = { rate: 100, keys: { count: 10 }, mix: { get: 0.8, put: 0.2 } };
  const scenario = smallScenario({ duration: '1s', cluster, traffic });
  const { checks } = await runTrial(trialOf(variantOf(scenario, 'only'), 1));
  expect(checks.find(({ id }) => id === 'I1')?.verdict).toBe('held');

  const faults = [{ kind: 'crash', target: 'role:data', at: 900 }];
  const found: unknown[] = [];
  await runTrial(trialOf(variantOf({ ...scenario, faults }, 'only'), 1), {
    onStage: (_stage, { readBack }) => void found.push(...readBack.map((key) => key.found)),
  });
  expect(found).toEqual(Array(10).fill(undefined));
});
