import { expect, it } from 'vitest';
import { hours, MODELLED_DAY, modelledDisk } from '../../testdata/modelled-day.ts';
import { wholeRunData } from './whole-run.ts';

function dataOf(disks = MODELLED_DAY.load.disks) {
  return wholeRunData([{ longRun: { ...MODELLED_DAY, load: { ...MODELLED_DAY.load, disks } } }])?.variants[0];
}

it('has a row for each disk and busy link, split into clients and copying', () => {
  const { heat, bands, hotNodes } = dataOf() ?? {};
  expect(heat?.all.rows.map(({ id }) => id)).toEqual(['data-1', 'data-2', 'data-3', 'uplink of b/r1']);
  expect([heat?.all, heat?.clients, heat?.copying].map((part) => part?.metrics.utilisation[1]?.[3])).toEqual([
    0.9, 0.2, 0.7,
  ]);
  expect(bands).toMatchObject([{ label: 'data-3 slow', start: 18 }]);
  expect(hotNodes?.[0]).toMatchObject({ id: 'data-1', start: 10, end: 14 });
});

it('shows a link that is busy compared with the rest', () => {
  const load = { ...MODELLED_DAY.load, disks: [modelledDisk(1, hours(40))], links: MODELLED_DAY.load.links.slice(2) };
  const rows = wholeRunData([{ longRun: { ...MODELLED_DAY, load } }])?.variants[0]?.heat.all.rows;
  expect(rows?.map(({ id }) => id)).toEqual(['data-1', 'link of data-2']);
});

it('keeps the faulty and the busiest of 1,000 disks, and quantiles of all', () => {
  const disks = Array.from({ length: 1_000 }, (_, i) => modelledDisk(i + 1, hours(Math.floor(i / 10))));
  const ids = dataOf(disks)?.heat.all.rows.map(({ id }) => id);
  expect(ids).toEqual(expect.arrayContaining(['data-3', 'data-1000', 'highest', 'lowest']));
  expect(ids?.length).toBeLessThan(30);
});

it('is absent if any record is too old for it', () => {
  expect(wholeRunData([{ longRun: MODELLED_DAY }, { longRun: { ...MODELLED_DAY, load: undefined } }])).toBeNull();
});
