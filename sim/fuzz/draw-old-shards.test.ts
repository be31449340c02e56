import { expect, it } from 'vitest';
import { withOldShards } from './draw-old-shards.ts';

it('lets each standby node join, and as many nodes leave, so that positions change hands', () => {
  const cluster = { code: '4+2', replication: 6, data: { standby: 2 } };
  const targetsOf = (kind: string) =>
    withOldShards([], 1, cluster as never).flatMap((fault) => (fault.kind === kind ? String(fault['target']) : []));
  expect(targetsOf('add-nodes').sort()).toEqual(['data-7', 'data-8']);
  expect(targetsOf('drain')).toHaveLength(2);
});
