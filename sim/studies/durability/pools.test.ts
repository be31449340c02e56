import { describe, expect, it } from 'vitest';
import { codeOf } from '../../algorithms/codes/code.ts';
import { DAY_MS, HOUR_MS } from '../../base/units.ts';
import { dumpsOf, folderWith, mappingOf, SMALL } from '../what-if/testdata/clusters.ts';
import { assessDurability } from './durability.ts';
import { YEAR_MS } from './model.ts';
import { type DurabilityOptions, questionOf } from './question.ts';

async function assess(options: DurabilityOptions) {
  const question = await questionOf(options, '.');
  return (await assessDurability({ ...question, alternatives: [] }, { years: 300, seed: 1 }, '.', async () => {}))
    .result;
}

const kindsOf = ({ notices }: Awaited<ReturnType<typeof assess>>) => notices.map(({ kind }) => kind);

describe('the pools of a Ceph cluster', () => {
  const drivesOnly = { afr: 0.02, outages: [], repairTime: [DAY_MS] };

  it('each lose data by their own redundancy, on the disks that Ceph maps them to', async () => {
    const result = await assess({ cluster: SMALL, ...drivesOnly });
    const pgs = Object.values(await mappingOf({ cluster: SMALL })).map((osds) => osds.toSorted((a, b) => a - b));
    const triplesOf = (osds: readonly number[]) =>
      osds.length === 3 ? [osds] : osds.map((_, i) => osds.toSpliced(i, 1));
    // Each distinct triple is lost at 3λ³T².
    const riskOf = (...widths: number[]) => {
      const triples = new Set(
        pgs
          .filter(({ length }) => widths.includes(length))
          .flatMap(triplesOf)
          .map(String),
      );
      return triples.size * 3 * 0.02 ** 3 * (DAY_MS / YEAR_MS) ** 2;
    };
    const [{ probability }] = result.durability;
    expect(Number(probability) / riskOf(3, 4)).toBeCloseTo(1, 1);
    expect(result.pools.map(({ name, code }) => `${name} ${code}`).sort()).toEqual(['objects 2+2', 'volumes 3']);
    for (const pool of result.pools) expect(Number(pool.probability) / riskOf(pool.replicas)).toBeCloseTo(1, 1);
    expect(kindsOf(result)).toEqual([]);
  });

  it('have the risk of a small pool with two copies, which loses little', async () => {
    const dumps = dumpsOf(SMALL);
    dumps['osd-dump'].pools[0].size = 2;
    dumps['df'].pools[0].stats.stored = 1e9;
    const { durability, pools } = await assess({ cluster: folderWith(dumps), ...drivesOnly });
    expect(pools[0]).toMatchObject({ name: 'volumes', code: '2' });
    expect(Number(pools[0]?.probability) / Number(durability[0].probability)).toBeCloseTo(1, 1);
    expect(durability[0].lostShare).toBeLessThan(0.001);
  });
});

describe('a store’s waits', () => {
  const ring = [
    '1024 partitions, 2.000000 replicas, 1 regions, 2 zones, 2 devices, 0.00 balance, 0.00 dispersion',
    'Devices:   id region zone ip address:port replication ip:port  name weight partitions balance flags meta',
    ...[1, 2].map((n) => `${n} 1 ${n} 10.0.0.${n}:6200 10.0.0.${n}:6200 d1 100.00 1024 0.00`),
  ];
  const tree = {
    nodes: [
      { id: -9, type: 'root', name: 'default', children: [-3, -4] },
      ...[0, 1].flatMap((n) => [
        { id: -3 - n, type: 'rack', name: `r${n}`, children: [-1 - n] },
        { id: -1 - n, type: 'host', name: `h${n}`, children: [2 * n, 2 * n + 1] },
      ]),
      ...[0, 1, 2, 3].map((id) => ({ id, type: 'osd', name: `osd.${id}`, crush_weight: 1, reweight: 1 })),
    ],
  };

  /** The repair time at which two domains that fail at this rate have the estimated risk, 2λ²T. */
  async function hoursOf(listing: unknown, options: DurabilityOptions) {
    const cluster = `${folderWith({ listing })}/listing`;
    const [{ probability }] = (await assess({ cluster, code: [codeOf(1, 1)], ...options })).durability;
    return (Number(probability) / (2 * 0.01 ** 2)) * (YEAR_MS / HOUR_MS);
  }
  const destroying = (scope: 'host' | 'rack') => ({ afr: 0, outages: [{ scope, perYear: 0.01, share: 1 }] });

  it('add a day in Swift for a host, and none for a drive', async () => {
    expect(await hoursOf(ring.join('\n'), { afr: 0.01, outages: [] })).toBeCloseTo(6, 0);
    expect(await hoursOf(ring.join('\n'), destroying('host'))).toBeCloseTo(30, 0);
  });

  it('add a day in Ceph for a whole rack, unless the user gives the whole time', async () => {
    expect(await hoursOf(tree, destroying('rack'))).toBeCloseTo(30, 0);
    expect(await hoursOf(tree, { ...destroying('rack'), repairTime: [6 * HOUR_MS] })).toBeCloseTo(6, 0);
  });
});
