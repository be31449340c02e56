import { expect, it } from 'vitest';
import { scenarioSchema } from '../../../experiment/schema/scenario-schema.ts';
import { describePlacementInFull } from './placement.ts';

it('gives no shares for a placement that failed half-way', () => {
  const cluster = scenarioSchema.shape.cluster.parse({ zones: ['a'], data: { count: 3 } });
  const call = {
    algorithm: 'mine',
    options: {},
    atMs: 1,
    salt: { ids: '', partitions: 0 },
    before: undefined,
    nodes: [{ id: 'data-1', zone: 'a', rack: 'r', host: 'h', weight: 1 }],
    partitions: [{ partition: 0, nodes: ['data-1'], earlier: undefined }],
  };
  expect(describePlacementInFull(call, cluster).join()).toContain('× share');
  expect(describePlacementInFull({ ...call, failure: 'threw' }, cluster).join()).not.toMatch(/replicas|× share/);
});
