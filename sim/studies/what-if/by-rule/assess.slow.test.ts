import { sum } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { HOUR_MS } from '../../../base/units.ts';
import { assessListing } from '../listing/assess.ts';
import type { WhatIfQuestion } from '../question.ts';
import type { WhatIf } from '../result.ts';
import { folderWith, unzipped } from '../testdata/clusters.ts';
import { cassandraRing, garageLayout, hdfsReport, UNEQUAL_RING } from '../testdata/listings.ts';
import { headlineAndReason } from '../words/headline.ts';

interface Recorded {
  readonly files: Record<string, string>;
  readonly question: Partial<WhatIfQuestion>;
  readonly real: { fits: boolean; bytesMoved?: number; fullestPercent?: number; usableBytes?: number };
}

/**
 * Random clusters with one random change each: as Garage 2.2.0 laid them out, and as the ring builder of Swift 2.30.1
 * left them after up to 12 rebalances. Bytes and fills are the real partitions at an assumed size.
 */
const REAL: Record<string, Recorded> = JSON.parse(unzipped('sim/studies/what-if/testdata/real-stores.json.gz'));

/** The error of the fullest fill in points, and the range of the real bytes moved over those said. */
const TOLERANCES = {
  garage: { points: 0.1, moved: [1, 1.14] },
  swift: { points: 1.55, moved: [0.99, 4.75] },
} as const;

const GIB = 2 ** 30;
const times = <T>(length: number, make: (n: number) => T) => Array.from({ length }, (_, i) => make(i + 1));
const kindsOf = ({ notices }: WhatIf) => notices.map(({ kind }) => kind);
const fillsOf = ({ disks }: WhatIf) => disks.map(({ percent }) => Math.round(percent));

async function ask(files: Record<string, string>, change: Partial<WhatIfQuestion>) {
  const cluster = `${folderWith(files)}/listing.txt`;
  return (await assessListing({ cluster, ...change }, '.', async () => {})).result;
}

function recorded(name: string) {
  return ask(REAL[name]?.files ?? {}, REAL[name]?.question ?? {});
}

/** Nodes es-1, es-2, … by their shards, used and total GiB, with zones if these are given. */
function elasticsearch(nodes: readonly (readonly [number, number, number])[], zones = '') {
  const rows = nodes.map(([shards, used, total], i) => `${shards} ${used}gb ${used}gb ${total}gb es-${i + 1}`);
  const attributes = [...zones].map((value, i) => ({ node: `es-${i + 1}`, attr: 'zone', value }));
  return {
    'listing.txt': ['shards disk.indices disk.used disk.total node', ...rows].join('\n'),
    'more.json': JSON.stringify(attributes),
  };
}

describe.each(Object.entries(TOLERANCES))('%s', (store, { points, moved: [least, most] }) => {
  const names = Object.keys(REAL).filter((name) => name.startsWith(store));

  it.each(names)('ends as the real program did: %s', async (name) => {
    const result = await recorded(name);
    const { fits, bytesMoved = 0, fullestPercent = 0, usableBytes } = REAL[name]?.real ?? {};
    expect(result).toMatchObject({ fits, placement: 'rule', listing: { seeds: 1 } });
    expect(kindsOf(result)).not.toContain('start-unsettled');

    expect(Math.abs(result.fullest.percent - fullestPercent)).toBeLessThan(points);
    expect(bytesMoved).toBeGreaterThanOrEqual((least - 0.001) * result.bytesToMove);
    expect(bytesMoved).toBeLessThanOrEqual(most * result.bytesToMove);
    if (usableBytes) expect((result.usableBytes ?? 0) / usableBytes).toBeCloseTo(1, 3);
  });

  it('lists moves that lead to the end state', async () => {
    const { moves, disks, bytesToMove, shardsToMove } = await recorded(names[0] ?? '');
    expect([moves.length, sum(moves.map(({ bytes }) => bytes))]).toEqual([shardsToMove, bytesToMove]);
    for (const { name, percent, percentBefore, capacityBytes } of disks) {
      const gained = sum(moves.map(({ from, to, bytes }) => bytes * (Number(to === name) - Number(from === name))));
      expect(percentBefore + (100 * gained) / capacityBytes).toBeCloseTo(percent, 3);
    }
  });
});

describe('Swift', () => {
  const swift = (change: Partial<WhatIfQuestion>) =>
    ask({ 'listing.txt': UNEQUAL_RING }, { stored: '60%', capacity: 4e12, ...change });
  const target = '192.0.2.6/d0';

  it('starts from the listed partitions, and moves at least the gains', async () => {
    const result = await swift({ drain: [target] });
    for (const { percentBefore } of result.disks) expect(percentBefore).toBeCloseTo(60, 0);
    expect(headlineAndReason(result, { cluster: '' }).headline).toContain('moves at least 2.4 TB in at least');
  });

  it('gives a disk of half its weight half the share', async () => {
    const { disks } = await swift({ reweight: [{ target, factor: 0.5 }] });
    expect(disks.find(({ name }) => name === target)?.percent).toBeCloseTo((30 * 6) / 5.5, 0);
  });

  it('gives the fill at which the data does not fit', async () => {
    const { fits, fullest } = await swift({ drain: [target], stored: '85%' });
    expect([fits, Math.round(fullest.percent)]).toEqual([false, 102]);
  });

  it('doubts a start at which a disk is more than full', async () => {
    const files = { 'listing.txt': UNEQUAL_RING.replace('100.00', '50.00') };
    const { notices } = await ask(files, { stored: '60%', capacity: 4e12, drain: [target] });
    const facts = { disk: '192.0.2.1/d0', percent: expect.closeTo(110) };
    expect(notices).toContainEqual({ kind: 'start-overfull', severity: 'decisive', facts });
  });
});

describe('Garage', () => {
  const losing = (layout: string, ...lose: string[]) => ask({ 'listing.txt': layout }, { stored: '30%', lose });

  it('doubts the assumed copies if its rule would not give the listed layout', async () => {
    const result = await losing(garageLayout('aabbc'), 'n1');
    expect(kindsOf(result)).toEqual(expect.arrayContaining(['listing-lacks', 'start-unsettled']));
  });

  it('refuses a layout with fewer zones than its redundancy', async () => {
    const refusal = { tooFew: 'zones', found: 2, needed: 3 };
    expect(await losing(garageLayout('aabbcc', 3), 'zone:c')).toMatchObject({ fits: false, bytesToMove: 0, refusal });
  });

  it('loses nothing with a whole zone, and stops writes with two', async () => {
    const layout = garageLayout('aabbcc');
    expect((await losing(layout, 'zone:a')).health).toEqual({ degraded: 256, inactive: 0, lost: 0, unplaced: 0 });
    expect((await losing(layout, 'zone:a', 'zone:b')).health).toMatchObject({ inactive: 256, lost: 0 });
  });

  it('spreads copies no further than the zone redundancy demands', async () => {
    // Garage 2.2.0 gave these zones two copies of 56, 57 and 62 partitions.
    const { health } = await losing(garageLayout('aaabbbccc', 2), 'zone:a');
    expect(health).toMatchObject({ inactive: expect.closeTo(58, -1), lost: 0 });
    // With a redundancy of 1, it put 26 to 31 partitions wholly into each zone.
    expect((await losing(garageLayout('aaabbbccc', 1), 'zone:a')).health.lost).toBeCloseTo(28.5, -0.8);
  });

  it('gives a new zone its part', async () => {
    const adding = (under: string) =>
      ask({ 'listing.txt': garageLayout('abc') }, { stored: '40%', add: [{ like: 'n1', count: 1, under }] });
    expect(fillsOf(await adding('zone:d'))).toEqual([30, 30, 30, 30]);
    await expect(adding('d')).rejects.toThrow('a new zone:NAME');
  });
});

describe('Elasticsearch', () => {
  const four = times(4, () => [40, 400, 1000] as const);

  it('has a leaving node send its primaries itself', async () => {
    const files = elasticsearch(times(30, () => [400, 1000, 4000] as const));
    const hours = async (change: object) =>
      ((await ask(files, { code: '2', ...change })).duration?.fast.ms ?? 0) / HOUR_MS;
    const sendingAll = (1000 * 1024) / 40 / 3600;
    expect(await hours({ drain: ['es-7'] })).toBeCloseTo(sendingAll / 2, 2);
    // Each of the others sends and receives a 29th.
    expect(await hours({ lose: ['es-7'] })).toBeCloseTo((2 * sendingAll) / 29, 1);
  });

  it('keeps shards within their zone, and says if it does not know the zones', async () => {
    const change = { code: '2', drain: ['es-1'] };
    const zoned = await ask(elasticsearch(four, 'aabb'), change);
    const plain = await ask(elasticsearch(four), change);
    expect([fillsOf(zoned), fillsOf(plain).sort()]).toEqual([
      [0, 80, 40, 40],
      [0, 53, 53, 54],
    ]);
    expect([zoned, plain].map((each) => kindsOf(each).includes('listing-lacks'))).toEqual([false, true]);
  });

  it('cannot drain a whole zone of two, but repairs its loss', async () => {
    const files = elasticsearch(four, 'aabb');
    expect((await ask(files, { code: '2', drain: ['zone:a'] })).refusal).toEqual({
      tooFew: 'nodes-in-zones',
      zones: 2,
    });
    expect(fillsOf(await ask(files, { code: '2', lose: ['zone:a'] }))).toEqual([0, 0, 80, 80]);
  });

  it('assumes the default of two copies, and says so', async () => {
    const result = await ask(elasticsearch(four, 'aabb'), { drain: ['es-1'] });
    expect(fillsOf(result)).toEqual([0, 80, 40, 40]);
    expect(result.notices.find(({ kind }) => kind === 'listing-lacks')?.facts).toMatchObject({ defaultCopies: 2 });
  });

  it('moves the shards that have a place, even if others have none', async () => {
    const zoned = await ask(elasticsearch(four, 'aabb'), { code: '2', drain: ['zone:a', 'es-3'] });
    expect([zoned.fits, fillsOf(zoned), zoned.bytesToMove / GIB]).toEqual([false, [40, 40, 0, 80], 400]);
    expect(new Set(zoned.moves.map(({ from, to }) => `${from} ${to}`))).toEqual(new Set(['es-3 es-4']));
    const plain = await ask(elasticsearch(times(4, () => [30, 300, 1000] as const)), {
      code: '3',
      lose: ['es-1', 'es-2'],
    });
    expect([plain.fits, plain.fullest.percent, plain.health.unplaced]).toEqual([false, 40, 40]);
  });

  it('takes awareness to be off if the listed shards break it', async () => {
    const { notices } = await ask(elasticsearch(four, 'abbb'), { code: '2', drain: ['es-1'] });
    expect(notices.find(({ kind }) => kind === 'awareness')?.facts).toMatchObject({ isOn: false });
  });

  it('stops a small node once it is past the watermark, and gives the rest to the others', async () => {
    const result = await ask(elasticsearch([[40, 400, 500], ...four]), { code: '2', lose: ['es-5'] });
    expect([result.fits, fillsOf(result).sort()]).toEqual([true, [0, 52, 52, 53, 86]]);
  });

  it('loses the shards that two lost nodes share', async () => {
    const { health, bytesToMove } = await ask(elasticsearch(times(6, () => [500, 500, 1000] as const)), {
      code: '2',
      lose: ['es-1', 'es-2'],
    });
    // Each of a node's 500 shards has its other copy on one of five nodes.
    expect(Math.abs(health.lost - 100)).toBeLessThan(10);
    expect(bytesToMove / GIB).toBeCloseTo(1000 - 2 * health.lost, -1);
  });

  it.each([
    [870, 400, 87],
    [1000, 400, 90],
    [1000, 680, 100],
  ])('drains past a node of %i GiB beside others of %i, and leaves it at %i percent', async (full, used, percent) => {
    const nodes = [[100, full, 1000] as const, ...times(5, () => [100, used, 1000] as const)];
    const result = await ask(elasticsearch(nodes), { drain: ['es-6'] });
    expect([result.fits, fillsOf(result)[0]]).toEqual([true, percent]);
  });

  it('has a generic node in all tiers, and no verdict if its own shards fit into only one', async () => {
    const rows = ['600gb a his', '600gb b his', '600gb c his', '800gb d w', '800gb e w', '600gb f dim'];
    const files = {
      'listing.txt': ['disk.total disk.used node node.role', ...rows.map((row) => `1000gb ${row}`)].join('\n'),
    };
    expect(fillsOf(await ask(files, { drain: ['a'] }))).toEqual([0, 80, 80, 80]);
    expect(await ask(files, { drain: ['f'] })).toMatchObject({ fits: null, undecided: [{ about: 'tiers' }] });
    expect((await ask(files, { drain: ['f'], class: 'warm' })).fits).toBe(false);
  });

  it('moves no more than the excess for --balance', async () => {
    const result = await ask(elasticsearch([[40, 400, 500], ...four]), { code: '2', balance: 0.6 });
    expect([result.fullest.percent, result.bytesToMove / GIB]).toEqual([60, 100]);
  });
});

describe('HDFS', () => {
  const hdfs = (racks: readonly number[], change: Partial<WhatIfQuestion>) =>
    ask({ 'listing.txt': hdfsReport(racks, 45) }, change);
  const adding = (under?: string) => ({ add: [{ like: 'r1n1', count: 1, under }] });

  it.each([
    // Each neighbour gets a fifth of the single copies, and a third of the paired ones: 13 / 45 in all.
    [[3, 3, 3], { drain: ['r1n1'] }, [0, 58, 58, 48, 48, 48, 48, 48, 48]],
    [[3, 3, 3], { drain: ['r1n1'], code: '2', stored: '50%' }, [0, 60, 60, 55, 55, 55, 55, 55, 55]],
    // The small rack has just one copy of each block, and must keep it.
    [[2, 4], { drain: ['r1n1'] }, [0, 90, 45, 45, 45, 45]],
    [[1, 1, 1, 1], { lose: ['r1n1'] }, [0, 60, 60, 60]],
    [[2, 2], adding(), [45, 45, 45, 45, 0]],
    [[2, 2], { ...adding(), balance: true as const }, [36, 36, 36, 36, 36]],
    [[4], adding('rack:new'), [30, 30, 30, 30, 60]],
  ])('with racks of %j ends %j at %j', async (racks, change, fills) => {
    expect(fillsOf(await hdfs(racks, change))).toEqual(fills);
  });

  it.each([
    [['r1'], 0],
    [['r1', 'r2'], 1 / 3],
    [['r1n1', 'r2n1', 'r3n1'], 0],
    [['r1n1', 'r1n2', 'r3n1'], 1 / 54],
  ])('loses with %j the share %f', async (lose, share) => {
    const { lostShare = 0, undecided } = await hdfs([3, 3, 3], { lose });
    expect([lostShare, undecided]).toEqual([expect.closeTo(share, 6), undefined]);
  });

  it('is read from a folder that has one listing', async () => {
    const from = (files: Record<string, string>) => assessListing({ cluster: folderWith(files) }, '.', async () => {});
    expect((await from({ a: hdfsReport([3]), notes: 'to do' })).result.listing?.system).toBe('HDFS');
    await expect(from({ a: hdfsReport([3]), b: UNEQUAL_RING })).rejects.toThrow('one of its files a, b');
  });
});

describe('Cassandra', () => {
  const cassandra = (listing: string, change: Partial<WhatIfQuestion>) =>
    ask({ 'listing.txt': listing }, { capacity: 1000 * GIB, ...change });
  const two = cassandraRing('aaaa', { tokens: 8 }) + cassandraRing('aaa', { name: 'w', tokens: 8, copies: 2 });

  it.each([
    ['the next three tokens', cassandraRing('aaaaaa'), 'n5', [80, 80, 60, 60, 0, 80]],
    ['its rack', cassandraRing('abcabc', { tokens: 4 }), 'n1', [0, 60, 60, 120, 60, 60]],
    ['any rack, if the ownership ignores racks', cassandraRing('aaabbc'), 'n5', [80, 80, 60, 60, 0, 80]],
    ['its datacenter', two, 'n1', [0, 80, 80, 80]],
    ['its datacenter of two copies', two, 'w1', [0, 90, 90]],
  ])('gives a drained node’s data to %s', async (_, listing, node, fills) => {
    const result = await cassandra(listing, { drain: [node] });
    expect([fillsOf(result), result.isEstimate]).toEqual([fills, undefined]);
  });

  it('refuses a drain below the copies of a datacenter, and answers for one at a time', async () => {
    expect((await cassandra(two, { drain: ['w1', 'w2'] })).refusal).toEqual({ tooFew: 'nodes', found: 1, needed: 2 });
    await expect(cassandra(two, { drain: ['n1', 'w1'] })).rejects.toThrow('one datacenter at a time');
  });

  it('loses a range only with its three nodes', async () => {
    const losing = (...lose: string[]) => cassandra(cassandraRing('aaaaaaaa'), { lose });
    expect((await losing('n8', 'n1', 'n2')).lostShare).toBeCloseTo(1 / 8);
    expect(await losing('n1', 'n2', 'n4')).toMatchObject({ health: { lost: 0, inactive: 3 } });
  });

  it.each([
    [{ drain: ['n1'] }, 'the data fits'],
    [{ lose: ['n1', 'n2', 'n3'] }, 'data is lost'],
  ])('has no verdict on %j where unlisted tokens decide', async (change, question) => {
    const result = await cassandra(cassandraRing('aaaaaaaaaa', { tokens: 2 }), change);
    expect(headlineAndReason(result, { cluster: '' }).headline).toContain(`cannot tell whether ${question}`);
  });
});

describe('growth', () => {
  const growth = { bytes: 1e12, days: 1 };

  it.each([
    // Each old node has 4 TB of room, and gets a quarter of the new data, or a sixth beside two new nodes.
    [[4], {}, 16],
    [[4], { add: [{ like: 'r1n1', count: 2, under: undefined }] }, 24],
    [[2, 2], { add: [{ like: 'r1n1', count: 2, under: 'rack:new' }] }, 24],
    // A node of a small rack gets 11 of 108 copies.
    [[6, 3, 3], {}, (4 * 108) / 11],
    // A rack of one node gets a copy of each block.
    [[2, 1], {}, 12],
  ])('gives HDFS’s new blocks to old and new nodes alike: racks of %j, %j', async (racks, change, days) => {
    const result = await ask({ 'listing.txt': hdfsReport(racks) }, { ...change, growth });
    expect(result.growth?.daysToLimit).toBeCloseTo(days, 3);
    expect(result.growth?.stages.at(-1)?.curve.at(-1)?.percent).toBeCloseTo(90, 3);
  });

  it('lets a loss fit in Elasticsearch although a bystander is full', async () => {
    const nodes = elasticsearch([[100, 870, 1_000], ...times(4, () => [100, 400, 1_000] as const)]);
    const result = await ask(nodes, { growth: { bytes: GIB, days: 1 } });
    expect(result.growth?.daysToLimit).toBe(0);
    expect(result.growth?.hostLoss?.days).toBeCloseTo(4 * 850 - 2_470, -1);
  });
});
