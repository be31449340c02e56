import { expect, it } from 'vitest';
import { heatRows } from './heat-rows.ts';

/** Two groups of three hosts each, whose disks alternate between the hosts. */
function rowsOf(disksPerHost: number) {
  const nodes = ['old', 'new'].flatMap((name, position) =>
    Array.from({ length: 3 * disksPerHost }, (_, i) => ({
      id: `data-${3 * disksPerHost * position + i + 1}`,
      section: 'zone a',
      group: { name, heading: name, position },
      host: `${name}-${(i % 3) + 1}`,
      series: { utilisation: [i / 100] },
      states: [],
    })),
  );
  const loads = { buckets: { count: 1, widthMs: 1 }, nodes, others: [], hot: [], targets: [] };
  return heatRows(loads, new Map(), {
    cells: 999,
    columns: 1,
    isCompared: false,
    msPerUnit: 1,
    metrics: ['utilisation'],
  }).rows;
}

it.each([2, 12])('keeps the rows of a group and of a host together, with %i disks in each', (disksPerHost) => {
  const places = rowsOf(disksPerHost).map(({ heading, host }) => `${heading} ${host}`);
  expect(places.filter((place, i) => place !== places[i - 1])).toEqual(
    ['old', 'new'].flatMap((group) => [1, 2, 3].map((number) => `${group} ${group}-${number}`)),
  );
});
