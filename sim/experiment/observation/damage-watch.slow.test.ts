import { describe, expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

const ALL = 'role:data';
const rot = (target: unknown, flips: number, at = 1_000) => ({ kind: 'bit-rot', files: 'seg', target, flips, at });
const unreadable = (target: unknown, more = {}) => ({ kind: 'read-errors', rate: 1, target, at: 1_000, ...more });
const crash = (target: unknown, at: number, more = {}) => ({ kind: 'crash', mode: 'machine', target, at, ...more });
const wipe = (target: unknown, at: number) => ({ kind: 'wipe-disk', target, at, duration: 100 });
const sectors = (target: unknown, more = {}) => ({
  kind: 'bad-sectors',
  files: 'seg',
  sectors: 99,
  target,
  at: 1_000,
  ...more,
});
const scrub = { kind: 'scrub', target: ALL, at: 2_000 };

/** Eight seconds on one partition, which nothing reads or scrubs unless a test says so. */
async function play(faults: object[], { cluster = {}, traffic = {} } = {}) {
  const input = smallScenario({
    duration: 8_000,
    fill: 'bulk',
    cluster: { data: { count: 3 }, partitions: 1, settings: { dataNode: { scrub: 'off' } }, ...cluster },
    traffic: { rate: 10, keys: { count: 40 }, sizes: { kind: 'fixed', bytes: 4_096 }, mix: { head: 1 }, ...traffic },
    faults: faults as never,
    checks: { idleFaults: true },
  });
  const { figures, checks, durability } = await runTrial(trialOf(variantOf(input, 'only'), 1));
  expect(checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
  return {
    fromMs: durability.spans[0]?.startMs,
    reduced: figures['underReplicatedSeconds']?.value,
    unavailable: figures['unavailableSeconds']?.value,
    lost: figures['lostPartitions']?.value,
  };
}

describe.each([
  ['one copy', { replication: 1 }],
  ['2+1', { code: '2+1' }],
])('blocks that nodes start without, under %s', (_, redundancy) => {
  const cluster = { ...redundancy, data: { count: 'code' in redundancy ? 3 : 1 } };
  const hide = (more: object) => [sectors(ALL, { sectors: 4, ...more }), crash(ALL, 1_500, { duration: 100 })];
  const traffic = { keys: { count: 20 } };

  it('are unavailable, and not lost, if their sectors read again', async () => {
    expect(await play(hide({ duration: 3_000 }), { cluster, traffic })).toMatchObject({ unavailable: 7, lost: 0 });
  });

  it('are lost if they never do', async () => {
    expect(await play(hide({}), { cluster, traffic })).toMatchObject({ unavailable: 7, lost: 1 });
  });
});

describe('damage that the store has not noticed', () => {
  it.each([
    ['an unreadable disk', [unreadable('data-1')], [7, 0, 0]],
    ['a disk that reads again', [unreadable('data-1', { duration: 2_000 })], [2, 0, 0]],
    ['all disks, for a while', [unreadable(ALL, { duration: 2_000 })], [2, 2, 0]],
    ['all disks, for good', [unreadable(ALL)], [7, 7, 1]],
    ['disks that fail every other read', [unreadable(ALL, { rate: 0.5, duration: 2_000 })], [2, 0, 0]],
    ['a disk that fails few reads', [unreadable('data-1', { rate: 0.1 })], [0, 0, 0]],
    ['a disk that fails writes', [unreadable('data-1', { kind: 'write-errors', duration: 1 })], [0, 0, 0]],
    ['bad sectors on one disk', [sectors('data-1')], [7, 0, 0]],
    ['bad sectors on one disk, for a while', [sectors('data-1', { duration: 2_000 })], [2, 0, 0]],
    ['bad sectors under all copies', [sectors(ALL)], [7, 7, 1]],
    ['bad sectors under all copies, for a while', [sectors(ALL, { duration: 2_000 })], [2, 2, 0]],
    ['rot in different blocks of all replicas', [rot(ALL, 1)], [7, 0, 0]],
    ['rot in all copies of a block', [rot(ALL, 200)], [7, 7, 1]],
    ['rot in the last copy', [rot('data-1', 1), wipe(['data-2', 'data-3'], 3_000)], [7, 5, 1]],
    [
      'rot in the last running copy',
      [rot(['data-1', 'data-2'], 200), crash('data-3', 3_000, { duration: 1_000 })],
      // The restarted node scans its disk for 25 ms.
      [7, expect.closeTo(1.025), 0],
    ],
    ['rot on stopped nodes', [crash(ALL, 1_000, { mode: 'process' }), rot(ALL, 200, 1_200)], [7, 7, 1]],
  ])('counts from its fault: %s', async (_, faults, [reduced, unavailable, lost]) => {
    expect(await play(faults)).toMatchObject({ reduced, unavailable, lost });
  });

  it('loses a coded block once fewer than k shards are left', async () => {
    const cluster = { data: { count: 4 }, code: '2+2' };
    expect(await play([rot(['data-1', 'data-2'], 200)], { cluster })).toMatchObject({ reduced: 7, lost: 0 });
    expect(await play([rot(['data-1', 'data-2', 'data-3'], 200)], { cluster })).toMatchObject({ lost: 1 });
  });

  it('includes the writes that a lying disk lost in a crash', async () => {
    const lie = { kind: 'lying-sync', target: ALL, at: 0, duration: 2_000 };
    const faults = [lie, crash(ALL, 1_500, { duration: 20 })];
    expect(await play(faults, { traffic: { mix: { insert: 1 } } })).toMatchObject({ fromMs: 1_500, lost: 1 });
  });
});

describe('rot ends', () => {
  it('with its repair, and finding it makes nothing unavailable', async () => {
    const found = await play([rot(ALL, 1), scrub]);
    expect(found).toMatchObject({ fromMs: 1_000, unavailable: 0, lost: 0 });
    expect(found.reduced).toBeGreaterThan(1);
    expect(found.reduced).toBeLessThan(6);
  });

  it('when the object is overwritten', async () => {
    const { reduced } = await play([rot('data-1', 200)], { traffic: { keys: { count: 1 }, mix: { put: 1 } } });
    expect(reduced).toBeGreaterThan(0);
    expect(reduced).toBeLessThan(1);
  });
});

describe('the store is not blamed', () => {
  it.each([3, 4])('for a dead node and a wiped disk together, among %i nodes', async (count) => {
    const cluster = { zones: ['a'], data: { count }, partitions: 8, replication: 2 };
    expect(
      (await play([crash('data-1', 1_000, { mode: 'process' }), wipe('data-2', 2_000)], { cluster })).unavailable,
    ).toBe(6);
  });

  it.each([{ client: { deadlineMs: 3 } }, { client: { gatewayTimeoutMs: 3 } }, { gateway: { attemptTimeoutMs: 2 } }])(
    'for a time-out that no read can meet: %j',
    async (settings) => {
      expect(await play([], { cluster: { settings } })).toMatchObject({ lost: 0 });
    },
  );

  it.each([
    { attemptTimeoutMs: 1, circuitBreaker: { openMs: 120_000 } },
    { attemptTimeoutMs: 1, circuitBreaker: { openMs: 60_000, halfOpenMs: 1 } },
    { circuitBreaker: { openMs: 60_000, slowMs: 1, minimumCalls: 1, probes: 1 } },
  ])('for circuits that a short limit has opened: %j', async (gateway) => {
    const changes = { cluster: { settings: { gateway } }, traffic: { mix: { get: 1 } } };
    expect(await play([], changes)).toMatchObject({ lost: 0 });
  });

  it.each(['role:gateway', 'role:client'])('for metadata that answers %s too late', async (target) => {
    const delay = { kind: 'delay', target, other: 'role:metadata', byMs: 1_500, at: 500 };
    expect(await play([delay, crash('role:gateway', 1_000, { duration: 100 })])).toMatchObject({ lost: 0 });
  });

  it('for reads that take 12 s', async () => {
    expect(await play([{ kind: 'slow-disk', target: ALL, factor: 3_000, at: 1_000 }])).toMatchObject({ lost: 0 });
  });
});
