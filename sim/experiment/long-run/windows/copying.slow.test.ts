import { sum } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { meanUtilisationOver } from '../../../record/schema.ts';
import { trafficOfWindow } from '../../demand/window-length.ts';
import { trafficOf } from '../../trial.ts';
import { LongRun } from '../long-run.ts';
import { longRunInput } from '../long-trial.ts';
import type { Moment } from '../moment.ts';
import { playScenario, TB, trialOf, withScenarioFile } from '../testdata/runs.ts';
import { playTrafficWindow } from './window.ts';

function scenario(kind: string, traffic: object, cluster: object = {}) {
  return {
    duration: '20s',
    cluster: {
      data: { count: 6, standby: 1, disk: { kind, capacity: TB } },
      partitions: 64,
      stored: '20%',
      settings: { metadata: { transfers: { bytesPerSecond: 4e8, clientP99LimitMs: 1e6 } } },
      ...cluster,
    },
    traffic: { sizes: '64KiB', keys: { count: 500, popularity: { kind: 'uniform' } }, ...traffic },
    faults: [{ kind: 'crash', target: 'data-2', at: '1s' }],
  };
}

async function playBusiest(written: object) {
  const trial = await withScenarioFile(written, (file) => trialOf(file));
  const input = longRunInput(trial, await trafficOf(trial.root, trial.variant, trial.seed));
  const busiest = new LongRun(input).play().observed.moments.busiest as Moment;
  const snapshot = busiest.snapshot();
  const plan = trafficOfWindow(input.scenario, input.traffic.course, busiest.trafficAtMs);
  const flowBytesPerS = sum(snapshot.transfers.map(({ bytesPerS }) => bytesPerS));
  return { ...playTrafficWindow(trial, plan, snapshot), flowBytesPerS };
}

describe('a window copies for its whole length, at about the rate of the flows,', () => {
  it.each([
    ['on hard disks under reads', 'hdd', { rate: 170, mix: { get: 1 } }],
    ['on hard disks under writes', 'hdd', { rate: 170, mix: { put: 1 } }],
    ['on flash', 'ssd', { rate: 100, sizes: '4MiB', mix: { get: 3, put: 1 } }],
  ])('%s', async (_name, kind, traffic) => {
    const { copiedBytesPerS, isThrottled, flowBytesPerS } = await playBusiest(scenario(kind, traffic));
    const ratio = copiedBytesPerS / flowBytesPerS;
    expect(isThrottled).toBe(false);
    expect(Math.max(ratio, 1 / ratio)).toBeLessThan(1.25);
  });
});

it('a node catches up in a window’s warm-up, so that its missed writes are left to be measured', async () => {
  const faults = [{ kind: 'crash', target: 'data-2', at: '1s', duration: '8s' }];
  const restart = { ...scenario('hdd', { rate: 10, sizes: '4MiB', mix: { put: 1 } }), faults };
  const withWarmup = await playBusiest({ ...restart, warmup: '10s' });
  expect(withWarmup.copiedBytesPerS).toBeGreaterThan(2 * (await playBusiest(restart)).copiedBytesPerS);
});

it('the modelled load of an uplink includes the way from gateways to clients', async () => {
  const calm = { ...scenario('ssd', { rate: 100, sizes: '1MiB' }, { network: { rackUplinkPerS: 8e7 } }), faults: [] };
  const { longRun, resources = [], buckets } = await playScenario(calm);
  const whole = { from: 0, to: Math.floor(20_000 / buckets.widthMs) };
  const measured = resources
    .filter(({ resource }) => resource === 'uplink')
    .map((each) => meanUtilisationOver(each, whole));
  const modelled =
    longRun?.load?.links.flatMap(({ resource, clients }) => (resource === 'uplink' ? clients : [])) ?? [];
  expect(Math.max(...measured)).toBeGreaterThan(0.4);
  expect(Math.max(...modelled) / 100 / Math.max(...measured)).toBeCloseTo(1, 0.7);
});

it.each([
  [['gray-nodes'], {}],
  [[], { gray: { windows: 1e9 } }],
])('a receiver that copying makes gray has the notes %j under %j', async (notes, metadata) => {
  const busy = scenario('hdd', { rate: 250, mix: { get: 1 } }, { balancer: 'round-robin', settings: { metadata } });
  const { notices = [] } = await playScenario({ ...busy, faults: [{ kind: 'drain', target: 'data-2', at: '1s' }] });
  const found = notices.flatMap(({ kind, facts }) => (kind === 'not-played' && 'receivers' in facts ? facts.what : []));
  expect(found).toEqual(notes);
});
