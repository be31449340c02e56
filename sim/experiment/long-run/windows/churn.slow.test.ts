import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { sumOf } from '../../../base/collections.ts';
import { folderForTest } from '../../../testdata/folders.ts';
import { trafficOf } from '../../trial.ts';
import { longRunInput } from '../long-trial.ts';
import { MB } from '../testdata/made-up.ts';
import { TB, trialOf, withScenarioFile } from '../testdata/runs.ts';
import { churnOf } from './churn.ts';

const keys = (prefix: string) => ({ count: 1e6, prefix, popularity: { kind: 'uniform' } });
const load = (mix: object, more?: object) => ({ rate: 1_000, sizes: MB, keys: keys('a/'), mix, ...more });

async function courseOf(traffic: object, cacheBytes?: string) {
  const scenario = {
    duration: '1h',
    cluster: { data: { count: 4, disk: { capacity: TB }, cacheBytes }, stored: '10%' },
    traffic,
  };
  const trial = await withScenarioFile(scenario, (file) => trialOf(file));
  return longRunInput(trial, await trafficOf(trial.root, trial.variant, trial.seed)).traffic.course;
}

/** The garbage and the growth of 20 s, in 100 MB a second. */
function ratesOf(course: Awaited<ReturnType<typeof courseOf>>, fromMs = 0) {
  const churn = churnOf(course.part(fromMs, 20_000), { seed: 1, partitions: 8, blockBytes: 8 * MB });
  const rates = churn && [sumOf(churn.garbagePerMs, (perMs) => perMs), churn.growthPerMs];
  return rates?.map((perMs) => Math.round((1_000 * perMs) / (100 * MB)));
}

it.each([
  ['reads', { get: 1, head: 1 }, undefined],
  ['inserts', { get: 1, insert: 1 }, undefined],
  ['overwrites', { get: 7, put: 3 }, [3, 0]],
  ['deletes', { get: 6, delete: 4 }, [4, 0]],
  ['inserts beside overwrites', { put: 8, insert: 2 }, [8, 2]],
  ['inserts beside deletes', { insert: 7, delete: 3 }, [3, 4]],
  ['puts that refill what deletes remove', { put: 6, delete: 4 }, [6, 0]],
  ['puts of ranges, which replace whole blocks', { get: 1, putRange: 1 }, [5, 0]],
])('the garbage and growth of %s', async (_name, mix, rates) => {
  expect(ratesOf(await courseOf(load(mix)))).toEqual(rates);
});

it('adds up the loads, also one that runs for half the window', async () => {
  const short = load({ put: 1 }, { keys: keys('b/'), duration: '10s' });
  expect(ratesOf(await courseOf({ loads: { a: load({ get: 8, put: 2 }), b: short } }))).toEqual([7, 0]);
});

it('follows the traffic of the hour', async () => {
  const phases = [{ kind: 'step', at: '10min', duration: '10min', rateFactor: 3 }];
  const course = await courseOf(load({ get: 8, put: 2 }, { phases }));
  expect([0, 900_000].map((fromMs) => ratesOf(course, fromMs)?.[0])).toEqual([2, 6]);
});

it('counts a closed loop with the rate that it achieves, once that is known', async () => {
  const arrivals = { kind: 'closed-loop', users: 10, thinkTime: '10ms' };
  const course = await courseOf(load({ put: 1 }, { rate: undefined, arrivals, keys: { ...keys('a/'), count: 100 } }));
  expect(ratesOf(course)).toBeUndefined();
  expect(ratesOf(course.withSentShare(0, 0.3))).toEqual([3, 0]);
});

it.each([
  ['overwrites keys from before the window', 3_000, [5, 0]],
  ['writes each key once', Infinity, undefined],
])('a log that %s', async (_name, keyCount, rates) => {
  const trace = join(folderForTest(), 'log.csv');
  const lines = Array.from({ length: 12_000 }, (_, i) => `${10 * i},put,key-${i % keyCount},${5 * MB}`);
  writeFileSync(trace, ['time_ms,op,key,size', ...lines].join('\n'));
  expect(ratesOf(await courseOf({ trace }), 60_000)).toEqual(rates);
  expect(ratesOf(await courseOf({ trace }, '1GiB'), 60_000)).toEqual(rates);
});
