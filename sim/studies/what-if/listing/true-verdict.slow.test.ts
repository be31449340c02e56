import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { sumOf } from '../../../base/collections.ts';
import type { WhatIf } from '../result.ts';
import { ask as askListing } from '../testdata/ask-listing.ts';
import {
  catAllocation,
  cephTree,
  type Disk,
  type Drawn,
  dfsReport,
  disksOf,
  drawnClusters,
} from '../testdata/drawn-clusters.ts';
import { mappedByCrush } from '../testdata/mapped-clusters.ts';
import { headlineAndReason } from '../words/headline.ts';
import { describeUndecided } from '../words/undecided.ts';

const MARGIN = 0.03;

/** Most of these clusters have three copies, and their user says so. */
const ask: typeof askListing = (listing, change) => askListing(listing, { code: '3', ...change });
const hasRoom = ({ used, before, size }: Disk) => Math.max(used, before) < 0.97 * size;
/** A weight that stays asks for the end of what is under way, even if the listing shows nothing. */
const changeOf = ({ losesHost }: Drawn) =>
  losesHost ? { lose: ['host:n0'] } : { reweight: [{ target: 'host:n0', factor: 1 }] };

it.each([
  ['3', 'listed'],
  ['2+1', 'listed'],
  ['3', 'purged'],
])(
  'Ceph’s tree agrees with its mapping at any point of a change: code %s, disks %s',
  { tags: 'full' },
  async (code, kind) => {
    const seen = new Set<boolean | null>();
    const property = fc.property(drawnClusters, async (any) => {
      const ofPurged = kind === 'purged' && ({ hosts: 3, change: 'out', losesHost: false } as const);
      // CRUSH alone leaves the fullest disk far above an even spread.
      const drawn = { ...any, endFill: any.endFill - 0.12, ...ofPurged };
      fc.pre(disksOf(drawn).every(hasRoom));
      const { disks, endFill, isPlaced } = await mappedByCrush(drawn, code !== '3');
      fc.pre(isPlaced && disks.every(hasRoom));
      const tree = cephTree(disks.filter(({ state }) => kind === 'listed' || state === 'in'));
      const { fits, health, undecided = [] } = await ask(tree, { code, ...changeOf(drawn) });
      // The mapping has a place for lost data too.
      fc.pre(health.lost === 0 && undecided.every(({ about }) => about !== 'loss'));
      if (Math.abs(endFill - 0.9) > 0.02) expect(fits).not.toBe(endFill > 0.9);
      seen.add(fits);
    });
    await fc.assert(property, { seed: 148, numRuns: 50, endOnFailure: true });
    expect(seen).toEqual(new Set([true, false, null]));
  },
);

it.each([
  ['Elasticsearch', catAllocation],
  ['HDFS', dfsReport],
])('a listing of %s gets the true verdict at any point of a repair, drain or fill', async (store, print) => {
  const seen = new Set<boolean | null>();
  const property = fc.property(drawnClusters, async (any) => {
    // Only Ceph fills disks by their size.
    const drawn = { ...any, disksPerHost: 1, factors: [] };
    const disks = disksOf(drawn);
    fc.pre(disks.every(hasRoom));
    // For Elasticsearch, the verdict is whether shards find a place, so some must need one.
    const isMoving = drawn.losesHost || disks.some(({ state, used }) => state !== 'in' && used > 0.01);
    fc.pre(store !== 'Elasticsearch' || isMoving);
    const result = await ask(print(disks), {
      ...changeOf(drawn),
      // These listings show neither an excluded node nor a running balancer.
      ...(store === 'Elasticsearch' && drawn.change === 'draining' && { drain: [`n${drawn.hosts - 1}`] }),
      ...(store === 'HDFS' && drawn.change === 'filling' && { balance: true }),
    });
    const limit = store === 'Elasticsearch' ? Math.max(0.85, 1 - 200 / 1024 / drawn.size) : 0.9;
    seen.add(result.fits);
    if (Math.abs(drawn.endFill - limit) > MARGIN) expect(result.fits).toBe(drawn.endFill < limit);
  });
  await fc.assert(property, { seed: 135, numRuns: 300, endOnFailure: true });
  expect(seen).toEqual(new Set([true, false]));
});

const disk = (host: number, used: number) => ({ host, size: 1, used, before: used, state: 'in' }) as const;
const growth = { share: 0.01, days: 30 };
/** Begins a new rack at each of these hosts. */
const inRacks = (tree: string, firstHosts: string) =>
  tree.replaceAll(new RegExp(`.* host n([${firstHosts}])`, 'g'), '-2$1 1.00000 - - - - - rack r$1\n$&');
const kindsOf = ({ notices }: WhatIf) => notices.map(({ kind }) => kind);

it('answers for the device class that fares worst', async () => {
  const disks = [0, 1, 2, 3].flatMap((host) => [disk(host, 0.4), disk(host, 0.4), disk(host, 0.72)]);
  const tree = cephTree(disks).replaceAll(/hdd(?=.* 72\.00)/g, 'ssd');
  expect(await ask(tree, { lose: ['n0'] })).toMatchObject({
    fits: false,
    fullest: { percent: expect.closeTo(96, -0.5) },
  });
  expect(kindsOf(await ask(tree, { lose: ['n0'] }))).not.toContain('classes-at-risk');
  expect(await ask(tree, { lose: ['n0'], class: 'hdd' })).toMatchObject({ fits: true });
  expect(await ask(tree, { lose: ['osd.0'] })).toMatchObject({ fits: true });
  expect(await ask(tree, { drain: ['n0', 'osd.3'] })).toMatchObject({ fits: false });
  expect(await ask(tree, { reweight: [{ target: 'host:n0', factor: 0 }] })).toMatchObject({ fits: false });
  expect((await ask(tree, { growth })).growth?.percent).toBeCloseTo(72, 0);
  expect((await ask(tree, { reweight: [{ target: 'host:n0', factor: 1 }] })).notices[0]?.facts).toEqual({
    name: 'hdd',
    others: [{ name: 'ssd', percent: expect.closeTo(72, 0), bytes: 0 }],
  });
  const withIdleSsd = cephTree([disk(0, 0.002), ...disks]).replace('hdd', 'ssd');
  expect(kindsOf(await ask(withIdleSsd, { lose: ['n0'], backfillRate: [6e7, 6e7] }))).not.toContain('worst-class');
  const withOneSsd = cephTree(disks).replace(/hdd(?=.* 72\.00)/, 'ssd');
  await expect(ask(withOneSsd, { lose: ['n0'] })).rejects.toThrow('leaves no disk of the class ssd in service');
});

it('takes no balancer for granted where the disks are as uneven as CRUSH leaves them', async () => {
  const tree = cephTree([0.91, 0.74, 0.84, 0.72, 0.8, 0.02, 0.03].map((used, host) => disk(host, used)));
  expect(await ask(tree, { lose: ['n1'], backfillRate: [6e7, 6e7] })).toMatchObject({
    fits: null,
    undecided: [{ about: 'backfill', leastPercent: expect.closeTo(68, -0.8) }],
    listing: { hasCapacities: true },
  });
});

it('gives a range for uneven disks whose mean would fit', async () => {
  const tree = cephTree(
    [0.78, 0.62, 0.76, 0.64, 0.63, 0.77, 0.66, 0.75, 0.62, 0.77].map((used, i) => disk(i >> 1, used)),
  );
  const question = { cluster: '', drain: ['n1'], backfillRate: [6e7, 6e7] } as const;
  const { cluster, ...change } = question;
  expect(headlineAndReason(await ask(tree, change), question).headline).toMatch(/a disk reaches 9\d to 1\d\d %/);
});

it.each([
  [3, { lose: ['h1'] }, false],
  [3, { drain: ['h1'] }, false],
  [3, { drain: ['h1'], code: '2+1' }, false],
  [3, { lose: ['h1'], code: '2' }, true],
  [3, { lose: ['h1d1'] }, true],
  [4, { lose: ['h1'] }, true],
  // These shards have always shared hosts.
  [3, { drain: ['h1'], code: '2+2' }, true],
])(
  'needs a host for each copy of a table with %i hosts: after %j, it fits: %s',
  { tags: 'full' },
  async (hosts, change, fits) => {
    const rows = Array.from({ length: hosts }, (_, host) => [1, 2, 3].map((d) => `h${host}d${d},h${host},1TB,20%`));
    const result = await ask(['name,host,capacity,used', ...rows.flat()].join('\n'), change);
    expect([result.fits, result.health.unplaced === 0]).toEqual([fits, fits]);
    const { headline, lines } = headlineAndReason(result, { cluster: '' });
    expect(headline.endsWith('does not fit: each partition needs 3 hosts, with 2 left')).toBe(!fits);
    expect(JSON.stringify(lines)).not.toMatch(/CRUSH|the rest waits/);
  },
);

it.each([
  ['even', [0.3, 0.3], {}],
  ['uneven', [0.2, 0.4], {}],
  ['stated', [0.1, 0.1], { stored: '30%' }],
])('never puts two of Ceph’s copies on one of too few hosts: %s fills', async (_, fills, stated) => {
  const tree = cephTree([0, 1, 2].flatMap((host) => fills.map((used) => disk(host, used))));
  const result = await ask(tree, { lose: ['n2'], drain: ['osd.0'], ...stated });
  expect(result).toMatchObject({
    fits: false,
    refusal: { tooFew: 'hosts', found: 2, needed: 3 },
    fullest: { name: 'osd.1', percent: expect.closeTo(60, -0.5) },
  });
  expect(headlineAndReason(result, { cluster: '' }).headline).toMatch(/each PG needs 3 hosts, with 2 left/);
  expect(await ask(tree, { lose: ['n2'], code: '2', ...stated })).toMatchObject({ fits: true });
});

it.each(['n0', 'r0'])('stops no writes on the loss of %s, although it holds a little over a third', async (lost) => {
  const hosts = lost === 'n0' ? [0, 0, 2, 2, 4, 4] : [0, 1, 2, 3, 4, 5];
  const tree = inRacks(cephTree(hosts.map((host) => disk(host, host < 2 ? 0.51 : 0.5))), '024');
  const result = await ask(tree, { lose: [lost] });
  expect(result.health).toMatchObject({ inactive: 0, lost: 0 });
  expect(result.undecided?.map(({ about }) => about)).toEqual(lost === 'r0' ? ['writes', 'rule'] : undefined);
  expect(result.listedState).toBeUndefined();
});

it('takes a rack’s loss for a loss of data if the rule does not keep racks apart', async () => {
  const tree = inRacks(cephTree([0, 1, 2, 3, 4, 5, 6].map((host) => disk(host, 0.5))), '036');
  expect((await ask(tree, { lose: ['r0'] })).lostShare).toBeCloseTo(1 / 35, 2);
});

it('says that the racks which remain may be too few', async () => {
  const tree = inRacks(cephTree([0, 1, 2, 3, 4, 5].map((host) => disk(host, 0.3))), '024');
  const { fits, undecided } = await ask(tree, { lose: ['r0'] });
  expect(fits).toBeNull();
  expect(undecided).toContainEqual({ about: 'rule', level: 'rack' });
  expect(await ask(tree, { lose: ['r0'], code: '2' })).toMatchObject({ fits: true });
});

it('leaves open the harm that only a rule for racks would prevent', async () => {
  const tree = inRacks(cephTree([0, 1, 2, 3, 4, 5, 6, 7].map((host) => disk(host, 0.3))), '0246');
  const doubts = async (lose: string, code: string) => (await ask(tree, { lose: [lose], code })).undecided;
  expect(await doubts('r0', '2')).toEqual([{ about: 'loss', chance: 0, level: 'rack' }]);
  expect(await doubts('r0', '3')).toEqual([{ about: 'writes', chance: 0, level: 'rack' }]);
  expect(await doubts('n0', '2')).toBeUndefined();
});

it('names the disks of another class if the data does not fit without them', async () => {
  const table = (used: number) =>
    [
      'name,host,class,capacity,used',
      ...[1, 2, 3, 4].map((n) => `d${n},h${n},hdd,4 TB,${used} %`),
      's,h5,sas,4 TB,0 %',
    ].join('\n');
  const noticeAt = async (used: number) =>
    (await ask(table(used), { lose: ['d1'] })).notices.find(({ kind }) => kind === 'classes-left-out');
  expect(await noticeAt(80)).toMatchObject({
    severity: 'decisive',
    facts: { others: [{ name: 's', deviceClass: 'sas' }] },
  });
  expect(await noticeAt(30)).toMatchObject({ severity: 'detail' });
});

it('forecasts no repair for the loss of one of three hosts', async () => {
  const tree = cephTree([0, 0, 1, 1, 2, 2].map((host) => disk(host, 0.3)));
  expect((await ask(tree, { growth })).growth?.hostLoss).toMatchObject({ isUnplaced: true, days: 0 });
});

it('forecasts growth for both ends of a rebuild that the tree does not show', async () => {
  const tree = cephTree([...[0, 1, 2, 3].map((host) => disk(host, 0.6)), { ...disk(4, 0.6), state: 'out' }]);
  const daysFrom = (fill: number) => expect.closeTo((30 * Math.log(0.9 / fill)) / Math.log(1.01), -1.8);
  const result = await ask(tree, { growth });
  expect(result.growth?.daysToLimit).toEqual(daysFrom(0.6));
  // The mean is 75 %. The fullest of four disks gets about one standard deviation more, 3.8 of 130 shards.
  expect(result.notices.find(({ kind }) => kind === 'sooner-unless-rebuilt')?.facts).toEqual({ days: daysFrom(0.78) });
});

it.each([
  ['three', '036', 0],
  ['two', '06', 0],
  ['three unevenly filled', '036', 0.05],
])('ignores %s racks whose bytes show that the rule does not keep them apart', async (_, firstHosts, gap) => {
  const disks = [0, 1, 2, 3, 4, 5, 6].flatMap((host) => [disk(host, 0.5 - gap), disk(host, 0.5 + gap)]);
  const tree = inRacks(cephTree([...disks, { ...disk(6, 0), state: 'out' }]), firstHosts);
  const result = await ask(tree, { lose: ['osd.0'], backfillRate: [6e7, 6e7] });
  expect(result.fits).toBe(true);
  const mean = sumOf(result.disks.slice(1, 6), ({ percent, percentBefore }) => percent - percentBefore) / 5;
  // Within its rack of six, each disk would get a fifth of the lost one.
  expect(mean).toBeLessThan(6);
  expect(kindsOf(result)).toContain('level-not-kept-apart');
});

it('finds what one of three hosts lacks, whether its disk is out or purged', async () => {
  const disks = [0, 0, 0, 0, 1, 1, 1, 1, 2, 2, 2].map((host) => disk(host, 0.72));
  const end = { fits: false, fullestRange: [expect.closeTo(96, -0.5), expect.any(Number)] };
  expect(await ask(cephTree(disks), { drain: ['osd.0'] })).toMatchObject(end);
  const result = await ask(cephTree([...disks, { ...disk(2, 0), state: 'out' }]));
  expect(result).toMatchObject(end);
  expect(headlineAndReason(result, { cluster: '' }).lines.at(-1)?.text).toBe(
    'in the listing, osd.11 is out, and not yet rebuilt',
  );
});

const backfillRate = [6e7, 6e7] as const;
/** Hosts whose disks have these fills. */
const hostsAt = (...hosts: number[][]) => cephTree(hosts.flatMap((fills, host) => fills.map((at) => disk(host, at))));
const WHOLE = [0.66, 0.78, 0.65, 0.79];
const SHORT = [0.64, 0.8, 0.72];

it.each([
  ['a host', hostsAt(WHOLE, WHOLE, SHORT)],
  ['a host that lists it with no weight', `${hostsAt(WHOLE, WHOLE, SHORT)}\n11 hdd 0 0 0 B 0 B 0 0 down osd.11`],
])('finds a purged disk of %s among uneven disks', async (_, tree) => {
  const result = await ask(tree, { backfillRate });
  expect(result).toMatchObject({ placement: 'rule', fits: false });
  // Three disks have room for 2.7 TiB of a copy's 2.88.
  expect(result.bytesMissing / 2 ** 40).toBeCloseTo(0.18, 1);
  expect(result.notices.find(({ kind }) => kind === 'domain-lacks-data')?.facts).toMatchObject({
    names: ['n2'],
    copies: 3,
  });
  expect(JSON.stringify(result)).not.toContain('removed');
  expect(JSON.stringify(headlineAndReason(result, { cluster: '' }))).not.toContain('taken to be rebuilt');
});

it.each([0, 0.2, 0.5])('refills a replaced disk from %d, and leaves its uneven neighbours alone', async (fill) => {
  const result = await ask(hostsAt(WHOLE, WHOLE, [...SHORT, fill]), { backfillRate });
  const bytes = (0.72 - fill) * 2 ** 40;
  const ends = [...WHOLE, ...WHOLE, ...SHORT, 0.72];
  expect(result.disks.map(({ percent }) => percent)).toEqual(ends.map((end) => expect.closeTo(100 * end, -0.4)));
  expect(result.bytesToMove / bytes).toBeCloseTo(1, 1);
  expect(Number(result.duration?.fast.ms) / ((1000 * bytes) / backfillRate[0])).toBeCloseTo(1, 1);
  expect(kindsOf(result)).toContain('shares-kept');
});

it('scatters the shards of a lost disk on a host that also refills a replaced one', async () => {
  const { fullestRange = [0, 0] } = await ask(hostsAt(WHOLE, WHOLE, [...SHORT, 0.2]), { lose: ['osd.8'] });
  expect(fullestRange[1] - fullestRange[0]).toBeGreaterThan(3);
});

it('evens out no uneven disks if too few hosts remain, unless it is asked to', async () => {
  const tree = hostsAt(WHOLE, WHOLE, WHOLE);
  expect((await ask(tree, { drain: ['n2'] })).bytesToMove).toBe(0);
  expect((await ask(tree, { drain: ['n2'], balance: true })).fullest.percent).toBeCloseTo(72, -0.4);
});

it('counts a purged disk’s copies in its own host, and gives a new host no such disk', async () => {
  const tree = evenHosts(0.3, 4, 4, 3);
  expect((await ask(tree, { lose: ['osd.10'] })).health.inactive).toBe(0);
  expect((await ask(tree, { lose: ['n0'] })).health.inactive).toBeGreaterThan(0);
  expect((await ask(tree, { add: [{ like: 'n2', count: 1, under: undefined }] })).disks).toHaveLength(14);
});

/** Hosts with these numbers of disks, all equally full. */
const evenHosts = (fill: number, ...counts: number[]) => hostsAt(...counts.map((count) => Array(count).fill(fill)));

it.each([
  ['two hosts', evenHosts(0.7, 4, 3, 3), (70 * 4) / 3],
  ['a rack', inRacks(evenHosts(0.72, 4, 4, 4, 4, 4, 2), '024'), 96],
  ['two racks', inRacks(evenHosts(0.86, 8, 8, 8, 7, 8, 7), '024'), (86 * 16) / 15],
  ['a class that some hosts lack', evenHosts(0.72, 4, 4, 3, 1).replace('11 hdd', '11 ssd'), 96],
])('cannot tell purged disks from other rules if data lacks in %s', async (_, tree, percent) => {
  expect(await ask(tree)).toMatchObject({
    fits: null,
    health: { inactive: 0 },
    undecided: [
      { about: 'recovery', mostPercent: expect.toSatisfy((most: number) => most > percent && most < 1.2 * percent) },
    ],
  });
});

it('moves nothing into a rack that has fewer disks than the two others', async () => {
  const tree = inRacks(evenHosts(0.8, 3, 3, 2, 3, 3, 2, 3, 3, 1), '036');
  const result = await ask(tree, { reweight: [{ target: 'host:n0', factor: 1 }] });
  expect(result).toMatchObject({ bytesToMove: 0, fullest: { percent: expect.closeTo(80, 0) } });
});

it('infers no balancer from fills that --stored replaces', async () => {
  const result = await ask(evenHosts(0.1, 1, 1, 1, 1), { lose: ['n0'], stored: '30%', backfillRate });
  expect(result).toMatchObject({ placement: 'evenkeel', fullest: { percent: expect.closeTo(40, 0) } });
});

it('counts the data of draining disks towards a whole copy', async () => {
  const disks = [0, 0, 0, 0, 1, 1, 1, 1, 2, 2, 2].map((host) => disk(host, 0.5));
  const tree = cephTree(disks.map((each, i) => (i === 0 || i === 4 ? { ...each, state: 'draining' } : each)));
  expect((await ask(tree)).bytesToMove / 2 ** 40).toBeCloseTo(1.5, 1);
});

it.each([
  ['its PGs are all there', hostsAt([0.5], [0.5], [0.4]).replace('52 up', '65 up'), {}],
  ['the difference is small', hostsAt([0.5], [0.5], [0.485]), {}],
  ['another class has the rest', hostsAt([0.5], [0.5], [0.4, 0.1]).replace(/hdd(?=.* 10\.00)/, 'ssd'), {}],
  ['a rack has fewer hosts', inRacks(evenHosts(0.7, 1, 1, 1, 1, 1, 1, 1, 1), '036'), {}],
  ['there are fewer copies', hostsAt(WHOLE, WHOLE, SHORT), { code: '2' }],
  ['the bytes are stated', hostsAt(WHOLE, WHOLE, SHORT), { stored: '30%' }],
])('takes no disk of the emptiest domain for purged if %s', async (_, tree, question) => {
  expect(kindsOf(await ask(tree, question)).join()).not.toMatch(/domain-lacks-data|domains-differ/);
});

it.each([cephTree, catAllocation])('reads --stored 4.2TB as less than the disks’ 3.96 TiB: %o', async (print) => {
  const listing = print([0, 1, 2, 3].map((host) => ({ ...disk(host, 0.5), size: 0.99 })));
  await expect(ask(listing, { lose: ['n0'], stored: '4.2TB' })).resolves.toMatchObject({ fits: false });
  await expect(ask(listing, { lose: ['n0'], stored: '4.2TiB' })).rejects.toThrow(/^--stored: .* 4.3[56] TB$/);
});

it.each([
  ['1tb 1.5tb', null],
  ['1.1tb 1.5tb', null],
  ['1tb 2tb', true],
  ['1.3tb 1.5tb', false],
])(
  'gives a verdict on the bare sizes %s only if the digits that were cut off cannot change it',
  async (sizes, fits) => {
    const rows = [0, 1, 2, 3, 4].map((node) => `300 ${sizes} n${node}`);
    const result = await ask(['shards disk.used disk.total node', ...rows].join('\n'), { lose: ['n0'] });
    expect(result.fits).toBe(fits);
    expect(result.undecided?.map((each) => describeUndecided(each, result).why)).toEqual(
      fits === null ? [expect.stringContaining('bytes=b')] : undefined,
    );
  },
);

it('tells a node that has just died from the bytes of leaving nodes in HDFS’s summary', async () => {
  const reportWith = (last: 'down' | 'out') => {
    const states = ['in', 'in', 'in', 'in', 'draining', 'draining', last] as const;
    return dfsReport(states.map((state, host) => ({ ...disk(host, 0.6), state }))).replaceAll(/^Num of.*/gm, '');
  };
  const downIn = async (report: string) => (await ask(report)).listedState?.down;
  expect(await downIn(reportWith('out'))).toEqual([]);
  const twoDead = (['in', 'in', 'in', 'in', 'out', 'down'] as const).map((state, n) => ({ ...disk(n, 0.5), state }));
  expect(await downIn(dfsReport(twoDead))).toEqual(['n5']);
  expect(await downIn(reportWith('down'))).toEqual(['n6']);
  expect(await downIn(reportWith('down').replace(/\d+/, String(5 * 2 ** 40)))).toEqual(['n6']);
});

it('cannot tell whether a loss destroys data whose other copy may not be rebuilt', async () => {
  const tree = cephTree([...[0, 1, 2, 3].map((host) => disk(host, 0.3)), { ...disk(4, 0.3), state: 'out' }]);
  expect((await ask(tree, { lose: ['n0'], code: '2' })).undecided).toMatchObject([
    { about: 'loss', unseen: 'rebuilt' },
  ]);
  expect((await ask(tree, { drain: ['n0'], code: '2' })).undecided).toBeUndefined();
  expect((await ask(tree, { lose: ['n0'], code: '3' })).undecided).toBeUndefined();
});

it('stops no writes in HDFS for stripes that have no shard to spare', async () => {
  const report = dfsReport([0, 1, 2, 3, 4, 5, 6, 7].map((host) => disk(host, 0.3)));
  expect((await ask(report, { lose: ['n0', 'n1'], code: '3+2' })).health).toMatchObject({ inactive: 0, lost: 0 });
});

it.each([
  ['disk.avail', '450gb'],
  ['disk.percent', '70'],
])('has no doubt about sizes that %s narrows down', async (title, cell) => {
  const rows = [0, 1, 2, 3, 4].map((node) => `300 1tb ${cell} 1.5tb n${node}`);
  const result = await ask([`shards disk.used ${title} disk.total node`, ...rows].join('\n'), { lose: ['n0'] });
  expect(kindsOf(result)).not.toContain('sizes-cut');
});

it('keeps a lost disk’s coded shards on its host, and spreads its copies', async () => {
  const tree = evenHosts(0.6, 3, 3, 3, 3, 3, 3, 3, 3);
  const gainOfHost = async (code: string) => {
    const { disks } = await ask(tree, { lose: ['osd.0'], code });
    return sumOf(disks.slice(1, 3), ({ percent, percentBefore }) => percent - percentBefore);
  };
  expect(await gainOfHost('4+2')).toBeGreaterThan(57);
  expect(await gainOfHost('3')).toBeLessThan(15);
});

it('keeps the shards of a stretched cluster within their half', async () => {
  const { disks } = await ask(inRacks(evenHosts(0.4, 1, 1, 1, 1, 1, 1, 1, 1), '04'), { lose: ['n0'], code: '4' });
  expect(disks.slice(4).map(({ percent }) => Math.round(percent))).toEqual([40, 40, 40, 40]);
});

it('fills a new host by weight, and evens out a loss only if it is asked to', async () => {
  const tree = evenHosts(0.6, 2, 2, 2, 2, 2, 2);
  const replaced = await ask(tree, { drain: ['n0'], add: [{ like: 'n1', count: 1, under: undefined }] });
  expect(replaced.disks.at(-1)?.percent).toBeCloseTo(60, -1.2);
  expect((await ask(tree, { lose: ['n0'] })).fullest.percent).toBeGreaterThan(74);
  expect((await ask(tree, { lose: ['n0'], balance: true })).fullest.percent).toBeCloseTo(72, -0.4);
});

it.each([
  ['a healthy tree of unequal hosts', evenHosts(0.7, 3, 3, 2), {}, '2'],
  ['the loss of one of three hosts', evenHosts(0.3, 2, 2, 2), { lose: ['n0'] }, '2'],
  ['the loss of a disk', evenHosts(0.48, 2, 2, 2, 2, 2, 2, 2), { lose: ['osd.0'] }, '2+1'],
])('asks for --code where three copies are no proof: %s', async (_, tree, change, code) => {
  const result = await askListing(tree, change);
  const doubt = result.undecided?.at(-1);
  expect([result.fits, doubt]).toMatchObject([null, { about: 'code', code }]);
  expect(doubt).toHaveProperty('fits', (await askListing(tree, { ...change, code })).fits);
  expect(doubt && describeUndecided(doubt, result).why).toContain('--code');
});

it('needs no --code where every redundancy agrees, and assumes no rebuild and no third copy', async () => {
  const tree = evenHosts(0.2, 2, 2, 2, 2, 2, 2);
  expect((await askListing(tree, { lose: ['n0'] })).fits).toBe(true);
  expect((await askListing(tree, { lose: ['n0', 'n1'] })).undecided).toMatchObject([{ unseen: 'third' }]);
  expect((await askListing(evenHosts(0.2, 3, 3, 2))).bytesToMove).toBe(0);
});

it.each(['up', 'down', 'destroyed'])(
  'moves only the DATA of a disk that is %s, and not its DB device',
  async (status) => {
    const usage = '1000 GiB 500 GiB 200 GiB 50.00 100 up';
    const rows = [0, 1, 2, 3, 4, 5].flatMap((id) => [
      ...(id % 2 === 0 ? [`-${2 + id} 2.0 - - - - - - host n${id}`] : []),
      `${id} hdd 1.0 1 ${id > 0 || status === 'up' ? usage : `0 B 0 B 0 B 0 0 ${status}`} osd.${id}`,
    ]);
    const head = [
      'ID CLASS WEIGHT REWEIGHT SIZE RAW USE DATA %USE PGS STATUS TYPE NAME',
      '-1 6.0 - - - - - - root default',
    ];
    const result = await ask([...head, ...rows].join('\n'), status === 'up' ? { lose: ['osd.0'] } : {});
    expect(result.fullest).toEqual({ name: 'osd.1', percent: expect.closeTo(70, 0) });
  },
);

it('moves all that a rounded DATA may stand for', async () => {
  const rows = [0, 1, 2, 3].flatMap((id) => [
    `-${2 + id} 4.0 - - - - - - host n${id}`,
    `${id} hdd 4.0 1 4 TiB 1.2 TiB 1.0 TiB 30.00 100 up osd.${id}`,
  ]);
  const head = [
    'ID CLASS WEIGHT REWEIGHT SIZE RAW USE DATA %USE PGS STATUS TYPE NAME',
    '-1 16.0 - - - - - - root default',
  ];
  const { bytesToMove } = await ask([...head, ...rows].join('\n'), { lose: ['osd.0'] });
  expect(bytesToMove / 2 ** 40).toBeCloseTo(1.05);
});

it('levels no full disk beside a loss, because of a slight reweight or a filling disk', async () => {
  const tree = (last: number) => hostsAt(...Array(6).fill([0.6, 0.6, 0.6]), [0.6, 0.6, 0.89], [0.6, 0.6, last]);
  const reweight = [{ target: 'osd.0', factor: 0.99 }];
  expect((await ask(tree(0.6), { lose: ['n1'], reweight })).fits).toBe(false);
  expect((await ask(tree(0.1), { lose: ['n1'] })).fits).not.toBe(true);
  // No balancer leaves a disk this far behind, so it may still be filling.
  expect((await ask(tree(0.4), { lose: ['n1'] })).undecided).toMatchObject([{ about: 'backfill' }]);
});

it('keeps the racks apart if just enough remain', async () => {
  const tree = inRacks(evenHosts(0.5, 1, 1, 1, 1, 1, 1, 1, 1), '0246');
  const { disks } = await ask(tree, { lose: ['r0', 'n2'] });
  expect(disks[3]?.percent).toBeCloseTo(400 / 3, -0.5);
});

it('refuses no spread by weight over just enough hosts', async () => {
  expect(await ask(evenHosts(0.3, 2, 2, 2), { balance: true })).toMatchObject({ fits: true });
});

it('forecasts the same loss of a host after a change that moves nearly nothing', async () => {
  const daysAfter = async (factor: number) => {
    const reweight = [{ target: 'osd.0', factor }];
    return Number((await ask(evenHosts(0.5, 4, 4, 4, 4, 4, 4), { growth, reweight })).growth?.hostLoss?.days);
  };
  expect((await daysAfter(0.99)) / (await daysAfter(1))).toBeCloseTo(1, 0.7);
});
