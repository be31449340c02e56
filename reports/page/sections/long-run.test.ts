import { expect, it } from 'vitest';
import { longRecord } from '../../testdata/long-record.ts';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { clusterPlayerHtml } from '../motion/stage.ts';
import { selectReportContent } from '../parts.ts';
import { longRunWindowNote } from './long-run.ts';

const variants = ['random', 'p2c'];
const { comparison, records } = syntheticComparison({ variants, seeds: 1, buckets: 20 });

it('has no note for ordinary trials', () => {
  expect(longRunWindowNote(selectReportContent({ comparison, records }))).toBeNull();
});

it('draws the course and the fill', async () => {
  const healed = await longRecord('heal-a-terabyte.yaml', 'random', 1, { 'cluster.data.overrides.data-1.name': '<x>' });
  const stuck = await longRecord('drain-does-not-fit.yaml', 'p2c', 1);
  const parts = selectReportContent({ comparison, records: [healed, stuck] });
  const page = clusterPlayerHtml(parts.programme.reels, parts.opening).text;
  const text = page.replace(/(<[^>]*>|\s)+/g, ' ');
  for (const title of ['left to move', 'under-replicated partitions', '&lt;x&gt;: holds 30 %', 'does not finish'])
    expect(text).toContain(title);
  expect(page).toContain('<svg');
  expect(page).not.toMatch(/<x>|NaN/);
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
  expect([parts.programme.reels[0]?.film.seed, parts.page.seed, parts.record.seed]).toEqual([3, 3, 3]);
});

it.each([
  [0, true],
  [1, false],
])('points to the failures elsewhere if its window has %d of them: %s', async (failed, isSaid) => {
  const run = await longRecord('heal-a-terabyte.yaml', 'random', 1);
  const operations = run.operations.map((each) => ({ ...each, requests: each.latency.count + failed }));
  const record = { ...run, operations, longRun: { ...run.longRun, leastAvailableAtMs: 7_200_000 } };
  const note = longRunWindowNote(selectReportContent({ comparison, records: [record] }));
  expect(note?.text.includes('most of all on day 1, 02:00')).toBe(isSaid);
});
