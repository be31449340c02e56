import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Bench } from 'tinybench';
import { readDumps } from '../../topology/ceph/osd-map/dumps.ts';
import { FULL_WEIGHT, osdMapOf } from '../../topology/ceph/osd-map/osd-map.ts';
import { mapPgs } from '../../topology/ceph/osd-map/pg-mapping.ts';
import { assessCeph } from './dumps/assess.ts';
import { assessEachLoss } from './dumps/each-loss.ts';

const DISKS = 876;
const HOSTS = 36;
const PGS = 8192;
const DISK_KB = 18e9;
const SHARD_KB = 135e6;

const CHANGES = {
  'a host is drained': { drain: ['host0'] },
  'a plan': { balance: true },
  'a drain with a plan': { drain: ['host0'], balance: true },
} as const;

/** Benchmarks `what-if` from reading the dumps to the result, without rendering the page. */
export async function runWhatIfBench(): Promise<string> {
  const cluster = await mkdtemp(join(tmpdir(), 'evenkeel-what-if-'));
  try {
    for (const [i, dump] of (await largeDumps()).entries())
      await writeFile(join(cluster, `${i}.json`), JSON.stringify(dump));
    const now = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000;
    const bench = new Bench({ iterations: 2, time: 0, warmup: false, throws: true, now });
    for (const [name, change] of Object.entries(CHANGES))
      bench.add(name, () => assessCeph({ cluster, ...change }, '.', async () => {}), { async: true });
    bench.add('each host is lost', () => assessEachLoss('host', { cluster }, '.', async () => {}), { async: true });
    const lines = (await bench.run()).map(
      ({ name, result }) => `${name}: ${'latency' in result ? (result.latency.mean / 1000).toFixed(1) : '?'} s`,
    );
    return [...lines, `${(process.resourceUsage().maxRSS / 1e6).toFixed(2)} GB at the peak`].join('\n');
  } finally {
    await rm(cluster, { recursive: true, force: true });
  }
}

/** Builds the dumps of a large cluster with one 8+2 pool, which is 70 % full and was never balanced. */
async function largeDumps(): Promise<readonly object[]> {
  const { osdDump, crushDump } = await readDumps('scenarios/examples/small-24');
  const [root] = crushDump.buckets;
  const [, pool] = osdDump.pools;
  if (!root || !pool) throw new RangeError('the example has no second pool');
  const disks = Array.from({ length: DISKS }, (_, id) => ({
    id,
    class: 'hdd',
    weight: FULL_WEIGHT,
    kb: DISK_KB,
    kb_used: 0,
  }));
  const hosts = Array.from({ length: HOSTS }, (_, i) => {
    const items = disks.filter(({ id }) => id % HOSTS === i);
    return { ...root, id: -2 - i, name: `host${i}`, type_id: 1, type_name: 'host', items };
  });
  root.items = hosts.map(({ id, items }) => ({ id, weight: items.length * FULL_WEIGHT }));
  crushDump.buckets = [root, ...hosts];
  crushDump.devices = disks;
  osdDump.osds = disks.map(({ id }) => ({ osd: id, up: 1, weight: 1 }));
  osdDump.pools = [{ ...pool, size: 10, pg_num: PGS, pg_placement_num: PGS }];
  osdDump.erasure_code_profiles[pool.erasure_code_profile] = { k: 8 };
  for (const { osds } of mapPgs(osdMapOf({ osdDump, crushDump })))
    for (const disk of osds.flatMap((osd) => disks[osd] ?? [])) disk.kb_used += SHARD_KB;
  const df = { pools: [{ id: pool.pool, stats: { stored: 8 * PGS * SHARD_KB * 1024 } }] };
  return [osdDump, crushDump, { nodes: disks }, df];
}
