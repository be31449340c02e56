import { expect, it } from 'vitest';
import { longRun, playScenario, withScenarioFile } from './testdata/runs.ts';

const OPTIMAL = { name: 'optimal', options: { tolerance: 0 } };
const traffic = { rate: 1, keys: { count: 10 } };
const lost = [{ kind: 'crash', mode: 'machine', target: 'data-2', at: '1s' }];
const drained = [{ kind: 'drain', target: 'data-2', at: '1s' }];
const heavy = { 'data-1': { weight: 3 }, 'data-5': { weight: 2 } };
const onOneHost = Object.fromEntries([1, 2, 3, 4, 5].map((n) => [`data-${n}`, { host: 'large' }]));

it.each([
  ['uneven zones', { zones: 3 }, {}, []],
  ['weights', { zones: 3 }, heavy, []],
  ['a large host', { zones: 1 }, onOneHost, []],
  ['an erasure code', { zones: 3, code: '4+2' }, {}, []],
  ['a lost node', { zones: 3 }, heavy, lost],
  ['a drain under an erasure code', { zones: 3, code: '2+1' }, {}, drained],
])('with %s, no rebalancer beats the bound, and the best comes close', async (_name, own, overrides, faults) => {
  const data = { count: 10, disk: { capacity: '100GiB' }, overrides };
  const imbalanceWith = async (rebalancer: unknown) => {
    const cluster = { ...own, rebalancer, data, partitions: 128, stored: '20GiB' };
    const run = await withScenarioFile({ duration: '1h', cluster, traffic, faults }, (file) => longRun(file));
    return run.ownedPeakToMean;
  };
  const { bestPossible = Number.NaN } = await imbalanceWith('placement-target');
  const reached = [
    Number((await imbalanceWith(OPTIMAL)).value),
    Number((await imbalanceWith('greedy-exceptions')).value),
  ];
  expect(Math.min(...reached)).toBeGreaterThanOrEqual(bestPossible);
  expect(Math.min(...reached)).toBeLessThan(1.06 * bestPossible);
});

it('gives the bound in an ordinary run too', async () => {
  const { figures } = await playScenario({ duration: '2s', cluster: { zones: 3, data: { count: 10 } }, traffic });
  expect(figures['ownedPeakToMean']?.bestPossible).toBeCloseTo(10 / 9, 4);
});
