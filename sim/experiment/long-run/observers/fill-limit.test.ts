import { expect, it } from 'vitest';
import { HOUR_MS, longRun, withScenarioFile } from '../testdata/runs.ts';

const GIB = 2 ** 30;
const MIB = 2 ** 20;

const play = (scenario: object) => withScenarioFile(scenario, (file) => longRun(file));

/** Each of three disks gains 1 MiB/s, from half of its 100 GiB. */
const growing = (fullestDisk: number) => ({
  duration: '10h',
  cluster: { data: { count: 3, disk: { capacity: '100GiB' } }, partitions: 8, stored: '50%' },
  traffic: { rate: 1, sizes: '1MiB', keys: { count: 10 }, mix: { insert: 1 } },
  slo: { fullestDisk },
});

it.each([0.6123, 0.851])('finds the second at which new data passes a limit of %d', async (limit) => {
  const { firstOver } = await play(growing(limit));
  expect(Number(firstOver?.atMs) / 1_000).toBeCloseTo(((limit - 0.5) * 100 * GIB) / MIB, 0);
});

it('tells a disk that starts above the limit from one that stays below it', async () => {
  expect((await play(growing(0.4))).firstOver).toMatchObject({ atMs: 0, limit: 0.4 });
  expect((await play(growing(0.9))).firstOver).toBeUndefined();
});

it('counts the part of a replica that has arrived', async () => {
  const overrides = { 'data-4': { disk: { capacity: '100GiB' }, weight: 1 } };
  const { firstOver, moves } = await play({
    duration: '2h',
    cluster: {
      zones: 1,
      data: { count: 3, standby: 1, disk: { capacity: '1000GiB' }, overrides },
      partitions: 1,
      stored: '180GiB',
      backfillRate: '10MiB/s',
    },
    traffic: { rate: 1, keys: { count: 10 }, mix: { get: 1 } },
    faults: [
      { kind: 'add-nodes', target: 'data-4', at: '1h' },
      { kind: 'drain', target: 'data-1', at: '1h' },
    ],
    slo: { fullestDisk: 0.3 },
  });
  const { startMs = 0, endMs = 0 } = moves?.entries[0] ?? {};
  expect(endMs - startMs).toBeGreaterThan(HOUR_MS);
  expect(firstOver?.disk).toBe('data-4');
  expect((Number(firstOver?.atMs) - startMs) / (endMs - startMs)).toBeCloseTo(0.5, 3);
});
