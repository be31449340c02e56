import { expect, it } from 'vitest';
import { fittedTable, MAX_COLUMNS } from './terminal.ts';

it('wraps other cells before it breaks a word of a heading', () => {
  const head = ['when', 'event', 'busiest', 'moved', 'took', 'get p99', 'worst availability', 'fullest disk'];
  const event = 'host-13, host-14 (6 disks) added';
  const row = ['day 21, 00:00', event, 'data-40 59 %', '2.61 TB', '73.3 min', '82.7 ms', '99.9 %', '96.6 % → 84.1 %'];
  const table = fittedTable(head, [row]);
  expect(table).toContain('availability');
  expect(table.indexOf('\n')).toBeLessThanOrEqual(MAX_COLUMNS);
});
