import { expect, it } from 'vitest';
import { HOUR, MODELLED_DAY } from '../testdata/modelled-day.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { TABLES } from './tables.ts';

it('exports a long run’s fault as a row for its start and one for its end', () => {
  const events = [...MODELLED_DAY.events, { atMs: 20 * HOUR, what: 'data-3 fast again' }];
  const record = { ...syntheticRecord('a', 1), longRun: { ...MODELLED_DAY, events } };
  expect(TABLES.find(({ name }) => name === 'faults')?.rows(record)).toEqual([
    [18 * HOUR, null, null, null, 'data-3 slow', null],
    [20 * HOUR, null, null, null, 'data-3 fast again', null],
  ]);
});
