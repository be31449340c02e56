import { expect, it } from 'vitest';
import { HOUR, MEASURED_DAY } from '../../../testdata/modelled-day.ts';
import { rowsOfLongRun } from './of-long-run.ts';

it.each([HOUR, HOUR / 20])('names the busiest disk of the step of an event of %i ms', (forMs) => {
  const incidents = MEASURED_DAY.incidents.map((incident) => ({ ...incident, endMs: incident.atMs + forMs }));
  expect(rowsOfLongRun({ ...MEASURED_DAY, incidents })[0]?.busiest).toEqual([
    { node: 'data-3', utilisation: 0.4, isHot: false },
  ]);
});
