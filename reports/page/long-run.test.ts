import { expect, it } from 'vitest';
import { scorecard } from '../compare/scorecard.ts';
import { longRecord } from '../testdata/long-record.ts';
import { syntheticComparison } from '../testdata/synthetic.ts';
import { longRunSection } from './long-run.ts';

const variants = ['random', 'p2c'];
const { comparison, records } = syntheticComparison({ variants, seeds: 1, buckets: 20 });
const card = scorecard(comparison, records);

it('has no section for ordinary trials', async () => {
  expect(await longRunSection(records, card, variants)).toBeNull();
});

it('draws the course and the fill, lists the disks by name, and tells how each variant ends', async () => {
  const healed = await longRecord('heal-a-terabyte.yaml', 'random', 1, { 'cluster.data.overrides.data-1.name': '<x>' });
  const stuck = await longRecord('drain-does-not-fit.yaml', 'p2c', 1);
  const page = (await longRunSection([healed, stuck], card, variants))?.text ?? '';
  const text = page.replace(/(<[^>]*>|\s)+/g, ' ');
  for (const title of ['left to move?', 'redundancy back?', 'each disk get?']) expect(text).toContain(title);
  expect(text).toContain('&lt;x&gt; store1 data-1 30 % 30 %');
  expect(text).toContain('p2c. With host store4 (2 disks) drained, it does not fit');
  expect(page).toContain('<svg');
  expect(page).not.toMatch(/<x>|NaN/);
});
