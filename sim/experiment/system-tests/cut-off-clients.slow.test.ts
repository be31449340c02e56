import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

it.each([
  [{ kind: 'isolate', target: 'client-1' }, 'held'],
  [{ kind: 'isolate', target: 'client-1', at: 2_000.001 }, 'held'],
  [{ kind: 'partition', target: 'client-1', other: 'role:gateway' }, 'held'],
  [{ kind: 'one-way-partition', target: 'role:metadata', other: 'client-1' }, 'held'],
  [{ kind: 'flap', target: 'client-1', downMs: 4_000, upMs: 500 }, 'held'],
  [{ kind: 'pause', target: 'client-1' }, 'held'],
  [{ kind: 'isolate', target: 'role:client' }, 'not-judged'],
  [{ kind: 'partition', target: 'role:client', other: 'role:metadata' }, 'not-judged'],
  [{ kind: 'crash', target: 'role:client' }, 'not-judged'],
])('drains a node and violates no check after %j, and the read-back is %s', async (fault, readBack) => {
  const input = {
    ...smallScenario({}),
    duration: 15_000,
    cluster: { data: { count: 6 }, partitions: 8 },
    traffic: { rate: 5, keys: { count: 20 }, sizes: { kind: 'fixed', bytes: 4_000 } },
    faults: [
      { at: 1_000, ...fault },
      { kind: 'drain', target: 'data-1', at: 2_000 },
    ],
  };
  const { checks, figures, failedReadBack } = await runTrial(trialOf(variantOf(input as never, 'only'), 1));
  expect(checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
  expect(checks.find(({ id }) => id === 'I1')?.verdict).toBe(readBack);
  expect(figures['bytesMoved']?.value).toBeGreaterThan(0);
  expect(failedReadBack).toBeUndefined();
});
