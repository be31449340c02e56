import { expect, it } from 'vitest';
import { pairFigures } from './figures.ts';
import type { LiveRecord } from './live-record.ts';

it.each([
  [1, []],
  [30, ['putP50Ms']],
  [500, ['putP50Ms', 'putP99Ms']],
])('%i puts are enough for %j', (requests, ids) => {
  const record = {
    figures: { putP50Ms: { value: 1 }, putP99Ms: { value: 2 } },
    operations: [{ op: 'put', requests }],
    phases: [],
    faults: [],
    nodes: [],
    durability: { spans: [] },
  } as unknown as LiveRecord;
  expect(pairFigures(record, record, record).map(({ id }) => id)).toEqual(['requests', ...ids]);
});
