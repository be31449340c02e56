import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import seedrandom from 'seedrandom';
import { expect, it } from 'vitest';
import { itemAt, sumOf } from '../../../base/collections.ts';
import { needsShared } from '../../../testdata/shared-data.ts';
import { loadCluster } from '../pgs/load.ts';
import { outcomeOf } from '../pgs/outcome.ts';
import { dumpsOf } from '../testdata/clusters.ts';
import { assessListing } from './assess.ts';

const DATA = needsShared('data');
const MAX_ERROR_POINTS = 2;
const CHANGES = ['osd', 'osd', 'host'].flatMap((type) => ['lose', 'drain'].map((verb) => ({ type, verb })));

it.each(['ceph-what-if', 'ceph-live', 'advice/ceph'])(
  'no tree of %s contradicts its own dumps on a loss or a drain',
  { tags: 'full' },
  async (folder) => {
    const files = readdirSync(join(DATA, folder), { recursive: true, encoding: 'utf8' });
    const trees = files.filter((file) => file.includes('osd-df-tree'));
    expect(trees).not.toEqual([]);
    for (const tree of trees) await compareWithDumps(join(DATA, folder, tree), seedrandom(tree));
  },
);

async function compareWithDumps(tree: string, random: () => number): Promise<void> {
  const cluster = dirname(tree);
  const nodes: { type: string; name: string; kb: number; status?: string }[] = dumpsOf(cluster)['osd-df-tree'].nodes;
  // Some made-up clusters list their disks without hosts.
  if (nodes.every(({ type }) => type !== 'host')) return;
  const code = await mainCodeOf(cluster);
  // The tree takes a disk that is down for lost.
  const down = nodes.flatMap(({ name, status }) => (status === 'down' ? name : []));
  for (const { type, verb } of CHANGES) {
    const targets = nodes.filter((node) => node.type === type && node.kb > 0);
    const change = { [verb]: [itemAt(targets, Math.floor(random() * targets.length)).name] };
    const lose = [...down, ...(change['lose'] ?? [])];
    const truth = outcomeOf((await loadCluster({ cluster, ...change, lose }, '.')).cluster);
    for (const stated of [{ code }, {}])
      for (const limit of [0.7, 0.8, 0.9]) {
        const { result } = await assessListing({ cluster: tree, ...change, ...stated, limit }, '.', async () => {});
        const ofClass = truth.disks.filter(({ name, isIn }) => isIn && result.disks.some((disk) => disk.name === name));
        const excess = Math.max(...ofClass.map(({ percent }) => percent)) - 100 * limit;
        if (Math.abs(excess) > MAX_ERROR_POINTS && truth.health.unplaced === 0)
          expect.soft(result.fits, JSON.stringify({ tree, ...change, ...stated, limit })).not.toBe(excess > 0);
      }
  }
}

/** The code of most data, as a user would state it. */
async function mainCodeOf(folder: string): Promise<string> {
  const { pgs } = (await loadCluster({ cluster: folder }, '.')).cluster;
  const byCode = Map.groupBy(pgs, ({ pool: { size, dataShards: k } }) => (k > 1 ? `${k}+${size - k}` : String(size)));
  const bytesOf = (some: typeof pgs) => sumOf(some, ({ pool, shardBytes }) => pool.size * shardBytes);
  return [...byCode].reduce((a, b) => (bytesOf(b[1]) > bytesOf(a[1]) ? b : a))[0];
}
