import { expect, it } from 'vitest';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { busiestKeysHeatmapData, keyHeatmapFigures } from './key-map.ts';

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
  const { rows, columnMs } = busiestKeysHeatmapData(record);
  const rates = rows.map(({ prefix, requests }) => [prefix, ...new Set(requests.map((n) => (1_000 * n) / columnMs))]);
  expect(rates).toEqual([
    ['logo.png', 10, 300],
    ['all other keys', 90, 100],
  ]);
});

it('draws a map of hashed keys only if one is hot', async () => {
  expect(await keyHeatmapFigures([{ ...record, hotspots: [] }])).toEqual([]);
  expect((await keyHeatmapFigures([record]))[0]?.text).toContain('logo.png');
});
