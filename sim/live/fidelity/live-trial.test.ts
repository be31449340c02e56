import { expect, it } from 'vitest';
import { scenarioSchema } from '../../experiment/schema/scenario-schema.ts';
import { defaultWarmUpMs, leastStolenFrom, rehearsalsOf, shortWarmUp, WARM_UP_MS } from './live-trial.ts';

it.each([
  ['keeps an undisturbed run', [0.01, 0], WARM_UP_MS, { kept: 0.01, tries: 1 }],
  ['repeats a disturbed one', [0.2, 0.01, 0], WARM_UP_MS, { kept: 0.01, tries: 2 }],
  ['keeps the least disturbed of three', [0.3, 0.2, 0.4, 0], WARM_UP_MS, { kept: 0.2, tries: 3 }],
  ['repeats nothing that will not be judged', [0.2, 0], 1_000, { kept: 0.2, tries: 1 }],
])('a live trial on a virtual machine %s', async (_, stolen, warmUpMs, expected) => {
  let tries = 0;
  const run = async () => ({ use: { cores: 2, own: 1, others: 0, stolen: stolen[tries++] ?? 0 } });
  const { use } = await leastStolenFrom(run, { warmUpMs, onProgress() {} });
  expect({ kept: use.stolen, tries }).toEqual(expected);
});

it('a long rehearsal is split between two clusters, and a short one is not', () => {
  expect([0, 1_000, 20_000].map(rehearsalsOf)).toEqual([[], [1_000], [4_000, 16_000]]);
});

it('the warm-up grows with the processes per core, and a shorter one is distrusted', () => {
  const cluster = scenarioSchema.shape.cluster.parse({
    data: { count: 12 },
    gateways: { count: 2 },
    clients: { count: 6 },
  });
  expect([2, 16].map((cores) => defaultWarmUpMs(cluster, cores))).toEqual([84_000, WARM_UP_MS]);
  expect([undefined, 42_000, 20_000].map((ms) => shortWarmUp(42_000, ms))).toEqual([
    [],
    [],
    ['the warm-up was shorter than 42 s'],
  ]);
});
