import { expect, it } from 'vitest';
import { notice } from '../../../sim/notices/notice.ts';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { selectReportContent } from '../parts.ts';
import { limitationsSection } from './run-sections.ts';

it('gives a limitation once, and says whose amounts it has', () => {
  const { comparison, records } = syntheticComparison({ variants: ['p2c', 'ring', 'ewma'], seeds: 1, buckets: 10 });
  const noted = records.map((record, i) => ({
    ...record,
    notices: [
      notice('not-kept', 'detail', { what: 'epochs', count: i === 2 ? 9 : 4 }),
      notice('not-kept', 'detail', { what: 'spans', count: 7 }),
    ],
  }));
  const { shown, page, trials } = selectReportContent({ comparison, records: noted });
  expect(limitationsSection(shown, page, trials, new Map()).text.match(/The run had [^<]+/g)).toEqual([
    'The run had 4 more epochs than the record keeps (with p2c and ring; other amounts with ewma).',
    'The run had 7 more spans of reduced redundancy than the record keeps.',
  ]);
});
