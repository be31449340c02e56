import { expect, it } from 'vitest';
import { buildScorecard } from '../../../../reports/compare/statistics/scorecard.ts';
import { renderReport } from '../../../../reports/page/report.ts';
import { syntheticComparison } from '../../../../reports/testdata/synthetic.ts';
import { revisionsAsVariants } from './compare-revisions.ts';

it('compares one variant at two revisions, and shows their first divergence', async () => {
  const here = syntheticComparison({ variants: ['p2c'], seeds: 2, buckets: 20 });
  const there = here.records.map((record) => (record.seed === 2 ? { ...record, fingerprint: 'another' } : record));
  const event = 'at 1.2 s, gateway-1: attempt (backend data-3, was data-2)';
  const joined = revisionsAsVariants({
    revision: 'main',
    here,
    there,
    revisions: { variant: 'p2c', base: 'abc', parting: { seed: 2, event, decision: '' } },
    command: (seeds) => `again ${seeds.join(',')}`,
  });
  const { baseline, variants, parting } = buildScorecard(joined.comparison, joined.records);
  expect([baseline, variants]).toEqual(['main', ['main', 'here']]);
  expect(parting).toBe(`On seed 2, here diverges from main ${event}`);
  const page = await renderReport(joined);
  expect(page.indexOf(event)).toBeLessThan(page.indexOf('</header>'));
  expect(page).toContain('<dt>Diverged</dt><dd>on seed 2</dd>');
});
