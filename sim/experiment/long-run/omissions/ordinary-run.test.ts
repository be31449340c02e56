import { describe, expect, it } from 'vitest';
import { GB, type ScenarioChanges } from '../testdata/made-up.ts';
import { type MadeUpFault, type Outcome, playedRun } from '../testdata/made-up-played.ts';
import { asOrdinaryRun } from './ordinary-run.ts';

const NOW_MS = 600_000;

/** The settings that play the tenth minute, by their paths. */
async function settings(changes: ScenarioChanges, outcome?: Outcome): Promise<Record<string, unknown>> {
  const pairs = asOrdinaryRun(await playedRun(changes, outcome), NOW_MS).map((text) => text.split(/=(.*)/));
  return Object.fromEntries(pairs.map(([path, value = '']) => [path, /^[[{]/.test(value) ? JSON.parse(value) : value]));
}

it('changes only the data and the duration of a calm run', async () => {
  expect(await settings({ slo: { getP99Ms: { max: 9 } } })).toEqual({ 'cluster.stored': 'none', duration: '30s' });
});

it('shortens a long warm-up, and keeps disks of assumed size and a bounded number of keys', async () => {
  const changes = {
    warmup: '6s',
    cluster: { data: { count: 4 }, stored: 40_000 * GB },
    traffic: { keys: { count: 100_001 } },
  };
  expect(await settings(changes)).toMatchObject({
    warmup: '5s',
    'traffic.keys.count': '100000',
    'cluster.data.disk.capacity': expect.stringMatching(/^\d+$/),
  });
});

it('keeps only the objectives that a moment can judge', async () => {
  const max = { max: 9 };
  const slo = { getP99Ms: max, availability: { min: 0.9 }, getP99AfterMs: max, bytesMoved: max, lostPartitions: max };
  expect((await settings({ slo }))['slo']).toEqual({ getP99Ms: max });
});

describe('the traffic', () => {
  it('has the rate and the hot key of the moment', async () => {
    const phases = [
      { kind: 'step', at: '5m', duration: '10m', rate: 40 },
      { kind: 'hot-key', at: '5m', duration: '10m', share: 0.25 },
    ];
    expect(await settings({ traffic: { phases } })).toMatchObject({
      'traffic.rate': '40',
      'traffic.phases': [{ kind: 'hot-key', at: 0, share: 0.25 }],
    });
  });

  it('loses the phases of other times', async () => {
    const phases = [{ kind: 'step', at: '20m', duration: '10m', rate: 40 }];
    expect(await settings({ traffic: { phases } })).toMatchObject({ 'traffic.rate': '10', 'traffic.phases': [] });
  });

  it.each([
    ['5m', '30s'],
    ['20m', '1ms'],
  ])('of a load that runs for 10 min from %s begins at once, and lasts %s', async (at, duration) => {
    expect(await settings({ traffic: { at, duration: '10m' } })).toMatchObject({
      'traffic.at': '0',
      'traffic.duration': duration,
    });
  });
});

describe('the faults', () => {
  const crash = (at: number, more: Partial<MadeUpFault> = {}) => ({ kind: 'crash', target: 'data-1', at, ...more });
  const played = async (faults: MadeUpFault[], incidents: Outcome['incidents'] = []) =>
    (await settings({}, { faults, incidents }))['faults'];

  it('are those in effect', async () => {
    expect(await played([crash(NOW_MS + 1), crash(NOW_MS - 9, { duration: 9 })])).toEqual([]);
  });

  it('begin after 5 s and last at most 15 s, unless they began before the latest', async () => {
    const faults = [
      crash(9, { duration: 2 * NOW_MS }),
      crash(NOW_MS, { duration: 2_000 }),
      crash(NOW_MS, { duration: 60_000 }),
    ];
    expect(await settings({}, { faults })).toMatchObject({
      warmup: '5s',
      faults: [
        { at: 0, duration: '30s' },
        { at: '5s', duration: '2s' },
        { at: '5s', duration: '15s' },
      ],
    });
  });

  it.each([
    [
      { atMs: 9, endMs: NOW_MS },
      { kind: 'crash', at: '5s' },
    ],
    [
      { atMs: 9, endMs: 99, isUnfinished: true as const },
      { kind: 'crash', at: '5s' },
    ],
    [
      { atMs: 9, endMs: NOW_MS - 1 },
      { kind: 'drain', at: 0 },
    ],
    [
      { atMs: NOW_MS + 2, endMs: 2 * NOW_MS },
      { kind: 'drain', at: 0 },
    ],
  ])('have a drain in place of a loss that is repaired: %j', async (incident, expected) => {
    const faults = await played([crash(9)], [incident]);
    expect(faults).toMatchObject([expected]);
    expect(faults).not.toHaveProperty('0.duration');
  });

  it('leave out a wipe that is repaired, but not one that is new', async () => {
    const wipes = [9, NOW_MS].map((at) => crash(at, { kind: 'wipe-disk' }));
    expect(await played(wipes)).toMatchObject([{ kind: 'wipe-disk', at: '5s' }]);
  });

  it('name the node that was the hottest', async () => {
    const faults = [crash(NOW_MS, { target: 'hottest', hits: ['data-3'] }), crash(NOW_MS)];
    expect(await played(faults)).toMatchObject([{ target: ['data-3'] }, { target: 'data-1' }]);
  });

  it('have only the current turn of a rolling restart', async () => {
    const target = ['data-1', 'data-2', 'data-3', 'data-4'];
    const restart = { kind: 'rolling-restart', target, at: NOW_MS - 200_000, duration: 400_000, downMs: 200 };
    expect(await played([restart])).toMatchObject([{ kind: 'crash', target: ['data-3'], at: '5s' }]);
  });
});
