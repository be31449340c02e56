import { expect, it } from 'vitest';
import { HOUR, MEASURED_DAY } from '../../../testdata/modelled-day.ts';
import { rowsOfLongRun } from './of-long-run.ts';

it.each([
  [HOUR, [{ node: 'data-3', utilisation: 0.4 }]],
  [HOUR / 20, []],
])('names the busiest disk of an event of %i ms only if it fills a bucket', (forMs, busiest) => {
  const incidents = MEASURED_DAY.incidents.map((incident) => ({ ...incident, endMs: incident.atMs + forMs }));
  expect(rowsOfLongRun({ ...MEASURED_DAY, incidents })[0]?.busiest).toEqual(busiest);
});
