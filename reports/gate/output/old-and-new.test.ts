import { expect, it } from 'vitest';
import { comparing } from '../../testdata/comparing.ts';
import { oldAndNewAnimations } from './old-and-new.ts';

const ran = (mine: (number | null)[]) => comparing({ getP99Ms: { other: [1, 1, 1, 1], mine } }).records;
const regression = { variant: 'mine', figure: 'getP99Ms' };
const now = ran([30, 90, 11, 10]);

it('shows both revisions on the median of the seeds that changed', () => {
  const { reels: panels = [] } =
    oldAndNewAnimations(regression, { before: ran([10, 10, 10, 10]).toReversed(), now }, 'main') ?? {};
  expect(panels.map(({ film: animation, role }) => `${role} ${animation.variant} ${animation.seed}`)).toEqual([
    'mine before 1',
    'mine now 1',
  ]);
  expect(panels[0]?.film.command).toBe(`# in a checkout of main\n${panels[1]?.film.command}`);
});

it('does not take a missing value for 0 when it chooses the seed', () => {
  const seedShown = (before: (number | null)[]) =>
    oldAndNewAnimations(regression, { before: ran(before), now }, 'main')?.reels[0]?.film.seed;
  expect(seedShown([null, null, 10, 10])).toBe(3);
  expect(seedShown([30, null, 11, 10])).toBe(2);
});

it('has no picture without the old records', () => {
  expect(oldAndNewAnimations(regression, { before: [], now }, 'the baselines')).toBeUndefined();
});
