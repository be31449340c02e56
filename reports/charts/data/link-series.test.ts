import { expect, it } from 'vitest';
import type { ResourceRecord } from '../../../sim/record/schema.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { fullLinks } from './link-series.ts';

const BUCKETS = 30;

function busy(resource: ResourceRecord['resource'], owner: string, share: number): ResourceRecord {
  return { resource, owner, role: 'data', owners: 12, nodes: [owner], utilisation: Array(BUCKETS).fill(share) };
}

it('gives a full link its own two directions, and neither its node’s disk nor another link', () => {
  const resources = [
    { ...busy('link', 'data-1', 1), direction: 'out' as const },
    { ...busy('link', 'data-1', 0.2), direction: 'in' as const },
    { ...busy('link', 'data-2', 0.3), direction: 'out' as const },
    busy('disk', 'data-1', 0.4),
  ];
  const links = fullLinks({ ...syntheticRecord('random', 1, { buckets: BUCKETS }), resources });
  expect(links.map(({ id, directions }) => [id, directions.map(([first]) => first)])).toEqual([
    ['link of data-1', [1, 0.2]],
  ]);
});
