import { expect, it } from 'vitest';
import type { RunRecord } from '../../sim/record/schema.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { keyRatesOfRuns } from './data/key-rates.ts';

const served = (id: string, requests: number, hot: number) => ({
  id,
  requests,
  partitions: [],
  keys: [{ key: 'logo.png', partition: 0, requests: hot }],
});
const calm = syntheticRecord('p2c', 1, { buckets: 2, durationMs: 3_000, calm: true });
const record: RunRecord = {
  ...calm,
  heat: [
    { startMs: 0, endMs: 1_000, nodes: [served('data-1', 100, 10)] },
    { startMs: 1_000, endMs: 3_000, nodes: [served('data-1', 500, 400), served('data-2', 300, 200)] },
  ],
  hotspots: [
    { subject: 'key', id: 'logo.png', startMs: 0, endMs: null, peakFactor: 9, meanFactor: 9, keys: [], ended: '' },
  ],
};

it('gives each of the busiest hashed keys its rate over all nodes, in windows of any length', () => {
  expect(keyRatesOfRuns([record])).toMatchObject([
    {
      edgesMs: [0, 1_000, 3_000],
      rows: [
        { key: 'logo.png', perS: [10, 300] },
        { key: 'all other keys', perS: [90, 100] },
      ],
    },
  ]);
});

it('has a map of hashed keys for every variant if one has a hot key, and else none', () => {
  const cool = { ...record, hotspots: [] };
  expect(keyRatesOfRuns([cool])).toEqual([null]);
  expect(keyRatesOfRuns([cool, record])).not.toContain(null);
});
