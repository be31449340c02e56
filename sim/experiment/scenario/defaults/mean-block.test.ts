import { expect, it } from 'vitest';
import { meanBlockBytesOf } from '../../cluster/settings.ts';
import { trialOf, withScenarioFile } from '../../long-run/testdata/runs.ts';

const FULL = 8 * 1_024 * 1_024;
const cluster = { data: { count: 6, disk: { capacity: '1TB' } }, stored: '3TB', partitions: 16 };

function meanBlockOf(traffic: object, more: object = {}, variant?: string) {
  return withScenarioFile({ cluster, traffic, ...more }, async (file) =>
    meanBlockBytesOf((await trialOf(file, {}, variant)).variant.scenario.cluster),
  );
}

const load = (sizes?: unknown, count?: number) => ({ rate: 5, sizes, keys: { count } });

it.each<[string, object, number]>([
  ['no sizes', load(), FULL],
  ['small objects', load(16_000), 16_000],
  ['objects of a block and a quarter', load(1.25 * FULL), 0.625 * FULL],
  ['empty objects', load(0), FULL],
  ['a few counted objects', load(16_000, 100), FULL],
  ['counted objects with a tenth of the bytes', load(1e5, 1e6), 1e12 / (1e6 + 9e11 / FULL)],
  ['more counted objects than are stored', load(1e5, 1e9), 1e5],
  ['a workload, which counts its keys', { workload: 'ycsb-c', rate: 5 }, FULL],
  ['two loads, each with half of the bytes', { loads: { a: load(1e4), b: load(1e6) } }, 2 / (1 / 1e4 + 1 / 1e6)],
  ['a profile', { profile: 'nasa-web-day', rate: 5 }, FULL],
])('divides the stored bytes by the stored blocks, with %s', async (_, traffic, bytes) => {
  expect(await meanBlockOf(traffic)).toBe(Math.round(bytes));
});

it('weights sizes by objects, and cuts the large ones into blocks', async () => {
  const sizes = { kind: 'bimodal', smallBytes: 1, largeBytes: 10 * FULL, largeShare: 0.1 };
  // Of ten objects, nine have one block and one has ten.
  expect((await meanBlockOf(load(sizes))) / FULL).toBeCloseTo(10 / 19, 1);
});

it('gives a variant with a leaner code the blocks of the same objects', async () => {
  const variants = { copies: {}, coded: { code: '4+2' } };
  expect(await meanBlockOf(load(1e5, 1e7), { variants }, 'coded')).toBe(1e5);
});

it('keeps a written mean, up to the size of a block', async () => {
  const written = (meanBlockBytes: string) => meanBlockOf(load(16_000), { cluster: { ...cluster, meanBlockBytes } });
  expect([await written('1MB'), await written('1GB')]).toEqual([1e6, FULL]);
});

it('keeps full blocks on a listing', async () => {
  const listed = {
    cluster: { import: `${import.meta.dirname}/../../../../scenarios/examples/small-24`, stored: '50%' },
  };
  expect(await meanBlockOf(load(16_000), listed)).toBe(FULL);
});
