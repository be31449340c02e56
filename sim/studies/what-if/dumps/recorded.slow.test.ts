import { describe, expect, it } from 'vitest';
import type { WhatIfQuestion } from '../question.ts';
import { ask, folderWith, RULES, recorded } from '../testdata/clusters.ts';
import { eachLossStudy } from '../words/each-loss.ts';
import { headlineAndReason } from '../words/headline.ts';
import { assessEachLoss } from './each-loss.ts';

/** The expected values are what Ceph or `crushtool` did next, or arithmetic. */
async function answer(dumps: string | Record<string, unknown>, change: Partial<WhatIfQuestion> = {}) {
  const question = { cluster: folderWith(typeof dumps === 'string' ? recorded(dumps) : dumps), ...change };
  const { result } = await ask(question);
  const { headline, lines } = headlineAndReason(result, question);
  return {
    ...result,
    headline: [headline, ...lines.map(({ text }) => text)].join('. '),
    kinds: result.notices.map(({ kind }) => kind),
  };
}

describe('a cluster in motion', () => {
  it.each([{}, { 'pg-dump': undefined }])('loses the PGs that a repair has not reached: %o', async (files) => {
    const { health, headline } = await answer({ ...recorded('lose-during-repair'), ...files }, { lose: ['h0', 'h5'] });
    expect(health).toMatchObject({ lost: 10, inactive: 62, degraded: 162 });
    expect(headline).toMatch(/^[^.]*data is lost[^.]*\. another 62 PGs would be inactive\. .*not fit.*once unpaused/);
  });

  it('is stuck, and is freed with no further moves', async () => {
    expect(await answer('stuck-toofull')).toMatchObject({
      fits: false,
      balanceFits: true,
      fullest: { name: 'osd.4', percent: expect.closeTo(103.6, 0) },
      health: { degraded: 13 },
      underWay: { shardsToMove: 13, bytesToMove: 17563648, tooFull: 13 },
    });
    expect(await answer('stuck-toofull', { balance: 0.9 })).toMatchObject({
      fits: true,
      shardsToMove: 13,
      notices: [],
    });
  });

  it('counts a partly copied shard once in the fill of its target', async () => {
    const dumps = recorded('stuck-toofull');
    const { disks, moves } = await answer(dumps);
    const { partition, to, bytes } = moves[0] ?? { partition: '', to: '', bytes: 0 };
    const pg = dumps['pg-dump'].pg_stats.find(({ pgid }: { pgid: string }) => pgid === partition);
    Object.assign(pg.stat_sum, { num_objects: 8, num_objects_degraded: 2 });
    dumps['osd-df-tree'].nodes.find(({ id }: { id: number }) => `osd.${id}` === to).kb_used += (0.75 * bytes) / 1024;
    const fillOf = (all: typeof disks) => all.find(({ name }) => name === to)?.percent ?? Number.NaN;
    expect(bytes).toBeGreaterThan(0);
    expect(fillOf((await answer(dumps)).disks)).toBeCloseTo(fillOf(disks), 3);
  });

  it('shows clients the repair of shards whose disk is already gone', async () => {
    const during = (await ask({ cluster: folderWith(recorded('stuck-toofull')) })).scene()?.during;
    expect(during?.transfers).toMatchObject([{ from: during?.down[0] }]);
  });

  it('believes Ceph that a target is too full', async () => {
    const dumps = recorded('stuck-toofull');
    for (const disk of dumps['osd-df-tree'].nodes) disk.kb *= 1.2;
    expect((await answer(dumps)).headline).toMatch(/^The data would fit, but 13 PGs may stay in backfill_toofull/);
  });

  it('takes a split to its target, whether it is under way or asked for', async () => {
    const dumps = recorded('split-under-way');
    const moved = { shardsToMove: 271, bytesToMove: 179208192 };
    expect(await answer(dumps)).toMatchObject(moved);
    dumps['osd-dump'].pools[0].pg_placement_num_target = 155;
    expect(await answer(dumps, { pgNum: [{ pool: 'rep', count: 256 }] })).toMatchObject(moved);
  });

  it('counts an incomplete PG as lost, and doubts where one is in recovery', async () => {
    const dumps = recorded('time-drain-osd');
    dumps['pg-dump'].pg_stats[0].state = 'active+recovery_wait+degraded';
    expect(await answer(dumps)).toMatchObject({ health: { degraded: 1 }, kinds: ['recovering'] });
    dumps['pg-dump'].pg_stats[0].state = 'incomplete';
    expect((await answer(dumps)).health.lost).toBe(1);
  });

  it('knows what a disk holds that `ceph osd df` shows as empty because it is out', async () => {
    const dumps = recorded('straw-a');
    const { disks } = await answer(dumps);
    dumps['osd-dump'].osds[0].weight = 0;
    dumps['osd-dump'].pg_temp = dumps['pg-dump'].pg_stats.map(({ pgid, up }: Record<string, unknown>) => ({
      pgid,
      osds: up,
    }));
    Object.assign(dumps['osd-df-tree'].nodes[0], { kb: 0, kb_used: 0 });
    const back = await answer({ ...dumps, 'pg-dump': undefined }, { reweight: [{ target: '0', factor: 1 }] });
    expect(back.shardsToMove).toBe(0);
    expect(back.disks[0]?.percent).toBeCloseTo(disks[0]?.percent ?? 0);
  });

  it.each([
    ['time-drain-osd', { drain: ['osd.7'] }, 210_300, 46.9],
    ['time-drain-host', { drain: ['h1'] }, 167_400, 136.4],
    ['time-drain-host', { drain: ['h1'], maxBackfills: 3 }, 167_400, 97.2],
    ['time-host-in', { reweight: [{ target: 'h1', factor: 1 }] }, 345_200, 123.8],
  ])('takes as long as Ceph took: %s, %j', async (name, change, rate, seconds) => {
    const { duration } = await answer(name, { ...change, backfillRate: [rate, rate] });
    expect(Math.abs((duration?.fast.ms ?? 0) / 1000 / seconds - 1)).toBeLessThan(0.25);
  });
});

describe('a cluster as it is', () => {
  it.each([
    ['ws-positions', 120],
    ['straw-a', 123],
  ])('is mapped as by crushtool: %s', async (name, shardsToMove) => {
    expect(await answer(name, { drain: ['h1'] })).toMatchObject({ shardsToMove, notices: [] });
  });

  it('fills by compressed sizes', async () => {
    expect((await answer('compressed', { drain: ['1'] })).fullest).toEqual({
      name: 'osd.2',
      percent: expect.closeTo(65.1, 0),
    });
  });

  it('lacks room in one failure domain, however empty the others are', async () => {
    const { bytesMissing, headline } = await answer('three-hosts', { lose: ['0'] });
    expect(bytesMissing / 879609302221).toBeCloseTo(1, 5);
    expect(headline).not.toContain('--balance');
  });

  it('is balanced across classes where its rule names none', async () => {
    expect((await answer('mixed-a', { balance: 0.651 })).fullest.percent).toBeLessThanOrEqual(65.1);
  });

  it('moves once for a removal, and twice for a drain', async () => {
    expect(await answer('remove-osd', { remove: ['7'] })).toMatchObject({ shardsToMove: 95, bytesToMove: 127991808 });
    expect((await answer('remove-osd', { drain: ['7'] })).secondWave).toEqual({
      shardsToMove: 78,
      bytesToMove: 104595456,
    });
  });
});

describe('each loss', () => {
  it('has the figures of that loss alone', async () => {
    const { losses } = await assessEachLoss('rack', { cluster: RULES }, '.', async () => {});
    expect(losses).toHaveLength(5);
    for (const { name, ...figures } of losses)
      expect((await ask({ cluster: RULES, lose: [name] })).result).toMatchObject(figures);
  });

  it('comes worst first, and the answer names the one without harm', async () => {
    const question = { cluster: folderWith(recorded('lose-during-repair')) };
    const result = await assessEachLoss('host', question, '.', async () => {});
    expect(result.losses.map(({ health }) => health.inactive)).toEqual([28, 28, 26, 25, 20, 0]);
    expect(eachLossStudy(result, question, '')).toMatchObject({
      headline: expect.stringContaining('PGs stop serving if you lose any one of 5 hosts'),
      lines: [{ text: expect.stringMatching(/^the worst is h5/) }, { text: 'you can lose h2 without harm' }],
    });
  });
});
