import { expect, it } from 'vitest';
import { ask } from '../testdata/ask-listing.ts';

const nodes = [1, 2, 3, 4];
const ELASTICSEARCH = [
  'shards disk.indices disk.used disk.avail disk.total host ip node',
  ...nodes.map((n) => `100 100gb 300gb 700gb 1000gb 192.0.2.${n} 192.0.2.${n} n${n}`),
].join('\n');
const HDFS = nodes
  .map((n) => `Name: n${n}:9866\nConfigured Capacity: ${1e12}\nDFS Used: ${1e11}\nNon DFS Used: ${2e11}\n`)
  .join('\n');

it.each([
  ['Elasticsearch', ELASTICSEARCH],
  ['HDFS', HDFS],
])('--stored leaves the other data of a listing by %s on its disks', async (_, listing) => {
  const { disks } = await ask(listing, { stored: '30%', drain: ['n1'] });
  for (const { percentBefore } of disks) expect(percentBefore).toBeCloseTo(50, 0);
  const ends = disks.filter(({ isIn }) => isIn).map(({ percent }) => percent);
  expect(ends.reduce((sum, percent) => sum + percent) / 3).toBeCloseTo(60, 0);
});
