import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { adviceIn } from '../../reports/answer/advice.ts';
import { describeOmission } from '../../reports/answer/messages/omissions.ts';
import { refusedChangeOf } from '../../reports/compare/statistics/failures.ts';
import { safetyOf } from '../../reports/compare/statistics/outlay.ts';
import { overheadOf } from '../../reports/compare/statistics/space.ts';
import { viewOf } from '../../reports/run/view.ts';
import { itemAt } from '../base/collections.ts';
import type { RunRecord } from '../record/schema.ts';
import { evenkeel } from '../testdata/command-line.ts';
import { folderForTest } from '../testdata/folders.ts';

/** What the exit code and the headline say of data that is lost, lacks room, or shares hosts, in both engines. */

async function play(scenario: object, ...options: string[]) {
  const out = folderForTest();
  const file = join(out, 's.json');
  writeFileSync(file, JSON.stringify({ seeds: 1, ...scenario }));
  const junit = join(out, 'junit.xml');
  const words = ['--jobs', '1', '--no-causes', '--json', '--out', out, '--junit', junit, ...options];
  const { code, stdout, stderr } = await evenkeel('compare', file, ...words);
  expect(stdout, stderr).not.toBe('');
  const { headline, answer, notices, scorecard, folder, comparison } = JSON.parse(stdout);
  const read = ({ file }: { file: string }): RunRecord => JSON.parse(readFileSync(join(folder, file), 'utf8'));
  const records: RunRecord[] = comparison.trials.map(read);
  const record = itemAt(records, 0);
  const failsData = /name="data"[^>]*>\s*<failure/.test(readFileSync(junit, 'utf8'));
  const repair = record.figures['timeToFullRedundancyMs'];
  return { code, headline, answer, notices, scorecard, record, records, failsData, repair };
}

const ENGINES = {
  ordinary: {
    unit: 's',
    unitMs: 1_000,
    scenario: { duration: '14s', traffic: { rate: 10, sizes: '1MB', keys: { count: 105 } } },
    cluster: { partitions: 16, settings: { metadata: { replaceAfterMs: '2s' } } },
    disk: { kind: 'ssd', capacity: '100MB' },
  },
  long: {
    unit: 'h',
    unitMs: 3_600_000,
    scenario: { duration: '14h', traffic: { rate: 2 } },
    cluster: { partitions: 16, stored: '315GB' },
    disk: { kind: 'ssd', capacity: '100GB' },
  },
};

describe.each(Object.entries(ENGINES))('in the %s engine', (_, { unit, unitMs, scenario, cluster, disk }) => {
  const lose = (target: unknown, kind = 'crash') => ({
    kind,
    target,
    at: `1${unit}`,
    ...(kind === 'crash' && { mode: 'machine' }),
  });
  const on = (data: object, faults: object[], more = {}) => ({
    ...scenario,
    cluster: { ...cluster, zones: 1, data: { disk, ...data }, ...more },
    faults,
  });
  const HOSTS = { hosts: 3, disksPerHost: 3 };

  it('says that too few hosts remain, and never ends the repair', async () => {
    const { code, headline, repair, record, failsData } = await play(on(HOSTS, [lose('host-3')]));
    expect([code, headline, failsData]).toEqual([1, 'Too few hosts remain to keep the copies apart', true]);
    expect(repair).toMatchObject({ atLeast: true, why: 'rebuilt copies share a host' });
    expect(record.crowding).toMatchObject([{ level: 'host', unrepaired: 16, isForced: true }]);
  });

  it('ends the repair once a new host has the copies', async () => {
    const join = { kind: 'add-nodes', hosts: 1, at: `9${unit}` };
    const { code, repair, record } = await play(on(HOSTS, [lose('host-3'), join]));
    expect([code, repair?.atLeast]).toEqual([0, undefined]);
    expect(repair?.value).toBeGreaterThan(8 * unitMs);
    expect(repair?.value).toBeLessThan(13 * unitMs);
    expect(record.notices?.map(({ kind }) => kind)).toContain('repair-prolonged');
  });

  it('does not blame the number of hosts if the rebalancer leaves the copies together', async () => {
    const join = { kind: 'add-nodes', hosts: 1, at: `9${unit}` };
    const { headline, repair } = await play(on(HOSTS, [lose('host-3'), join], { rebalancer: 'none' }));
    expect(headline).not.toMatch(/too few hosts|is back/i);
    expect(repair?.atLeast).toBe(true);
  });

  it('counts shards as apart if no host has more than one had at the start', async () => {
    const { code, repair, record } = await play(on({ hosts: 4, disksPerHost: 3 }, [lose('host-3')], { code: '4+2' }));
    expect([code, repair?.atLeast, record.crowding]).toEqual([0, undefined, undefined]);
    expect(record.notices?.map(({ kind }) => kind)).not.toContain('repair-prolonged');
  });

  it('rules out a variant with too few hosts, and passes for the other', async () => {
    const variants = { three: {}, four: { cluster: { data: { hosts: 4 } } } };
    const { code, scorecard } = await play({ ...on(HOSTS, [lose('host-3')]), variants, slo: { availability: '50%' } });
    expect([code, scorecard.fitness.fit]).toEqual([0, ['four']]);
  });

  it.each(['crash', 'drain'])('exits with 1 if the data of a %s does not fit', async (kind) => {
    const { code, headline, failsData } = await play(on({ count: 4 }, [lose('data-3', kind)]));
    expect([code, headline, failsData]).toEqual([1, 'The data does not fit', true]);
  });

  const order = (copies: number, more = {}) => ({ kind: 'set-replication', copies, at: `1${unit}`, ...more });
  const ROOMY = { kind: 'ssd', capacity: '1TB' };
  const FROM_TWO = { replication: 2, ...('stored' in cluster && { stored: '210GB' }) };

  it('makes a third copy by moving the data once, and names the event', async () => {
    const { code, notices, record } = await play(on({ count: 6, disk: ROOMY }, [order(3)], { ...FROM_TWO, code: 2 }));
    expect([code, record.crowding, record.workLeft]).toEqual([0, undefined, undefined]);
    expect(record.scenario).toMatchObject({ replication: 2, code: '2' });
    expect(record.copies).toEqual({ ordered: 3, fewest: 3, mean: 3, writeQuorum: 2 });
    expect(record.figures['storageOverhead']?.value).toBe(3);
    expect(record.figures['bytesMovedOverLeast']?.value).toBeCloseTo(1, 1);
    expect(viewOf(record).events.map(({ what }) => what)).toEqual(['change to 3 copies']);
    expect(JSON.stringify(notices)).toMatch(
      /3 copies in place of 2, takes (1.5 times the space|315 GB in place of 210)/,
    );
    expect(JSON.stringify(notices)).not.toMatch(/one crash/i);
  });

  it('exits with 1 if a third copy lacks room or a host', async () => {
    const small = { kind: 'ssd', capacity: unit === 's' ? '110MB' : '100GB' };
    const tight = await play(on({ count: 3, disk: small }, [order(3)], FROM_TWO));
    expect([tight.code, tight.headline, tight.failsData]).toEqual([1, 'The data does not fit', true]);
    expect(tight.record.copies).toMatchObject({ ordered: 3, fewest: 2 });
    const { code, headline } = await play(on({ hosts: 2, disksPerHost: 3 }, [order(3)], FROM_TWO));
    expect([code, headline]).toEqual([1, 'Too few hosts remain to keep the copies apart']);
  });

  it('exits with 1 if a lost node leaves too few for the new copies', async () => {
    const { code, notices } = await play(on({ count: 4, disk: ROOMY }, [lose('data-1'), order(4)]));
    expect(code).toBe(1);
    expect(JSON.stringify(notices)).toMatch(/3\.\d+ copies on average, and not the 4/);
  });

  it('says that one crash stops writes to two copies, unless the quorum is lower', async () => {
    const answerTo = async (fault: object) => JSON.stringify((await play(on({ count: 6 }, [fault]))).notices);
    expect(await answerTo(order(2))).toMatch(/one crash now stops writes/i);
    expect(await answerTo(order(2, { writeQuorum: 1 }))).not.toMatch(/one crash/i);
  });

  it('counts the space and safety of the copies at the end', async () => {
    const variants = { stay: {}, third: { faults: [order(3)] } };
    const { headline, records } = await play({ ...on({ count: 6 }, [], FROM_TWO), variants, slo: { getP99Ms: '2s' } });
    expect(headline).toMatch(/^A trade-off: third survives more losses, and stay needs less space/);
    expect(records.map(overheadOf)).toEqual([2, 3]);
    expect(records.map((record) => safetyOf(record).disks)).toEqual([1, 2]);
  });

  it('exits with 3 if metadata refuses the order, and blames no drain', async () => {
    const faults = [lose('data-4', 'drain'), order(4, { at: `9${unit}` })];
    const { code, headline, answer, record } = await play(on({ count: 4, disk: ROOMY }, faults));
    expect([code, refusedChangeOf(record), record.copies]).toEqual([3, 'change of copies', undefined]);
    expect(headline).toMatch(/^(Repair or rebalancing never finishes|The moves do not finish)$/);
    expect(JSON.stringify(answer.lines)).toMatch(/metadata refuse.*found 4, accepted: at most the 3 members/);
    expect(viewOf(record).events.at(-1)?.what).toBe('refused change to 4 copies');
  });

  it('exits with 1 if data is lost, unless an objective or `expect` allows that', async () => {
    const lossy = on({ count: 6 }, [lose(['data-1', 'data-2', 'data-3'], 'wipe-disk')], { replication: 2 });
    expect(await play(lossy)).toMatchObject({ code: 1, failsData: true });
    expect(await play(lossy, '--slo', 'availability=1%')).toMatchObject({ code: 1 });
    expect(await play(lossy, '--slo', 'lostPartitions=16')).toMatchObject({ code: 0, failsData: false });
    const variants = { loss: { expect: { figures: { lostPartitions: { min: 1 } } } } };
    expect(await play({ ...lossy, variants })).toMatchObject({ code: 0, failsData: false });
  });
});

it('takes a disk that fills by growth for no misfit, unless a repair then lacks room', async () => {
  const { cluster, disk } = ENGINES.long;
  const growing = {
    duration: '2d',
    cluster: { ...cluster, zones: 1, data: { count: 4, disk } },
    traffic: { rate: 2, sizes: '1MB', mix: { get: 1, insert: 1 } },
  };
  expect(await play(growing)).toMatchObject({ code: 0, headline: expect.stringContaining('full') });
  const faults = [{ kind: 'crash', mode: 'machine', target: 'data-3', at: '1h' }];
  expect(await play({ ...growing, faults })).toMatchObject({ code: 1 });
});

it('repairs small objects as slowly as blocks of their size, and names that size', { tags: 'full' }, async () => {
  const scenario = {
    duration: '6s',
    cluster: { zones: 1, partitions: 16, stored: '60GB', data: { count: 5, disk: { kind: 'hdd', capacity: '1TB' } } },
    traffic: { rate: 20, sizes: '64KiB' },
    faults: [{ kind: 'crash', mode: 'machine', target: 'data-3', at: '1s' }],
  };
  const small = await play(scenario);
  const cut = await play(scenario, '--set', 'cluster.settings.client.blockBytes=64KiB');
  const full = await play({ ...scenario, traffic: { rate: 20 } });
  expect(small.repair?.value).toBe(cut.repair?.value);
  expect(small.repair?.value).toBeGreaterThan(2 * (full.repair?.value ?? Infinity));
  const setupOf = ({ answer }: typeof small) => answer.lines.at(-1).text.replace(/\s/g, ' ');
  expect(setupOf(small)).toContain('(60 GB raw) in 64 KiB blocks');
  expect(setupOf(full)).toContain('8 MiB blocks (cluster.meanBlockBytes)');
});

it('copies small objects from flash no faster than the processors allow, in both engines', {
  tags: 'full',
}, async () => {
  const scenario = {
    duration: '6s',
    cluster: {
      zones: 1,
      partitions: 16,
      data: { count: 5, disk: { kind: 'nvme', capacity: '1TB' }, cpu: { cores: 1, speed: 0.2 } },
      settings: { metadata: { replaceAfterMs: '1s' } },
    },
    traffic: { rate: 20, sizes: '1KiB', keys: { count: 20_000 } },
    faults: [{ kind: 'crash', mode: 'machine', target: 'data-3', at: '500ms' }],
  };
  const ordinary = await play(scenario);
  const long = await play(scenario, '--set', 'cluster.stored=61.44MB');
  expect((long.repair?.value ?? 0) / (ordinary.repair?.value ?? 1)).toBeCloseTo(1, 0.6);
  expect(JSON.stringify(long.answer.lines)).toContain('limited by the processors');
});

it('exits with 1 if an ordinary run drains to the full disks of one rack', async () => {
  const { code, headline, record } = await play({
    duration: '30s',
    cluster: { racksPerZone: 3, data: { hosts: 9, disk: ENGINES.ordinary.disk }, partitions: 64 },
    traffic: { rate: 10, sizes: '1MB', keys: { count: 198 } },
    faults: [{ kind: 'drain', target: 'host-1', at: '2s' }],
  });
  expect([code, headline, record.workLeft?.heldBy]).toEqual([
    1,
    'The moves stop at full disks',
    ['capacity.noBackfill'],
  ]);
});

describe('a full cluster', () => {
  const full = (stored: string, cluster: object, faults: object[], more = {}) => ({
    duration: '1d',
    cluster: { data: { hosts: 9, disk: { kind: 'hdd', capacity: '4TB' } }, partitions: 128, stored, ...cluster },
    traffic: { rate: 1 },
    faults,
    ...more,
  });
  const DRAIN = [{ kind: 'drain', target: 'host-1', at: '1h' }];
  const linesOf = ({ lines }: { lines: { text: string }[] }) =>
    lines.map(({ text }) => text.replace(/\s/g, ' ')).join('\n');

  it.each([
    ['all disks', '82%', {}, 'The data does not fit', /would be 92.3 % full, above/],
    ['one rack', '66%', { racksPerZone: 3 }, 'The data does not fit', /fills rack r1 to at least 99 %/],
    ['the placement’s choice', '76%', {}, 'The moves stop at full disks', /85.5 % full on average.*goes by fill/],
  ])('says that %s lack room', async (_, stored, cluster, verdict, cause) => {
    const { code, headline, answer, failsData } = await play(full(stored, cluster, DRAIN));
    expect([code, headline, failsData]).toEqual([1, verdict, true]);
    expect(linesOf(answer)).toMatch(cause);
    expect(linesOf(answer)).toMatch(/the fullest disk, data-\d, gets 8[89].\d % full/);
  });

  it('leaves an objective that levelling meets to a rebalancer or the operators, and both ways work', {
    tags: 'full',
  }, async () => {
    const joining = full('83%', {}, [{ kind: 'add-nodes', hosts: 2, at: '1h' }], { slo: { fullestDisk: '90%' } });
    const { code, answer } = await play(joining);
    expect([code, linesOf(answer)]).toEqual([1, expect.stringMatching(/starts at 8\d.\d % and not at \d+/)]);
    const ways = adviceIn(describeOmission({ what: 'levelled', fill: 1 }));
    expect(ways).toHaveLength(2);
    for (const way of ways) expect((await play(joining, ...way)).code).toBe(0);
  });

  it('judges an imported cluster by its store’s own fills, however evenkeel’s were levelled', async () => {
    const file = join(import.meta.dirname, '../topology/testdata/cat-allocation.txt');
    const { code, record } = await play({
      ...full('80%', {}, [{ kind: 'add-nodes', count: 2, at: '1h' }], { slo: { fullestDisk: '83%' } }),
      cluster: { import: file, stored: '80%', partitions: 64 },
    });
    expect([code, record.scenario.setup?.defaults.levelled]).toEqual([0, undefined]);
  });

  it('gives a fill above 85 % that only the start has', async () => {
    const { answer } = await play(full('87%', {}, [{ kind: 'add-nodes', hosts: 6, at: '1h' }]));
    expect(linesOf(answer)).toMatch(/ends [56]\d[.\d]* % full, against 8[78][.\d]* %/);
  });

  const rates = { slow: { cluster: { backfillRate: '20MB/s' } }, fast: { cluster: { backfillRate: '80MB/s' } } };

  it('gives a fill above 85 % in a comparison that is about time', async () => {
    const faults = [{ kind: 'crash', mode: 'machine', target: 'host-1', at: '1h' }];
    const { answer, record } = await play(full('72%', {}, faults, { variants: rates }));
    const percent = 100 * Number(record.longRun?.peak?.fill);
    expect(percent).toBeGreaterThan(85);
    expect(JSON.stringify(answer)).toContain(String(Number(percent.toFixed(1))));
  });

  it('opens a comparison with lost data, and not with the repair that never ends', { tags: 'full' }, async () => {
    const cluster = { racksPerZone: 3, code: '10+4', partitions: 32, data: { hosts: 18, disk: { capacity: '1TB' } } };
    const faults = [{ kind: 'crash', mode: 'machine', target: 'rack:r1', at: '1h' }];
    const { code, headline } = await play(full('20%', cluster, faults, { variants: rates }));
    expect([code, headline]).toEqual([1, 'Some data is lost with every variant']);
  });
});

it('gives the space of a third copy as a ratio if the data grows meanwhile', async () => {
  const cluster = { zones: 1, data: { count: 3, disk: { kind: 'ssd', capacity: '1TB' } }, partitions: 4 };
  const { notices } = await play({
    duration: '2h',
    cluster: { ...cluster, replication: 2, stored: '20GB' },
    traffic: { rate: 2, sizes: '1MB', mix: { insert: 1 } },
    faults: [{ kind: 'set-replication', copies: 3, at: '1min' }],
  });
  expect(JSON.stringify(notices)).toContain('takes 1.5 times the space');
});
