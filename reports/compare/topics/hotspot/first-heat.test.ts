import { expect, it } from 'vitest';
import type { Hotspot, RunRecord } from '../../../../sim/record/schema.ts';
import { comparing } from '../../../testdata/comparing.ts';
import { withHeat } from '../../../testdata/heat.ts';
import { hours, MODELLED_DAY, modelledDisk } from '../../../testdata/modelled-day.ts';
import { answerComparison } from '../../answer.ts';

function placeOf(parts: Partial<RunRecord>, variants = ['only']): string | undefined {
  const getP99Ms = Object.fromEntries(variants.map((variant) => [variant, [10]]));
  const { comparison, records } = comparing({ getP99Ms }, { warmupMs: 0, durationMs: 20_000 });
  const played = records.map((record) => withHeat(record, { faults: [], heat: [], ...parts }));
  const { lines } = answerComparison({ comparison, records: played });
  return lines.find(({ label }) => label === 'where')?.text.replace(/\s/g, ' ');
}

function copying(id: string, startMs: number, endMs: number, share = 0.9): Hotspot {
  const usual = { peakFactor: 1, meanFactor: 1, keys: [], ended: '', cause: { kind: 'repair' as const } };
  return { subject: 'node', id, startMs, endMs, busy: { share }, ...usual };
}

it.each([
  [[], ''],
  [[copying('a', 12_000, 15_000)], ', and at other times'],
  [[{ ...copying('b', 12_000, 15_000), cause: { kind: 'cold-cache' as const } }], ''],
])('gives the first spell a line, although it harmed nobody: %#', (others, more) => {
  expect(placeOf({ hotspots: [copying('a', 1_000, 6_000), ...others] })).toBe(
    `a is hot from copying: 90 % busy from 1 s to 6 s${more}`,
  );
});

it('counts the devices that one cause makes hot at different times, and gives the longest', () => {
  const hotspots = [copying('a', 1_000, 6_000), copying('b', 12_000, 15_000), copying('a', 17_000, 19_000)];
  expect(placeOf({ hotspots })).toBe('2 devices are hot from copying, for up to 7 s in all (a)');
});

it('names the busiest device if nothing is hot, but not in a comparison', () => {
  const calm = { uneven: [copying('a', 4_000, 6_000, 0.6)] };
  expect(placeOf(calm)).toBe('no device averages 80 % utilisation over 2 s; the busiest is a, with 60 % from 4 s');
  expect(placeOf(calm, ['one', 'two'])).toBeUndefined();
});

it('tells the heat of a long run on its own clock', () => {
  const disks = [modelledDisk(1, hours(10), hours(0, 80, 2, 5)), modelledDisk(2, hours(10))];
  const assumed = { ...MODELLED_DAY.assumed, listing: undefined };
  const longRun = { ...MODELLED_DAY, assumed, load: { ...MODELLED_DAY.load, disks, links: [] } };
  expect(placeOf({ longRun })).toMatch(/^the disk of data-1 is hot from copying: 90 % busy from day 1, 02:00 to 05:00/);
  // On another placement the hot disks have no names, and so the fill says more.
  expect(placeOf({ longRun: { ...longRun, assumed: MODELLED_DAY.assumed } })).toBe(
    'the fullest disk gets about 30 % full',
  );
});
