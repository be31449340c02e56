import { expect, it } from 'vitest';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { indexTrials } from '../../compare/statistics/trials.ts';
import { MODELLED_DAY } from '../../testdata/modelled-day.ts';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { reproductionSection } from './replay.ts';

function entryOf(title: string, change: (record: RunRecord) => Partial<RunRecord>) {
  const { comparison, records: made } = syntheticComparison({ variants: ['a', 'b', 'c'], seeds: 1, buckets: 2 });
  const records = made.map((record) => ({ ...record, ...change(record) }));
  const [record] = records;
  if (record === undefined) throw new Error('no record');
  const { text } = reproductionSection({
    comparison,
    all: indexTrials(comparison, records),
    record,
    records,
    shown: records,
  });
  return new RegExp(`<dt>${title}</dt><dd>(.*?)</dd>`, 's').exec(text)?.[1]?.replace(/(<[^>]+>)+/g, '|');
}

it('lists the faults of a whole long run, and not those of its window', () => {
  const change = () => ({ faults: [], longRun: MODELLED_DAY });
  expect(entryOf('Faults', change)).toBe('day 1, 18:00: data-3 slow');
  expect(entryOf('Time', change)).toMatch(/^24 h virtual; the window on day 1, 12:00 has /);
});

it('lists the faults of other variants if the baseline has none', () => {
  const crash = { kind: 'crash', line: 'crash data-1', targets: ['data-1'], startMs: 0, endMs: null, effects: 1 };
  expect(entryOf('Faults', ({ variant }) => ({ faults: variant.name === 'a' ? [] : [crash] }))).toBe(
    '|a:|none|b and c:|crash data-1 |(took effect 1 ×)|',
  );
  expect(entryOf('Faults', () => ({ faults: [] }))).toBe('none');
});
