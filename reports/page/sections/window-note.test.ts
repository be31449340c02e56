import { expect, it } from 'vitest';
import { longRecord } from '../../testdata/long-record.ts';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { selectReportContent } from '../parts.ts';
import { windowNote } from './window-note.ts';

const variants = ['random', 'p2c'];
const { comparison, records } = syntheticComparison({ variants, seeds: 1, buckets: 20 });

it('has no note for ordinary trials', () => {
  expect(windowNote(selectReportContent({ comparison, records }))).toBeNull();
});

it('shows the seed of its picture in the charts too', async () => {
  const run = await longRecord('heal-a-terabyte.yaml', 'random', 1);
  const three = syntheticComparison({ variants: ['random'], seeds: 3, buckets: 20 });
  // The seed that ends last is the worst, while the medians of all seeds are equal.
  const seeds = [1, 2, 3].map((seed) => ({
    ...run,
    seed,
    longRun: { ...run.longRun, endMs: run.longRun.endMs + seed },
  }));
  const parts = selectReportContent({ comparison: three.comparison, records: seeds });
  expect([parts.films[0]?.seed, parts.page.seed, parts.record.seed]).toEqual([3, 3, 3]);
});

it.each([
  [0, true],
  [1, false],
])('points to the failures elsewhere if its window has %d of them: %s', async (failed, isSaid) => {
  const run = await longRecord('heal-a-terabyte.yaml', 'random', 1);
  const operations = run.operations.map((each) => ({ ...each, requests: each.latency.count + failed }));
  const record = { ...run, operations, longRun: { ...run.longRun, leastAvailableAtMs: 7_200_000 } };
  const note = windowNote(selectReportContent({ comparison, records: [record] }));
  expect(note?.text.includes('most of all on day 1, 02:00')).toBe(isSaid);
});
