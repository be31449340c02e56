import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { HOUR_MS, MINUTE_MS } from '../../base/units.ts';
import { folderForFile } from '../../testdata/folders.ts';
import { openTraffic, recordingsIn } from '../open.ts';
import type { TrafficPlan } from '../plan.ts';
import { previewStream } from '../preview-stream.ts';
import { trafficSchema } from '../schema.ts';
import { planCourse } from './plan-course.ts';

const folder = folderForFile();

const BASE = {
  rate: 100,
  sizes: { kind: 'fixed', bytes: 1_000 },
  keys: { count: 500, popularity: { kind: 'uniform' } },
};

function courseOf(traffic: object, durationMs = 24 * HOUR_MS, warmsCaches = false) {
  return planCourse(trafficSchema.parse(traffic), recordingsIn(undefined), { durationMs, warmsCaches });
}

function requestsOf(plan: TrafficPlan) {
  return plan.loads(previewStream).flatMap(({ source }) => {
    const all = [];
    for (let next = source.next(); next !== undefined; next = source.next()) all.push({ ...next });
    return all;
  });
}

describe('generated traffic', () => {
  it.each([
    [{ phases: [{ kind: 'step', at: '2h', duration: '1h', rateFactor: 3 }] }, [100, 300, 100, 100]],
    [{ phases: [{ kind: 'step', at: '2h', duration: '22h', rate: 40 }] }, [100, 40, 40, 40]],
    [{ phases: [{ kind: 'step', at: '30h', rateFactor: 3 }] }, [100, 100, 100, 100]],
    [{ phases: [{ kind: 'ramp', at: 0, duration: '48h', rateFactor: 49 }] }, [100, 300, 1_300, 2_500]],
    [{ phases: [{ kind: 'diurnal', period: '24h', swing: 0.8 }] }, [20, 30.7, 180, 180]],
    [{ at: '1h', duration: '2h' }, [0, 100, 0, 0]],
    [{ at: '3h' }, [0, 0, 100, 100]],
  ])('%j has these rates after 0, 2, 12 and 36 h: %j', async (fields, expected) => {
    const course = await courseOf({ ...BASE, ...fields });
    for (const [i, hours] of [0, 2, 12, 36].entries()) {
      expect(course.intensityAt(hours * HOUR_MS).perS).toBeCloseTo(expected[i] ?? -1, 0);
      expect(course.part(hours * HOUR_MS, 1_000).expectedRequests).toBeCloseTo(expected[i] ?? -1, 0);
    }
  });

  it.each(['7m', '5h'])(
    'has the requests of an ordinary run under several phases and a period of %s',
    async (period) => {
      const phases = [
        { kind: 'diurnal', period },
        { kind: 'flash-crowd', at: '1h', duration: '2h', rise: '30m', fall: '1h', rateFactor: 6 },
        { kind: 'thundering-herd', at: '5h', duration: '10m' },
      ];
      const ordinary = await openTraffic(trafficSchema.parse({ ...BASE, phases }), { durationMs: 10 * HOUR_MS });
      const course = await courseOf({ ...BASE, phases }, 10 * HOUR_MS);
      expect(course.part(0, 1_000).meanOpenPerS / ordinary.meanOpenPerS).toBeCloseTo(1, 2);
    },
  );

  it('is followed hour by hour through a day, and not at all through a period of minutes', async () => {
    const stepUnder = async (period: string) =>
      (await courseOf({ ...BASE, phases: [{ kind: 'diurnal', period }] })).stepEndMs(0);
    expect([await stepUnder('24h'), await stepUnder('2m')]).toEqual([HOUR_MS, Infinity]);
  });

  it('has the hot key of its hour', async () => {
    const phases = [{ kind: 'hot-key', at: '2h', duration: '2h', share: 1, moveEvery: '1h' }];
    const course = await courseOf({ ...BASE, phases });
    const keysAt = (hours: number) => [
      ...new Set(requestsOf(course.part(hours * HOUR_MS, 1_000)).map(({ key }) => key)),
    ];
    expect([1, 2, 3, 4].map((hours) => keysAt(hours).length === 1)).toEqual([false, true, true, false]);
    expect(keysAt(2)).not.toEqual(keysAt(3));
    expect(course.stepEndMs(2 * HOUR_MS)).toBe(3 * HOUR_MS);
  });

  it.each([
    [{ get: 1, insert: 1 }, 500, 500],
    [{ put: 1 }, 0, 0],
    [{ insert: 1, delete: 1 }, 0, 0],
    [{ get: 3, delete: 1 }, -250, -250],
    [{ put: 3, delete: 1 }, -250, 0],
    [{ insert: 2, put: 1, delete: 1 }, 250, 500],
  ])('with the mix %j, a request adds %d to %d bytes', async (mix, least, most) => {
    expect((await courseOf({ ...BASE, mix })).growthBy([1])).toMatchObject({ least, most });
  });
});

describe('a log of ten minutes with a burst in its seventh', () => {
  const trace = join(folder, 'log.csv');
  const lines = Array.from({ length: 600 }, (_, second) => {
    const isBurst = second >= 360 && second < 420;
    const line = second === 10 ? 'PUT,burst' : `GET,${isBurst ? 'burst' : `key-${second}`}`;
    return `${1_700_000_000 + second},${line},1000\n`.repeat(isBurst ? 20 : 2);
  });
  writeFileSync(trace, `time,op,key,size\n${lines.join('')}`);

  it('repeats, and a part stores only the objects that it reads', async () => {
    const course = await courseOf({ trace });
    expect([1, 6, 16, 19].map((minutes) => course.intensityAt(minutes * MINUTE_MS).perS)).toEqual([2, 20, 20, 2]);
    const burst = course.part(26 * MINUTE_MS, 10_000);
    expect(requestsOf(burst).map(({ key }) => key)).toEqual(new Array(200).fill('burst'));
    expect([...burst.keySpace]).toEqual([{ key: 'burst', sizeBytes: 1_000 }]);
    expect(requestsOf(course.part(595_000, 10_000))).toHaveLength(20);
  });

  it('plays once at its time beside another load, and again when the scenario is over', async () => {
    const course = await courseOf({ loads: { web: BASE, backup: { trace, at: '2h' } } });
    const rates = [6, 126, 136, 24 * 60 + 6].map((minutes) => course.intensityAt(minutes * MINUTE_MS).byLoad[1]);
    expect(rates).toEqual([0, 20, 0, 20]);
  });

  it('warms caches with what precedes a part', async () => {
    const part = (await courseOf({ trace }, HOUR_MS, true)).part(6 * MINUTE_MS, 10_000);
    expect([part.splitLogs[0]?.firstPartRequests, part.expectedRequests]).toEqual([720, 200]);
  });

  it('may or may not add the object that it puts', async () => {
    const { least, most } = (await courseOf({ trace })).growthBy([2_280]);
    expect(least).toBeCloseTo(0);
    expect(most).toBeCloseTo(1_000);
  });
});

describe('the different keys that a period writes', () => {
  const FROM_MS = 2 * MINUTE_MS;

  async function countedOverPlayed(traffic: object, fromMs = FROM_MS, lengthMs = 5 * MINUTE_MS) {
    const course = await courseOf(traffic);
    const requests = requestsOf(course.part(fromMs, lengthMs));
    const played = new Set(requests.flatMap(({ op, key }) => (op === 'put' ? key : []))).size;
    return course.writtenKeys(0, fromMs, lengthMs, requests.length) / played;
  }

  const ZIPF = { kind: 'zipf', exponent: 0.99 };
  const FEW_HOT = { kind: 'hot-set', keys: 0.001, share: 1 };
  const HOT_KEY = { kind: 'hot-key', at: '3m', duration: '3m', share: 0.9 };

  it.each([
    [200_000_000, ZIPF, {}],
    [5_000, ZIPF, {}],
    [1_000_000, { kind: 'zipf', exponent: 1.3 }, {}],
    [10_000, { kind: 'uniform' }, {}],
    [20_000, { kind: 'hot-set' }, {}],
    [20_000, { kind: 'scan' }, {}],
    [50_000, { kind: 'scan' }, { mix: { put: 1 } }],
    [50_000, { kind: 'scrambled-zipf' }, {}],
    [1_000_000, { kind: 'latest' }, { mix: { put: 4, insert: 1 } }],
    [5_000, ZIPF, { mix: { get: 5, readModifyWrite: 4, insert: 1 } }],
    [1_000_000, ZIPF, { phases: [HOT_KEY] }],
    [1_000_000, ZIPF, { phases: [{ ...HOT_KEY, at: 0, duration: '1m' }] }],
    [1_000_000, ZIPF, { phases: [1, 3].map((rank) => ({ ...HOT_KEY, at: 0, duration: '1h', share: 0.5, rank })) }],
    [1_000_000, ZIPF, { at: '4m', rate: 500, phases: [{ ...HOT_KEY, at: '4m' }] }],
    [
      1_000_000,
      ZIPF,
      { phases: [{ kind: 'flash-crowd', at: '3m', duration: '1m', rateFactor: 10, hotKey: { share: 0.9 } }] },
    ],
  ])('are those that generated traffic writes: %i keys, %j, %j', async (count, popularity, fields) => {
    const traffic = { ...BASE, mix: { get: 1, put: 1 }, keys: { count, popularity }, ...fields };
    expect(await countedOverPlayed(traffic)).toBeCloseTo(1, 1);
  });

  it('include the keys to which popularity moves', async () => {
    const traffic = { ...BASE, mix: { put: 1 }, keys: { count: 10_000, popularity: FEW_HOT } };
    expect(await countedOverPlayed({ ...traffic, keys: { ...traffic.keys, drift: '1s' } })).toBeCloseTo(1, 1);
    expect(await countedOverPlayed({ ...traffic, phases: [{ ...HOT_KEY, moveEvery: '1s' }] })).toBeCloseTo(1, 0.6);
  });

  describe('in a log', () => {
    const trace = join(folder, 'writes.csv');
    const lines = Array.from({ length: 6_000 }, (_, i) => {
      const key = i < 3_000 ? `upload-${i}` : `index-${i % 7}`;
      return `${1_700_000_000 + i / 10},${i % 3 === 0 ? 'GET' : 'PUT'},${key},1000\n`;
    });
    writeFileSync(trace, `time,op,key,size\n${lines.join('')}`);

    it.each([0, 2, 5, 8, 12])('are those of that very period, from minute %i', async (minutes) => {
      expect(await countedOverPlayed({ trace }, minutes * MINUTE_MS, 4 * MINUTE_MS)).toBeCloseTo(1, 2);
    });

    it('follow its speed and its sampling', async () => {
      // The played sample keeps 600 of 1,200 uploads, with a standard deviation of 3 %.
      const ratio = await countedOverPlayed({ trace, timeScale: 2, sample: 0.5 }, MINUTE_MS, 2 * MINUTE_MS);
      expect(Math.abs(ratio - 1)).toBeLessThan(0.1);
    });

    it('go on beyond its end as it wrote them: new uploads, and the same indexes', async () => {
      expect((await courseOf({ trace })).writtenKeys(0, 0, 30 * MINUTE_MS, 18_000)).toBe(3 * 2_000 + 7);
    });
  });

  it('are those that a profile writes in one pass', async () => {
    const traffic = { profile: 'cloudphysics-vm' };
    const { endMs } = await courseOf(traffic);
    expect(await countedOverPlayed(traffic, 0, endMs)).toBeCloseTo(1, 1);
  });
});

it('a profile has its recorded rate in every part, also in a later pass', async () => {
  const course = await courseOf({ profile: 'nasa-web-day', rate: 200 });
  const slices = [...course.allSlices()];
  expect(new Set(slices.map(({ intensity }) => intensity.perS)).size).toBeGreaterThan(5);
  for (const { atMs, intensity } of slices.filter((_, i) => i % 10 === 0))
    expect(course.part(course.endMs + atMs, 1_000).expectedRequests / intensity.perS).toBeCloseTo(1, 2);
});

it('cuts no slice of a burst from a period that reaches into it only by rounding', async () => {
  const course = await courseOf({ ...BASE, phases: [{ kind: 'step', at: '30s', rateFactor: 3 }] }, MINUTE_MS);
  const ratesUntil = (endMs: number) => [...course.slicesOfPart(0, endMs)].map(({ intensity }) => intensity.perS);
  expect([ratesUntil(30_000 + 1e-6), ratesUntil(30_001)]).toEqual([[100], [100, 300]]);
});
