import { expect, it } from 'vitest';
import { MODELLED_DAY } from '../testdata/modelled-day.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { withUserNodeNames } from './node-names.ts';

const record = syntheticRecord('ring-hash', 1, { buckets: 20 });
const named = (nameOf: (id: string) => string) => ({
  ...record,
  nodes: record.nodes.map((node) => ({ ...node, name: nameOf(node.id) })),
});

it('leaves no id of a named node, but keeps a key that looks like one', () => {
  const osds = named((id) => id.replace('data-', 'osd.'));
  const { scenario, ...run } = withUserNodeNames(osds);
  expect(JSON.stringify(run).match(/.{30}\bdata-\d/g)).toBeNull();
  const hotspots = record.hotspots.map((spot) => ({ ...spot, subject: 'key', id: 'data-3' }) as const);
  expect(withUserNodeNames({ ...osds, hotspots }).hotspots[0]?.id).toBe('data-3');
});

it('keeps the ids of nodes that share a name', () => {
  const identical = named(() => 'sda');
  expect(withUserNodeNames(identical)).toBe(identical);
});

it('names the disks of a long run that its window lacks', () => {
  const disks = [{ id: 'data-3', name: 'osd.9', host: '', before: null, after: 0.5 }];
  const { longRun } = withUserNodeNames({ ...record, nodes: [], longRun: { ...MODELLED_DAY, disks } });
  expect(longRun?.load?.disks.map(({ id }) => id)).toEqual(['data-1', 'data-2', 'osd.9']);
});
