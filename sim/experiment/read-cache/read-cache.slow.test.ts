import { describe, expect, it } from 'vitest';
import { findAlgorithm } from '../../algorithms/algorithm.ts';
import type { Backend, Balancer } from '../../algorithms/balancers/balancer.ts';
import { balancers } from '../../algorithms/balancers/registry.ts';
import { type RunRecord, recordSchema } from '../../record/schema.ts';
import { type CachedRun, hitRatioIn, playCached } from '../../testdata/read-caches.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

const figure = ({ figures }: RunRecord, name: string) => Number(figures[name]?.value);
const violated = ({ checks }: RunRecord) => checks.filter(({ verdict }) => verdict === 'violated');
const light = { rate: 400 };

describe('caches at time 0', () => {
  it.each<[string, CachedRun]>([
    [
      'bounded loads on busy disks',
      { room: 200, cluster: { balancer: 'bounded-load-ring' }, data: { disk: { seek: 4 } } },
    ],
    ['puts', { room: 300, exponent: 0.8, traffic: { mix: { get: 0.8, put: 0.2 } }, data: { disk: { queueDepth: 8 } } }],
    [
      'scrubs that begin one by one',
      {
        room: 200,
        cluster: { balancer: 'rendezvous', settings: { dataNode: { scrubBytesPerSecond: 4e6, scrubPassMs: 6_000 } } },
      },
    ],
    [
      'drifting keys',
      { room: 60, traffic: { keys: { count: 600, drift: 100, popularity: { kind: 'zipf', exponent: 1.2 } } } },
    ],
  ])('hit as often as later on, with %s', async (_name, run) => {
    const record = await playCached({ duration: '5s', ...run });
    expect(Math.abs(hitRatioIn(record, 0, 1_000) - hitRatioIn(record, 3_000, 5_000))).toBeLessThan(0.05);
  });

  it('are warmed through a custom balancer that keeps a handle for each pick', async () => {
    let ended = 0;
    const create = (): Balancer => {
      const open = new Map<number | undefined, Backend>();
      return {
        update() {},
        pick(eligible, { keyHash }, pickId) {
          const backend = eligible.reduce((one, other) => (other.index === keyHash % 3 ? other : one));
          if (open.has(pickId)) throw new Error(`pick ${pickId} is open already`);
          open.set(pickId, backend);
          return backend;
        },
        onDone(backend, _outcome, _latencyMs, pickId) {
          if (open.get(pickId) !== backend) throw new Error(`pick ${pickId} went elsewhere`);
          open.delete(pickId);
          ended++;
        },
      };
    };
    const balancer = { name: { ...findAlgorithm('balancer', balancers, 'random'), name: 'handles', create } };
    await playCached({ room: 50, duration: '1s', traffic: light, cluster: { balancer } });
    // The run itself has about 400 picks.
    expect(ended).toBeGreaterThan(4_000);
  });
});

describe('a read cache', () => {
  it('adds no figure while it is unset, and counts no hit at size 0', async () => {
    const play = (data: object) =>
      runTrial(
        trialOf(variantOf(smallScenario({ duration: '1s', cluster: { data: { count: 3, ...data } } }), 'only'), 1),
      );
    const unset = await play({});
    const empty = await play({ cacheBytes: 0 });
    expect(unset.figures['cacheHitRatio']).toBeUndefined();
    expect(figure(empty, 'cacheHitRatio')).toBe(0);
  });

  it.each([
    { mode: 'process', cacheSurvivesRestart: false, isWarm: false },
    { mode: 'process', cacheSurvivesRestart: true, isWarm: true },
    { mode: 'machine', cacheSurvivesRestart: true, isWarm: false },
  ])('after a crash: %j', async ({ mode, cacheSurvivesRestart, isWarm }) => {
    const faults = [{ kind: 'crash', mode, target: 'data-2', at: '200ms', duration: '100ms' }];
    const run = { room: 700, duration: '2s', traffic: light, faults, data: { cacheSurvivesRestart } };
    const record = recordSchema.parse(await playCached(run));
    expect(hitRatioIn(record, 400, 2_000, 'data-1')).toBe(1);
    expect(hitRatioIn(record, 400, 2_000, 'data-2')).toSatisfy((ratio) => (isWarm ? ratio === 1 : ratio < 0.3));
    expect(violated(record)).toEqual([]);
  });

  it('may be a percentage of a node’s data, and differ from node to node', async () => {
    const data = { cacheBytes: '25%', overrides: { 'data-2': { cacheBytes: '75 %' }, 'data-3': { cacheBytes: 0 } } };
    const record = await playCached({ room: 0, duration: '2s', data, checks: { determinism: true } });
    expect(violated(record)).toEqual([]);
    for (const [i, expected] of [0.25, 0.75, 0].entries())
      expect(hitRatioIn(record, 0, 2_000, `data-${i + 1}`)).toBeCloseTo(expected, 1);
  });

  it('hides a slow disk, whose fault may then touch nothing', async () => {
    const faults = [{ kind: 'slow-disk', target: 'data-2', factor: 100, at: 0 }];
    const record = await playCached({ room: 700, duration: '1s', traffic: light, faults });
    expect(figure(record, 'getP99Ms')).toBeLessThan(10);
    expect(violated(record)).toEqual([]);
  });

  it('hides no bit rot, which is found and repaired', async () => {
    const faults = [{ kind: 'bit-rot', target: 'data-2', flips: 10, files: 'seg', at: 0 }];
    const record = await playCached({ room: 700, keys: 30, duration: '2s', traffic: light, faults });
    expect(figure(record, 'bytesMoved')).toBeGreaterThan(0);
    expect(violated(record)).toEqual([]);
  });

  it('is emptied by a fast scrub', async () => {
    const settings = { dataNode: { scrubBytesPerSecond: 20e6, scrubPassMs: 100 } };
    const run = { room: 200, duration: '3s', warmup: '1s', traffic: light };
    const record = await playCached({ ...run, cluster: { balancer: 'rendezvous', settings } });
    expect(figure(record, 'cacheHitRatio')).toBeLessThan(0.6);
  });

  it('is blamed for an overload after all nodes have restarted', async () => {
    const faults = [{ kind: 'rolling-restart', target: 'role:data', downMs: 100, at: '500ms', duration: '1s' }];
    const record = await playCached({
      room: 700,
      traffic: light,
      faults,
      data: { disk: { seek: 16 } },
      duration: '5s',
    });
    expect(record.overloads?.[0]).toMatchObject({ hasColdCaches: true });
  });
});

describe('small pages beside other loads', () => {
  const load = (rate: number, count: number, bytes: string) => ({
    rate,
    keys: { count, prefix: `${bytes}/`, popularity: { kind: 'uniform' as const } },
    sizes: { kind: 'fixed' as const, bytes },
  });
  const ratios = async (other: ReturnType<typeof load>, data: object) => {
    const settings = { client: { blockBytes: 65_536 }, dataNode: { scrub: 'off' } };
    const scenario = smallScenario({
      duration: '2s',
      fill: 'bulk',
      cluster: {
        data: { count: 1, cacheBytes: '1MiB', disk: { seek: 0.1 }, ...data },
        replication: 1,
        writeQuorum: 1,
        settings,
      },
      traffic: { loads: { pages: load(100, 50, '10KiB'), other } },
    } as object);
    const record = await runTrial(trialOf(variantOf(scenario, 'only'), 1));
    return [figure(record, 'pages.cacheHitRatio'), figure(record, 'other.cacheHitRatio')] as const;
  };

  it('stay cached beside objects of many blocks that are larger than the cache, or than its limit', async () => {
    expect(await ratios(load(5, 3, '2MiB'), {})).toEqual([1, 0]);
    expect(await ratios(load(10, 8, '500KiB'), { cacheMaxObjectBytes: '100KiB' })).toEqual([1, 0]);
  });

  it('outlast a scan only under segmented LRU', async () => {
    const scan = load(150, 1_000, '60KiB');
    expect((await ratios(scan, {}))[0]).toBeLessThan(0.3);
    expect((await ratios(scan, { cachePolicy: 'segmented-lru' }))[0]).toBeGreaterThan(0.9);
  });
});

describe('a long run that adds fast disks', () => {
  const fast = { disk: { seek: 0.1, bandwidthPerS: 2e9, queueDepth: 32 } };
  const adding = (room: number) =>
    playCached({
      room,
      keys: 200,
      duration: '2s',
      traffic: { rate: 200 },
      cluster: { stored: '10GiB', zones: ['a'], partitions: 32, balancer: 'peak-ewma' },
      data: {
        standby: 6,
        disk: { seek: 8 },
        overrides: Object.fromEntries([4, 5, 6, 7, 8, 9].map((i) => [`data-${i}`, fast])),
      },
      faults: [{ kind: 'add-nodes', target: [4, 5, 6, 7, 8, 9].map((i) => `data-${i}`), at: '1s' }],
      answeredBy: ['getP99AfterMs'],
    });

  it('measures the final layout, and names both kinds of disk', async () => {
    const record = recordSchema.parse(await adding(0));
    expect(figure(record, 'getP99AfterMs')).toBeLessThan(0.7 * figure(record, 'getP99BeforeMs'));
    expect(figure(record, 'peakToMeanAfter')).toBeGreaterThan(1);
    expect(record.longRun?.hasChanged).toBe(true);
    expect(record.longRun?.assumed.diskKinds).toEqual([
      { count: 6, bytesPerS: 2e9, seekMs: 0.1, queueDepth: 32 },
      { count: 3, bytesPerS: 150e6, seekMs: 8, queueDepth: 1 },
    ]);
  });

  it('has warm caches in its windows', async () => {
    const record = await adding(300);
    expect(figure(record, 'getP99BeforeMs')).toBeLessThan(5);
    expect(figure(record, 'getP99AfterMs')).toBeLessThan(5);
    // The blocks that move push the clients' objects out.
    expect(figure(record, 'cacheHitRatio')).toBeLessThan(0.9);
  });
});
