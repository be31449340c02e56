import { expect, it } from 'vitest';
import { trafficOf } from '../trial.ts';
import { LongRun } from './long-run.ts';
import { longRunInput } from './long-trial.ts';
import { HOUR_MS, longRun, playScenario, TB, trialOf, withScenarioFile } from './testdata/runs.ts';
import { playTrafficWindow } from './windows/window.ts';

/** Long runs that change the number of copies. */

function scenarioWith(faults: object[], more: object = {}) {
  return {
    duration: '3h',
    cluster: {
      zones: 1,
      data: { count: 6, disk: { kind: 'hdd', capacity: '4TB' } },
      replication: 2,
      stored: '6TB',
      partitions: 64,
      backfillRate: '50MB/s',
    },
    traffic: { rate: 5, sizes: '1MiB', mix: { put: 1 } },
    faults,
    ...more,
  };
}

const order = (copies: number, at = '1h') => ({ kind: 'set-replication', copies, at });
const play = (scenario: object) => withScenarioFile(scenario, (file) => longRun(file));

it('counts inserted data with the copies that it ends with', async () => {
  const traffic = { rate: 5, sizes: '1MB', mix: { insert: 1 } };
  const { addedBytes = 0, disks } = await play(scenarioWith([order(3)], { duration: '1d', traffic }));
  expect(addedBytes / (3 * 5e6 * 86_400)).toBeCloseTo(1, 1);
  expect(disks.reduce((bytes, { after }) => bytes + 4 * TB * (after ?? 0), 0) / (9 * TB + addedBytes)).toBeCloseTo(1);
});

it('takes one lost copy of two for no close call, although three are ordered later', async () => {
  const away = (target: string[], at: string) => ({ kind: 'crash', target, at, duration: '1min' });
  expect((await play(scenarioWith([away(['data-1'], '1min'), order(3)]))).closestCall).toBeUndefined();
  const { closestCall } = await play(scenarioWith([order(3), away(['data-1', 'data-2'], '2d')]));
  expect(closestCall).toMatchObject({ shardsLeft: 1, copies: 3 });
});

it('counts the wait for room as part of a change that a later join lets finish', async () => {
  const scenario = scenarioWith([order(3), { kind: 'add-nodes', count: 3, at: '3d' }]);
  const file = { ...scenario, cluster: { ...scenario.cluster, stored: '17TB' } };
  const { incidents = [] } = (await playScenario(file)).longRun ?? {};
  expect(incidents.map(({ events }) => events)).toEqual([[0, 1]]);
  expect(incidents[0]?.tookMs).toBeGreaterThan(71 * HOUR_MS);
});

it('names a pause that keeps partitions from giving up a copy', async () => {
  const { obstacle } = await play(scenarioWith([{ kind: 'pause-moves', at: '1min' }, order(1)]));
  expect(obstacle).toEqual({ kind: 'paused' });
});

it('sends the writes of a window to all copies that exist in the midst of a change', () =>
  withScenarioFile(scenarioWith([order(3)]), async (file) => {
    const trial = await trialOf(file);
    const plan = await trafficOf(trial.root, trial.variant, trial.seed);
    const run = new LongRun(longRunInput(trial, plan)).playUntil(5 * HOUR_MS);
    const copies = run.cluster.replicaCount / 64;
    expect(copies).toBeGreaterThan(2.3);
    expect(copies).toBeLessThan(2.9);
    const { record } = playTrafficWindow(trial, plan, run.snapshot()());
    const writes = record.nodes.filter(({ role }) => role === 'data').flatMap(({ series }) => series.requests);
    const puts = record.operations.find(({ op }) => op === 'put')?.requests ?? 0;
    expect(writes.reduce((a, b) => a + b) / puts).toBeCloseTo(copies, 0.6);
  }));
