import { expect, it } from 'vitest';
import { TimeBuckets } from '../buckets.ts';
import type { GaugeSource } from './gauges.ts';
import { NodeSeries } from './node-series.ts';
import { TrackedNode } from './node-table.ts';
import { ResourceSeries } from './resource-series.ts';

it('gives a link the share of each bucket for which it was busy', () => {
  const link = { busyMs: 500 };
  const gauges: GaugeSource = {
    read: () => expect.unreachable(),
    storedBytes: () => 0,
    link: (_, resource, direction) => (resource === 'link' && direction === 'out' ? link : undefined),
  };
  const buckets = new TimeBuckets(300, 100);
  const node = new TrackedNode({ id: 'a', role: 'data', zone: 'z', rack: 'r', weight: 1 }, 0, 'absent');
  const series = new ResourceSeries([new NodeSeries(node, gauges, buckets)], gauges, buckets);
  for (const [index, busyMs] of [40, 0, 25].entries()) {
    link.busyMs += busyMs;
    series.closeBucket(index, 100 * (index + 1));
  }
  expect(series.toRecords()).toMatchObject([{ resource: 'link', utilisation: [0.4, 0, 0.25] }]);
});
