import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { scenarioSchema } from '../../experiment/schema/scenario-schema.ts';
import type { Disk, DiskHandler } from '../../host.ts';
import { Kernel } from '../../simulator/kernel/kernel.ts';
import { openTraffic } from '../../traffic/open.ts';
import type { Load } from '../../traffic/plan.ts';
import { trafficSchema } from '../../traffic/schema.ts';
import { shareOf } from './load-generator.ts';
import { atCapacity, readsAndWrites, readsOf, rehearsalCluster } from './rehearsal.ts';
import { SimulatedDraws } from './simulated-draws.ts';
import { TimedDisk } from './timed-disk.ts';
import { WallSchedule } from './wall-schedule.ts';

describe("a client's share of the traffic", () => {
  const planOf = (traffic: object) =>
    openTraffic(trafficSchema.parse({ keys: { count: 50 }, ...traffic }), { root: '.', seed: 7, durationMs: 1_000 });
  const requestsOf = ([load]: readonly Load[]) => {
    const all = [];
    for (let next = load?.source.next(); next !== undefined; next = load?.source.next()) all.push({ ...next });
    return all;
  };

  it('is what the simulator gives that client', async () => {
    const plan = await planOf({ rate: 100 });
    const kernel = new Kernel('7');
    const simulated = requestsOf(plan.loads((purpose) => kernel.stream(purpose))).filter(
      ({ client }) => client % 3 === 1,
    );
    expect(simulated.length).toBeGreaterThan(10);
    expect(requestsOf(shareOf(plan, 7, { position: 1, of: 3 }))).toEqual(simulated);
  });

  it('has its part of the users of a closed loop', async () => {
    const plan = await planOf({ arrivals: { kind: 'closed-loop', users: 7, thinkTime: 10 } });
    expect([0, 1, 2].map((position) => shareOf(plan, 7, { position, of: 3 })[0]?.closedLoop?.users)).toEqual([3, 2, 2]);
  });
});

it('a balancer draws what the simulated one does, whatever the warm-up drew', () => {
  const draws = new SimulatedDraws(7, 'gateway-1/balancer');
  draws.below(3);
  draws.rewind();
  expect(draws.next()).toBe(new Kernel('7').stream('gateway-1/balancer').next());
});

it('a rehearsal keeps putting to its end, in bodies that do not fill the disk, and reads what it has put', () => {
  const source = readsAndWrites('client-1');
  const requests = Array.from({ length: 30_000 }, () => source.next().value);
  const puts = requests.filter(({ op }) => op === 'put');
  const sizes = puts.map(({ sizeBytes }) => sizeBytes);
  expect(puts.length / requests.length).toBeCloseTo(1 / 3, 1);
  expect(Math.max(...sizes)).toBeGreaterThan(64 * 1_024);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(30e6);
  const keysOf = (wanted: string) => new Set(requests.filter(({ op }) => op === wanted).map(({ key }) => key));
  expect([keysOf('get'), keysOf('head')]).toEqual([keysOf('put'), keysOf('put')]);
});

it.each([0.5, 5, 50])('a load at capacity keeps a server busy that takes %d ms, with a short queue', (serviceMs) => {
  const durationMs = 10_000;
  const endsMs: number[] = [];
  let nowMs = 0;
  let mostOpen = 0;
  const open = () => endsMs.slice(-50).filter((endMs) => endMs > nowMs).length;
  const { source } = atCapacity(readsOf(['key']), durationMs, () => nowMs, open);
  for (let request = source.next(); request !== undefined; request = source.next()) {
    nowMs = request.atMs;
    endsMs.push(Math.max(nowMs, endsMs.at(-1) ?? 0) + serviceMs);
    mostOpen = Math.max(mostOpen, open());
  }
  expect((endsMs.length * serviceMs) / durationMs).toBeGreaterThan(0.95);
  expect(mostOpen).toBeLessThanOrEqual(10);
});

it('a rehearsal runs the spares, on a placement that has room for them', () => {
  const { cluster } = scenarioSchema.shape;
  const tight = cluster.parse({
    data: { count: 3, standby: 1 },
    placement: { name: 'anchor', options: { capacity: 4 } },
  });
  expect(rehearsalCluster(tight, 2)).toEqual(cluster.parse({ data: { count: 5 } }));
});

describe('on the wall clock', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  it('a request is late from its planned time, and a backlog keeps the plan', () => {
    const schedule = new WallSchedule(1);
    const seen: number[] = [];
    const handler = { onEvent: () => void seen.push(schedule.nowMs, performance.now()) };
    vi.advanceTimersByTime(50);
    for (const plannedMs of [20, 80]) schedule.scheduleAt(plannedMs, handler, 0, undefined);
    vi.runAllTimers();
    expect(seen).toEqual([20, 50, 80, 79]);
    expect([50, 79].map((startedMs) => schedule.latenessOf(startedMs))).toEqual([30, 0]);
  });

  /** Each real operation takes 2 ms, and 3 ms in the model; two slots; seven times slower. */
  function slowDisk() {
    const end = (handler: DiskHandler, tag: number) => void setTimeout(() => handler.onDisk(tag, { ok: true }), 2);
    const real: Pick<Disk, 'read' | 'append' | 'sync'> = {
      append: (_file, _bytes, _charged, handler, tag) => end(handler, tag) ?? 0,
      read: (_file, _offset, _length, _charged, handler, tag) => end(handler, tag),
      sync: (_file, handler, tag) => end(handler, tag),
    };
    const spec = { capacityBytes: 1, seekMs: 2, appendMs: 2, bandwidthBytesPerS: 1_000, syncMs: 3, queueDepth: 2 };
    const disk = new TimedDisk(real as Disk, spec, new Kernel('1').stream('disk'));
    disk.slowDown(7);
    const ends: string[] = [];
    return { disk, ends, handler: { onDisk: (tag: number) => void ends.push(`${tag} at ${performance.now()}`) } };
  }

  it('a slow disk adds the delay of the model, and queues what finds no slot', () => {
    const { disk, ends, handler } = slowDisk();
    for (const tag of [1, 2, 3]) disk.read('log', 0, 1, 1, handler, tag);
    vi.runAllTimers();
    expect(ends).toEqual(['1 at 20', '2 at 20', '3 at 40']);
  });

  it('changes of a file take turns, and leave the other slot to reads', () => {
    const { disk, ends, handler } = slowDisk();
    for (const tag of [1, 2]) disk.append('log', new Uint8Array(1), 1, handler, tag);
    disk.sync('log', handler, 3);
    vi.advanceTimersByTime(5);
    disk.read('log', 0, 1, 1, handler, 4);
    vi.runAllTimers();
    expect(ends).toEqual(['1 at 20', '4 at 25', '2 at 38', '3 at 56']);
  });

  it('changes of a file end in order when the disk heals', () => {
    const { disk, ends, handler } = slowDisk();
    disk.sync('log', handler, 1);
    vi.advanceTimersByTime(5);
    disk.slowDown(1);
    disk.sync('log', handler, 2);
    disk.read('log', 0, 1, 1, handler, 3);
    vi.runAllTimers();
    expect(ends).toEqual(['3 at 7', '1 at 20', '2 at 22']);
  });
});
