import { expect, it } from 'vitest';
import { HOUR, hours, MODELLED_DAY, modelledDisk } from '../../../testdata/modelled-day.ts';
import { findHotHours, modelledDevices } from './hot-hours.ts';

const withLoad = (change: object) => ({ ...MODELLED_DAY, load: { ...MODELLED_DAY.load, ...change } });

it('says what was hot, when and why, the longest first', () => {
  const rows = findHotHours(MODELLED_DAY).map(({ cause, devices, periods, requestsPerS }) => [
    cause,
    devices.map(({ id }) => id).join(),
    ...periods.flatMap(({ startMs, endMs }) => [startMs / HOUR, endMs / HOUR]),
    requestsPerS,
  ]);
  expect(rows).toEqual([
    ['peak', 'data-1,data-2', 10, 14, 400],
    ['copying', 'data-2', 2, 5, 100],
    ['slow-disk', 'data-3', 18, 20, 100],
    ['both', 'uplink of b/r1', 2, 3, 100],
  ]);
  expect(findHotHours(MODELLED_DAY)[1]).toMatchObject({ clients: 0.2, copying: 0.7 });
});

it.each([
  ['clients', { requestsPerS: hours(400) }],
  ['hot-key', { hotKeyPerS: hours(0, 40, 10, 14) }],
  ['peak', { hotKeyPerS: hours(0, 39, 10, 14) }],
])('tells the cause %s by the traffic', (cause, change) => {
  expect(findHotHours(withLoad(change))[0]?.cause).toBe(cause);
});

it('blames no key if all disks are equally busy', () => {
  const disks = [4, 5, 6].map((number) => modelledDisk(number, hours(20, 90, 10, 14)));
  expect(findHotHours(withLoad({ disks, hotKeyPerS: hours(0, 50, 10, 14) }))[0]?.cause).toBe('peak');
});

it('takes in the hours and disks that are nearly as busy, but only around a hot hour', () => {
  const nearly = hours(20, 80, 2, 9);
  const disks = [nearly.with(5, 86), nearly, hours(20, 80, 12, 16), hours(70)].map((copying, i) =>
    modelledDisk(4 + i, hours(0), copying),
  );
  const periods = [{ startMs: 2 * HOUR, endMs: 9 * HOUR }];
  expect(findHotHours(withLoad({ disks, links: [] }))).toMatchObject([
    { cause: 'copying', devices: ['data-4', 'data-5'].map((id) => ({ id, periods })) },
  ]);
});

it('does not call a slow disk hot once it is down', () => {
  const [hot] = findHotHours(withLoad({ disks: [modelledDisk(3, hours(0, 60, 0, 19))], links: [] }));
  expect(hot).toMatchObject({ clients: 0.6, periods: [{ startMs: 18 * HOUR, endMs: 19 * HOUR }] });
});

it('shows a link in the direction that is busier at the time', () => {
  const uplink = modelledDevices(MODELLED_DAY.load).find(({ resource }) => resource === 'uplink');
  expect(uplink?.all).toEqual(hours(5, 100, 2, 3));
});

it('finds nothing in an older record', () => {
  expect(findHotHours({ ...MODELLED_DAY, load: undefined })).toEqual([]);
});
