import { writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { RECORD_MESSAGES } from '../../../reports/answer/messages/record.ts';
import { propertiesOf } from '../../base/collections.ts';
import { judgeRun } from '../../record/schema.ts';
import { isLongRun } from '../real-size.ts';
import { HOUR_MS, longRun, playScenario, TB, trialOf, withScenarioFile } from './testdata/runs.ts';

const MB = 1e6;
const REBOOT = { kind: 'crash', target: 'data-2', at: '1h', duration: '20m' };

function scenario({ cluster, traffic, replaceAfterMs = '1h', ...rest }: Record<string, unknown>) {
  return {
    duration: '8h',
    cluster: {
      data: { count: 9, disk: { kind: 'hdd', capacity: 4 * TB } },
      partitions: 64,
      stored: '40%',
      settings: { metadata: { replaceAfterMs } },
      ...propertiesOf(cluster),
    },
    traffic: { rate: 10, sizes: MB, keys: { count: 200, popularity: { kind: 'uniform' } }, ...propertiesOf(traffic) },
    ...rest,
  };
}

const flows = (changes: Record<string, unknown>) => withScenarioFile(scenario(changes), (file) => longRun(file));

describe('a node that returns', () => {
  it.each([
    ['inserts', { insert: 1 }, {}, 20 * 60 * 10 * MB],
    ['inserts under a code', { insert: 1 }, { code: '4+2' }, (20 * 60 * 10 * MB) / 4],
    ['overwrites, each key once', { put: 1 }, {}, 200 * MB],
    ['reads', { get: 1 }, {}, 0],
  ])('copies its partitions’ share of the %s that it has missed', async (_name, mix, cluster, allBytes) => {
    const { bytesMoved, held, run, obstacle } = await flows({ faults: [REBOOT], traffic: { mix }, cluster });
    const missedBytes = (allBytes * held('data-2')) / run.start.sizes.meanBytes / 64;
    expect(Math.abs(Number(bytesMoved.value) - missedBytes)).toBeLessThanOrEqual(0.05 * missedBytes);
    expect(obstacle).toBeUndefined();
  });

  it.each([
    // The sum of 1 − exp(−puts × chance) over all keys.
    ['hdd', 100, 2_000_000, 49_286],
    ['nvme', 5_000, 224_000_000, 2_254_076],
  ])('on %s copies each of the skewed keys that %i puts/s wrote, of %i', async (kind, rate, count, written) => {
    const cluster = { data: { count: 9, disk: { kind, capacity: 40 * TB } } };
    const traffic = { rate, sizes: 64_000, mix: { put: 1 }, keys: { count } };
    const { bytesMoved, held, run } = await flows({ faults: [REBOOT], traffic, cluster });
    const missedBytes = (written * 64_000 * held('data-2')) / run.start.sizes.meanBytes / 64;
    expect(Number(bytesMoved.value) / missedBytes).toBeCloseTo(1, 1.3);
  });

  it.each([
    ['every second request', 2, (i: number) => i % 2 === 1],
    ['every third request', 3, (i: number) => i % 3 === 1],
    ['the second half', 2, (i: number) => i >= 30_000],
  ])('copies the writes of a long log whose puts are %s', async (_name, period, isPut) => {
    const lines = Array.from(
      { length: 30_000 * period },
      (_, i) => `${1_700_000_000 + i / 50},${isPut(i) ? 'PUT' : 'GET'},key-${i},1000`,
    );
    const { bytesMoved, held, run } = await withScenarioFile({}, (file) => {
      writeFileSync(`${file}.csv`, ['time,op,key,size', ...lines].join('\n'));
      const traffic = { trace: `${file}.csv`, timeScale: 1 };
      return withScenarioFile({ ...scenario({ faults: [REBOOT] }), traffic }, (draft) => longRun(draft));
    });
    const missedBytes = (((20 * 60 * 50) / period) * 1_000 * held('data-2')) / run.start.sizes.meanBytes / 64;
    expect(Number(bytesMoved.value) / missedBytes).toBeCloseTo(1, 1);
  });

  it('lacks redundancy until it has caught up', async () => {
    const cluster = { backfillRate: 10 * MB };
    const { bytesMoved, timeToFullRedundancyMs } = await flows({
      faults: [REBOOT],
      traffic: { mix: { insert: 1 } },
      cluster,
    });
    const catchUpS = Number(timeToFullRedundancyMs.value) / 1_000 - 20 * 60;
    expect(catchUpS / (Number(bytesMoved.value) / cluster.backfillRate)).toBeCloseTo(1.1, 0.5);
  });

  it('still lacks the writes of an earlier absence if it could not catch up', async () => {
    const cluster = { settings: { metadata: { replaceAfterMs: '1h', transfers: { repairs: 0 } } } };
    const leftAfter = async (...faults: object[]) =>
      (await flows({ faults, cluster, traffic: { mix: { insert: 1 } } })).leftBytes;
    expect((await leftAfter(REBOOT, { ...REBOOT, at: '2h' })) / (await leftAfter(REBOOT))).toBeCloseTo(2, 1);
  });

  it('with an empty disk is refused at first, and registers at its next try', async () => {
    const { moves } = await flows({ faults: [{ kind: 'wipe-disk', target: 'data-2', at: '1s', duration: '2s' }] });
    expect(Math.floor(Number(moves?.entries[0]?.startMs) / 1_000)).toBe(1 + 2 + 5);
  });

  it.each([{}, { code: '4+2' }])('copies blocks as large as the objects: %j', async (cluster) => {
    const record = await playScenario(scenario({ faults: [REBOOT], cluster, traffic: { mix: { put: 1 } } }));
    expect(record.longRun?.assumed.movedBlockBytes).toEqual({
      least: expect.closeTo(MB, -1),
      most: expect.closeTo(MB, -1),
    });
  });

  it('copies large objects block by block, and of rare writes of ranges only the ranges', async () => {
    const traffic = {
      rate: 1,
      sizes: 20 * MB,
      mix: { putRange: 1 },
      keys: { count: 1e6, popularity: { kind: 'uniform' } },
    };
    const { bytesMoved, held, run } = await flows({ faults: [REBOOT], traffic });
    // A range begins anywhere and ends anywhere after that, so on average it is a quarter of its object.
    const missedBytes = (20 * 60 * 5 * MB * held('data-2')) / run.start.sizes.meanBytes / 64;
    expect(Number(bytesMoved.value) / missedBytes).toBeCloseTo(1, 1);
    expect([...run.cluster.pieceSizes]).toEqual([expect.closeTo((20 * MB) / 3, -1)]);
  });

  it('leaves the objectives judged', async () => {
    const faults = [
      { kind: 'drain', target: 'data-4', at: '1h' },
      { ...REBOOT, at: '5d', duration: '2m' },
    ];
    const slo = { timeToDrainMs: '2d', getP99Ms: '1s' };
    const record = await playScenario(scenario({ faults, slo, traffic: { mix: { get: 7, put: 3 } } }));
    expect(record.scenario.slo.map((each) => judgeRun(record, each))).toEqual(['met', 'met']);
  });
});

describe('the notices about faults', () => {
  const noticesOf = async (draft: object, kind: string) =>
    (await playScenario(draft)).notices?.filter((each) => each.kind === kind).map(({ facts }) => facts) ?? [];

  it.each([
    ['PUT', '20m', [{ logMs: expect.closeTo(600_000, -4) }]],
    ['PUT', '5m', []],
    ['PUT', undefined, []],
    ['GET', '20m', []],
  ])('say whether missed writes are estimated: a log of 10 min with %s, away for %s', async (op, duration, facts) => {
    const lines = Array.from({ length: 600 }, (_, i) => `${1_700_000_000 + i},${op},key-${i % 400},1000`);
    const found = await withScenarioFile({}, (file) => {
      writeFileSync(`${file}.csv`, ['time,op,key,size', ...lines].join('\n'));
      const traffic = { trace: `${file}.csv`, timeScale: 1 };
      return noticesOf({ ...scenario({ faults: [{ ...REBOOT, duration }] }), traffic }, 'missed-writes-estimated');
    });
    expect(found).toEqual(facts);
  });

  it.each([
    [{ profile: 'cloudphysics-vm', rate: 2 }, [{ logMs: 0 }]],
    [{ rate: 10, mix: { put: 1 } }, []],
  ])('say that a profile’s missed writes are estimated: %j', { tags: 'full' }, async (traffic, facts) => {
    expect(await noticesOf({ ...scenario({ faults: [REBOOT] }), traffic }, 'missed-writes-estimated')).toEqual(facts);
  });

  it.each([
    [600_000, 'estimated from a log of 10 min'],
    [0, 'estimated from the averages of a profile'],
  ])('name the source of the estimate: %i ms', (logMs, words) => {
    expect(RECORD_MESSAGES['missed-writes-estimated']({ logMs })).toContain(words);
  });

  it.each([
    [{}, 'data-1', 1],
    [{}, ['data-1', 'data-2'], 0],
    [{ duration: '1m' }, 'data-1', 0],
  ])('say whether a crash %j of data-1 leaves nothing for one of %j', async (first, target, count) => {
    const faults = [
      { kind: 'crash', target, at: '2d' },
      { kind: 'crash', target: 'data-1', at: '1h', ...first },
    ];
    expect(await noticesOf(scenario({ faults }), 'already-lost')).toHaveLength(count);
  });
});

describe('a rolling restart', () => {
  const faults = [{ kind: 'rolling-restart', target: 'data-*', downMs: '20m', at: '1h', duration: '270m' }];

  it('moves data only if repairs begin within the downtime', async () => {
    const patient = await flows({ faults });
    const hasty = await flows({ faults, replaceAfterMs: '10m' });
    expect(patient.bytesMoved.value).toBe(0);
    expect(Number(patient.underReplicatedSeconds.value) / ((9 * HOUR_MS) / 3_000)).toBeCloseTo(1, 1);
    expect(hasty.bytesMoved.value).toBeGreaterThan(0.1 * TB);
  });

  it('dates each node’s wait from its own turn', async () => {
    const { balanceLongestStepMs, events } = await flows({ faults, traffic: { mix: { put: 1 } } });
    expect(Number(balanceLongestStepMs.value) / 60_000).toBeCloseTo(20, 0);
    expect(events[0]?.what).toBe('all 9 disks restarted in turn (each down for 20 min)');
  });

  it('stays an ordinary run unless cluster.stored is written', async () => {
    const faults = [{ kind: 'rolling-restart', target: 'data-*', downMs: 200, at: '1s', duration: '9s' }];
    const isLong = async (settings: object) =>
      isLongRun((await trialOf('heal-a-terabyte.yaml', settings)).variant.scenario);
    expect([await isLong({ faults }), await isLong({ faults, 'cluster.stored': 'imported' })]).toEqual([false, true]);
  });
});

it('restarts the disks of a host together, so that their outages do not overlap those of the next', async () => {
  const data = { hosts: 4, disksPerHost: 3, disk: { kind: 'hdd', capacity: 4 * TB } };
  const faults = [{ kind: 'rolling-restart', target: 'host-*', at: '1h', duration: '1h', downMs: '10m' }];
  const { figures } = await playScenario(scenario({ cluster: { data }, faults }));
  expect(figures['underReplicatedSeconds']?.value).toBeGreaterThan(4 * 590);
  expect(figures['underReplicatedSeconds']?.value).toBeLessThan(4 * 620);
});
