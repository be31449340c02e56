import { describe, expect, it } from 'vitest';
import { ask, dumpsOf, folderWith, mappingOf, RULES, SMALL, withScripts } from '../testdata/clusters.ts';

const idOf = (name: string | null) => Number(name?.slice('osd.'.length));

describe('a plan', () => {
  it('reaches the fullest disk of osdmaptool with at most 60 % of its 5.16 TB', async () => {
    const { result } = await ask({ cluster: SMALL, balance: 0.6142 });
    expect(result.fullest.percent).toBeLessThanOrEqual(61.42);
    expect(result.bytesToMove).toBeLessThan(0.6 * 5.158e12);
    expect(result.plan?.curve.at(-1)).toEqual({ bytes: result.bytesToMove, percent: result.fullest.percent });
  });

  it('is empty for a goal that is met, and comes near the mean of 60 % for one below it', async () => {
    expect((await ask({ cluster: SMALL, balance: 0.8 })).result.moves).toEqual([]);
    expect((await ask({ cluster: SMALL, balance: 0.1 })).result.fullest.percent).toBeLessThan(60.5);
  });

  it('makes a drain fit without moving more', async () => {
    const { result } = await ask({ cluster: SMALL, drain: ['host03'], balance: 0.85 });
    expect(result.fits).toBe(true);
    expect(result.bytesToMove).toBeLessThanOrEqual(result.plan?.without.bytesToMove ?? 0);
  });

  it('moves no PG that lacks a disk, and counts no room that Ceph would not free', async () => {
    const dumps = dumpsOf(SMALL);
    dumps['osd-dump'].osds[6].up = 0;
    const cluster = folderWith(dumps);
    const mapping = await mappingOf({ cluster });
    const isShort = ({ partition }: { partition: string }) => mapping[partition]?.includes(6);
    const { moves } = (await ask({ cluster, balance: true })).result;
    expect([moves.length > 0, moves.filter(isShort)]).toEqual([true, []]);
    const percentsOf = async (folder: string) =>
      (await ask({ cluster: folder, reweight: [{ target: 'osd.17', factor: 0.5 }] })).result.disks[17]?.percent ?? 0;
    expect(await percentsOf(cluster)).toBeGreaterThan((await percentsOf(SMALL)) + 1);
  });

  it('keeps to a pool, or to a class', async () => {
    const movesOf = async (limit: object) => (await ask({ cluster: RULES, balance: true, ...limit })).result.moves;
    expect(new Set((await movesOf({ pool: ['2'] })).map(({ partition }) => partition[0]))).toEqual(new Set('2'));
    expect(
      new Set((await movesOf({ class: 'ssd' })).flatMap(({ from, to }) => [idOf(from) % 3, idOf(to) % 3])),
    ).toEqual(new Set([2]));
  });

  it('uses the bytes that it may move, and no more', async () => {
    const { bytesToMove } = (await ask({ cluster: SMALL, balance: true, maxBytes: 1e12 })).result;
    expect(bytesToMove).toBeLessThanOrEqual(1e12);
    expect(bytesToMove).toBeGreaterThan(0.9e12);
  });

  it('states a usable capacity that brings the first disk to the full ratio', async () => {
    const { result, scripts } = await ask({ cluster: SMALL, balance: true });
    const mapping = await mappingOf({ cluster: withScripts(SMALL, [scripts['plan.sh'] ?? '']) });
    const coded = Object.values(mapping).filter(({ length }) => length === 4);
    const shardBytes = (result.plan?.pools[1]?.after.usableBytes ?? 0) / coded.length / 2;
    const fills = result.disks.map(
      ({ percent, capacityBytes }, osd) =>
        percent + (100 * shardBytes * coded.filter((osds) => osds.includes(osd)).length) / capacityBytes,
    );
    expect(Math.max(...fills)).toBeCloseTo(95, 5);
  });

  it.each([{}, { drain: ['osd.7'] }])(
    'keeps rule, class and room at each move, and can be undone: %j',
    async (change) => {
      const { result, scripts } = await ask({ cluster: RULES, ...change, balance: true });
      const mapping = await mappingOf({ cluster: RULES });
      const unplanned = await mappingOf({ cluster: RULES, ...change });
      const fills = result.disks.map(({ percentBefore }) => percentBefore);
      // By pool, the OSDs in each domain that its rule names: 9 in a rack, 3 in a host.
      const domainSizes = [[], [9, 3], [9, 3], [3], [9], [3, 1]];
      const spreadOf = (pg: string, osds = mapping[pg]) =>
        domainSizes[Number(pg[0])]?.map((size) =>
          Array.from(Map.groupBy(osds ?? [], (osd) => Math.floor(osd / size)).values(), ({ length }) => length).sort(),
        );
      expect(result.fullest.percent).toBeLessThan(60);
      for (const { partition, bytes, ...move } of result.moves) {
        const from = idOf(move.from);
        const to = idOf(move.to);
        const spread = spreadOf(partition);
        mapping[partition] = mapping[partition]?.map((osd) => (osd === from ? to : osd)) ?? [];
        for (const [osd, added] of [
          [from, -bytes],
          [to, bytes],
        ] as const)
          fills[osd] = (fills[osd] ?? 0) + (100 * added) / (result.disks[osd]?.capacityBytes ?? 0);
        // Some of the random upmaps break their rule, until the change makes the monitor drop them.
        expect([spread, spreadOf(partition, unplanned[partition])], partition).toContainEqual(spreadOf(partition));
        expect(fills[to]).toBeLessThan(90);
        // The last pool's rule names no class, so its shards may change it.
        if (!partition.startsWith('5.')) expect(to % 3 === 2).toBe(from % 3 === 2);
      }
      const [plan = '', undo = ''] = Object.values<string>(scripts);
      const planned = await mappingOf({ cluster: withScripts(RULES, [plan]), ...change });
      for (const [pg, osds] of Object.entries(planned)) expect(osds.toSorted(), pg).toEqual(mapping[pg]?.toSorted());
      expect(await mappingOf({ cluster: withScripts(RULES, [plan, undo]), ...change })).toEqual(unplanned);
    },
  );
});
