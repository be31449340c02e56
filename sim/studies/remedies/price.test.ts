import { expect, it } from 'vitest';
import { incident } from '../../../reports/testdata/incidents.ts';
import { priceOf } from './price.ts';

it.each([
  [200, [{ figure: 'slowRequests', before: 0, after: 200 }]],
  [3, []],
])('prices %i slow requests that calm time hides from the p99', (slow, figures) => {
  const [before, after] = incident({ before: { lost: 200 }, after: { slow } }, { seeds: 1, seconds: 60 }).records;
  const pairs = before && after ? [{ before, after }] : [];
  expect(priceOf({}, pairs, pairs).figures).toEqual(figures);
});
