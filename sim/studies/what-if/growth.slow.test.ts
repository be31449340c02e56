import { describe, expect, it } from 'vitest';
import { sumOf } from '../../base/collections.ts';
import type { WhatIfQuestion } from './question.ts';
import { ask as askListing } from './testdata/ask-listing.ts';
import { ask, dumpsOf, folderWith, SMALL } from './testdata/clusters.ts';
import { cephTree } from './testdata/drawn-clusters.ts';
import { whatIfStudy } from './words/answer.ts';

const DAILY = { share: 0.01, days: 1 };

async function growthOf(question: Partial<WhatIfQuestion>) {
  const { result } = await ask({ cluster: SMALL, growth: DAILY, ...question });
  if (result.growth === undefined) throw new Error('no growth');
  return { ...result.growth, result };
}

/** The dumps of small-24, with its data multiplied by `factor`. */
function grown(factor: number): string {
  const scaled = (key: string, value: unknown) =>
    typeof value === 'number' && /^(kb_used|stored|bytes_used|num_bytes)/.test(key)
      ? Math.round(value * factor)
      : value;
  return folderWith(JSON.parse(JSON.stringify(dumpsOf(SMALL), scaled)));
}

describe('growth', () => {
  it('compounds a percentage, from 75.5 to 90 %', async () => {
    const { daysToLimit, disk, hostLoss } = await growthOf({});
    expect([daysToLimit, disk]).toEqual([expect.closeTo(17.7, 1), 'osd.17']);
    expect(hostLoss).toMatchObject({ host: 'host04', days: 0 });
  });

  it.each([
    [1, /^whichever of the 6 hosts is lost, the data does not fit even today$/],
    [0.92, /^for [1-5] of the 6 hosts \(.*host04\), a loss does not fit even today$/],
    [0.7, /^in .*, the data would no longer fit after the loss of host04$/],
  ])('counts the hosts whose loss does not fit, with %d times the data', async (factor, sentence) => {
    const cluster = grown(factor);
    const { result, hostLoss } = await growthOf({ cluster });
    const hosts = [...new Set(result.disks.map(({ host }) => host))];
    const fits = await Promise.all(hosts.map(async (host) => (await ask({ cluster, lose: [host] })).result.fits));
    expect(hostLoss?.share).toEqual({ failing: fits.filter((each) => !each).length, hosts: 6 });
    expect(
      whatIfStudy(result, { cluster, growth: DAILY }, '', []).lines.find(({ label }) => label === 'doubt')?.text,
    ).toMatch(sentence);
  });

  it('shows no before, after or moves if nothing changes', async () => {
    const { lines, details } = whatIfStudy((await growthOf({})).result, { cluster: SMALL, growth: DAILY }, '', []);
    expect(lines[0]?.text).toMatch(/^evenly filled disks would last/);
    expect(details).toMatchObject([{ head: ['disk', 'host', 'size', 'used'] }]);
  });

  it.each([
    ['even', 0],
    ['uneven', 0.05],
  ])('promises no more from balancing than the smallest of three hosts allows: %s disks', async (_, gap) => {
    const hosts = [
      [0.3 - gap, 0.3 + gap, 0.3 - gap, 0.3 + gap],
      [0.4 - gap, 0.4 + gap, 0.4],
      [0.6 - gap, 0.6 + gap],
    ];
    const disks = hosts.flatMap((fills, host) =>
      fills.map((used) => ({ host, size: 1, used, before: used, state: 'in' as const })),
    );
    const { growth, placement } = await askListing(cephTree(disks), { growth: DAILY, backfillRate: [6e7, 6e7] });
    expect(placement).toBe('rule');
    expect(60 * 1.01 ** Number(growth?.daysToAllFull)).toBeCloseTo(90, 1);
  });

  it('names the day from which no balancing within Ceph’s rules makes room', async () => {
    const remove = ['host01', 'host02', 'osd.8', 'osd.9', 'osd.10'];
    const { daysToAllFull } = await growthOf({ cluster: grown(0.1), remove });
    const missingAfter = async (days: number) =>
      (await ask({ cluster: grown(0.1 * 1.01 ** (daysToAllFull + days)), remove })).result.bytesMissing;
    expect(await missingAfter(-0.5)).toBe(0);
    expect(await missingAfter(0.5)).toBeGreaterThan(0);
  });

  it('counts no drained disk as room to grow into', async () => {
    const { daysToAllFull, result } = await growthOf({ cluster: grown(0.5), drain: ['osd.0'] });
    const disks = result.disks.filter(({ isIn }) => isIn);
    const mean = sumOf(disks, (disk) => disk.percent * disk.capacityBytes) / sumOf(disks, (disk) => disk.capacityBytes);
    expect(mean * 1.01 ** daysToAllFull).toBeCloseTo(result.limitPercent, 6);
  });

  it('spreads bytes over the disks as their data is spread', async () => {
    const { daysToLimit, percent, result } = await growthOf({ growth: { bytes: 7e12, days: 7 }, limit: 0.8 });
    const stored = result.disks.reduce((sum, disk) => sum + (disk.capacityBytes * disk.percent) / 100, 0);
    expect(daysToLimit).toBeCloseTo(((80 / percent - 1) * stored) / 1e12, 6);
  });

  it('names the day from which the loss of a host no longer fits', async () => {
    const { hostLoss } = await growthOf({ cluster: grown(0.7) });
    const fitsAfter = async (days: number) => {
      const cluster = grown(0.7 * 1.01 ** ((hostLoss?.days ?? 0) + days));
      return (await ask({ cluster, lose: [hostLoss?.host ?? ''] })).result.fits;
    };
    expect(hostLoss?.days).toBeGreaterThan(10);
    expect([await fitsAfter(-0.2), await fitsAfter(0.2)]).toEqual([true, false]);
  });

  it('tells a loss that too few hosts cannot repair from one that overfills', async () => {
    const { hostLoss } = await growthOf({ cluster: grown(0.2), remove: ['host01', 'host02'] });
    expect(hostLoss).toMatchObject({ days: 0, isUnplaced: true });
  });

  it('says what a change and a plan each buy, and if the disks are full before the moves end', async () => {
    const { stages, daysToLimit, result } = await growthOf({
      add: [{ like: 'host06', count: 1, under: undefined }],
      balance: true,
      growth: { share: 0.1, days: 1 },
    });
    const daysFrom = (percent = 0) => expect.closeTo(Math.log(90 / percent) / Math.log(1.1), 1);
    expect(stages).toMatchObject([
      { name: 'now', daysToLimit: daysFrom(75.5) },
      { name: 'change', daysToLimit: daysFrom(result.plan?.without.fullestPercent) },
      { name: 'plan', daysToLimit: daysFrom(result.fullest.percent) },
    ]);
    expect(daysToLimit).toBe(stages[2]?.daysToLimit);
    expect(result.notices.map(({ kind }) => kind)).toContain('full-before-moved');
  });
});
