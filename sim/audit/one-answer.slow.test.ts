import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { viewOf } from '../../reports/run/view.ts';
import { HOUR_MS, MINUTE_MS } from '../base/units.ts';
import { longRun } from '../experiment/long-run/testdata/runs.ts';
import { overrides } from '../experiment/scenario/file/override.ts';
import { loadScenario } from '../experiment/scenario/load.ts';
import { notice } from '../notices/notice.ts';
import { readComparisonWithRecords } from '../record/comparison-file.ts';
import type { WhatIf } from '../studies/what-if/result.ts';
import { folderWith } from '../studies/what-if/testdata/clusters.ts';
import { garageLayout, UNEQUAL_RING } from '../studies/what-if/testdata/listings.ts';
import { evenkeel } from '../testdata/command-line.ts';

const FOLDER = join(import.meta.dirname, '../../scenarios/examples/small-24');
const LISTING = join(FOLDER, 'osd-df-tree.json.gz');
const OUTAGES = join(FOLDER, '../outages.csv');

async function study(words: string, ...files: string[]) {
  return JSON.parse(
    (await evenkeel(...words.split(' '), '--cluster', ...files, '--json', '--out', folderWith())).stdout,
  );
}

async function compare(scenario: string, words: string, ...files: string[]) {
  const out = folderWith();
  const short = '--variants default --set duration=7s --set traffic.rate=20 --no-cache --jobs 1';
  const { stdout, stderr } = await evenkeel(
    'compare',
    scenario,
    ...`${short} ${words}`.split(' '),
    '--cluster',
    ...files,
    '--out',
    out,
  );
  return {
    said: (stdout + stderr).replace(/\s+/g, ' '),
    records: (await readComparisonWithRecords(join(out, scenario))).records,
  };
}

function fileOf(text: string): string {
  const file = join(folderWith(), 'file.txt');
  writeFileSync(file, text);
  return file;
}

describe('the commands agree on small-24', () => {
  it('that the loss of host05 does not fit', async () => {
    const exact = await study('what-if --lose host05', FOLDER);
    const { said, records } = await compare('rack-loss', '--set faults.0.target=host05 --seeds 1', FOLDER);
    expect(exact).toMatchObject({ fits: false, limitPercent: 90 });
    expect(said).toMatch(/All data counts as 3 copies, .*code 2\+2/);
    const { name, percent } = exact.fullest;
    expect(said).toContain(
      `The data does not fit result the fullest disk, ${name}, would reach ${percent.toFixed(1)} %`,
    );
    expect(said).toMatch(/the repair takes [\d.]+ h on evenkeel’s own placement/);
    expect(records[0]?.figures['fullestDisk']?.value).toBeCloseTo(percent / 100, 3);
  });

  it('unless the scenario changes a listed disk, which `what-if` would not see', async () => {
    const options = '--set faults.0.target=osd.0 --set cluster.data.overrides.data-24.otherBytes=1GiB --seeds 1';
    const { records } = await compare('rack-loss', options, LISTING);
    expect(records[0]?.longRun).not.toHaveProperty('endState');
  });

  it('on an estimate for a listing, for which they name no disk', { tags: 'full' }, async () => {
    const listed = await study('what-if --lose host05 --backfill-rate 60', LISTING);
    const { said, records } = await compare('rack-loss', '--set faults.0.target=host05 --seeds 1', LISTING);
    const fullest = 100 * Math.max(...records.map((record) => viewOf(record).fill.highest));
    expect(listed.fullest.percent).toBeCloseTo(fullest, 1);
    const range = listed.fullestRange.map(Math.round).join(' to ');
    expect(said).toContain(`may not fit result the fullest disk would reach ${range} %, against`);
    expect(said + listed.sentence).not.toMatch(/osd\.\d/);
  });

  it.each([
    [true, 'osd.0', /Redundancy is back .* the fullest disk gets \d+ to \d+ % full/],
    [false, 'host05,host06', /does not fit result .*the fullest disk would reach \d+ to \d+ %, above/],
  ])(
    'on a range that lies on one side of the limit: fits is %s without %s',
    { tags: 'full' },
    async (fits, lost, words) => {
      const faults = lost.split(',').map((target) => ({ kind: 'crash', target, at: 0 }));
      const { said } = await compare('rack-loss', `--set faults=${JSON.stringify(faults)} --seeds 1`, LISTING);
      expect(await study(`what-if --lose ${lost} --code 3`, LISTING)).toMatchObject({ fits });
      expect(said).toMatch(words);
    },
  );

  it('on an objective that lies within that range', { tags: 'full' }, async () => {
    const { fullest, fullestRange } = await study('what-if --lose osd.0 --code 3', LISTING);
    const figuresUnder = async (percent: number) => {
      const options = `--set faults.0.target=osd.0 --seeds 1 --slo fullestDisk=${percent}%`;
      return (await compare('rack-loss', options, LISTING)).records[0]?.figures;
    };
    const within = await figuresUnder((fullest.percent + fullestRange[1]) / 2);
    expect(within?.['fullestDisk']?.notPlayed).toBe('drawn-fills');
    expect(within?.['peakDiskFill']?.value).toBeLessThan(fullest.percent / 100);
    expect((await figuresUnder(fullestRange[1] + 1))?.['fullestDisk']).not.toHaveProperty('notPlayed');
  });

  it('on the least time to repair osd.15, which the tree gives', async () => {
    const timeOn = async (file: string) => (await study('what-if --lose osd.15 --backfill-rate 30', file)).duration;
    expect((await timeOn(LISTING)).fast.ms).toBeLessThan((await timeOn(FOLDER)).fast.ms);
  });

  it('on the time to repair osd.15 at one rate, in a store without a known rule', { tags: 'full' }, async () => {
    const { disks }: WhatIf = await study('what-if', LISTING);
    const rows = disks.map(
      ({ name, host, capacityBytes, percentBefore }) =>
        `${name},${host},${capacityBytes} B,${Math.round((capacityBytes * percentBefore) / 100)} B`,
    );
    const table = fileOf(['name,host,size,used', ...rows].join('\n'));
    const { duration } = await study('what-if --lose osd.15 --backfill-rate 30', table);
    const { said } = await compare('rack-loss', '--set faults.0.target=osd.15 --backfill-rate 30', table);
    const hours = Number(/(?:Redundancy is back after|repair takes) ([\d.]+) h/.exec(said)?.[1]);
    expect(Math.abs((hours * HOUR_MS) / duration.fast.ms - 1)).toBeLessThan(0.05);
  });

  it('on the repair time behind durability, and on what an outage destroys', async () => {
    const words = 'durability --backfill-rate 30 --code 3 --years 200';
    const { durability, assumptions } = await study(words, FOLDER, '--failures', OUTAGES);
    const { duration } = await study(`what-if --lose ${assumptions.timed.disk} --backfill-rate 30`, FOLDER);
    expect(durability[0].repairMs).toBeCloseTo(10 * MINUTE_MS + duration.fast.ms, -1);
    expect(assumptions).toMatchObject({
      log: { unit: 'node', outages: 3, destructive: 1, machines: 24, isTooShort: true },
      hostLog: { outages: 2, destructive: 0, machines: 6 },
    });
  });

  it('and play outages on its real bytes, as arithmetic has it', async () => {
    // No outage here lasts the ten minutes after which Ceph starts to repair.
    const lines = [
      'host01,2026-01-01 10:00,5m',
      'host03,2026-01-21 10:00,8m',
      'osd.17,2026-01-21 10:05,4m',
      'web1,2026-01-22,1h',
    ];
    const log = fileOf(['node,start,duration', ...lines].join('\n'));
    const skewed = '--set traffic.keys.popularity={"kind":"zipf","exponent":0.99}';
    const { said, records } = await compare('outages', `--seeds 1 ${skewed}`, FOLDER, '--failures', log);
    expect(said).toContain('web1');
    expect(said).toMatch(/requests fail .* too few copies for 14 min .* 3 outages in 20 days, [\d.]+ MB move/);
    const { owners, disks } = (await longRun('outages', { 'cluster.import': FOLDER })).run.start;
    const away = disks.filter(({ name, host }) => name === 'osd.17' || host === 'host03');
    // One put a second writes so many of the 500 keys, by Zipf 0.99, in outages of 5, 8 and 4 minutes.
    const writtenKeys = { host01: 129, host03: 175, 'osd.17': 111 };
    const missedKeys = disks.map(({ id, name, host }) => {
      const [, keys = 0] = Object.entries(writtenKeys).find(([down]) => down === name || down === host) ?? [];
      return (keys * owners.filter((ids) => ids.includes(id)).length) / owners.length;
    });
    const missedBytes = 65_536 * missedKeys.reduce((sum, keys) => sum + keys);
    expect(Number(records[0]?.figures['bytesMoved']?.value) / missedBytes).toBeCloseTo(1, 1);
    const onBoth = owners.filter((ids) => away.filter(({ id }) => ids.includes(id)).length === 2);
    expect(records[0]?.longRun?.outages?.closestCall).toEqual({
      atMs: 480 * HOUR_MS + 5 * MINUTE_MS,
      // The host counts again when it has copied its missed writes, which takes a fraction of a second.
      forMs: expect.toSatisfy((ms: number) => ms > 3 * MINUTE_MS && ms < 3 * MINUTE_MS + 500),
      shardsLeft: 1,
      partitions: onBoth.length,
      down: 'osd.17, host03 (4 disks)',
    });
  });
});

it.each([
  [700, true],
  [780, false],
])('moves only the indices of Elasticsearch, within its watermark: %i GiB used', async (used, fits) => {
  const nodes = [1, 2, 3, 4].map((n) => `300GiB ${used}gb 1000GiB es-${n}`);
  const file = fileOf(['disk.indices disk.used disk.total node', ...nodes].join('\n'));
  const answer = await study('what-if --lose es-2 --code 2 --backfill-rate 60', file);
  const run = await longRun('rack-loss', { 'cluster.import': file, 'cluster.code': 2, 'faults.0.target': 'es-2' });
  expect([answer.fits, answer.limitPercent, run.obstacle === undefined]).toEqual([fits, 85, fits]);
  expect((Number(run.repairedBytes) + run.leftBytes) / 2 ** 30).toBeCloseTo(300, -1);
  if (!fits) expect(run.obstacle).toMatchObject({ neededFill: expect.closeTo(0.88, 3) });
});

it('takes the end of a long run from Garage’s rule, unless a rebalancer is chosen', async () => {
  const file = 'sim/topology/testdata/garage-layout-show.txt';
  const { fullest } = await study('what-if --lose store2 --stored 40%', file);
  const words = '--set faults.0.target=store2 --set cluster.stored=40% --seeds 1';
  const endOf = async (more: string) => (await compare('rack-loss', words + more, file)).records[0]?.longRun?.endState;
  const fill = expect.closeTo(fullest.percent / 100, 3);
  const variants = ' --set predictions=[] --set variants={"plain":{},"chosen":{"rebalancer":"threshold"}}';
  expect(await endOf(`${variants} --variants chosen`)).toBeUndefined();
  expect(await endOf(`${variants} --variants plain,chosen`)).toMatchObject({
    fits: true,
    disk: fullest.name,
    fill,
    limit: 0.9,
  });
});

describe('a long run ends as the store does', () => {
  it('on a ring whose smallest zone cannot hold a copy of everything', async () => {
    const words =
      '--set faults.0.target=192.0.2.1 --set cluster.stored=60% --set cluster.import.capacity=4TB --seeds 1';
    const { said, records } = await compare('rack-loss', words, fileOf(UNEQUAL_RING));
    expect(records[0]?.longRun?.endState).toMatchObject({ fits: true, fill: expect.closeTo(0.72) });
    expect(said).toMatch(/Redundancy is back after .* on evenkeel’s own placement .* gets 72.1 % full/);
  });

  it('after nodes join', async () => {
    const { records } = await compare(
      'noon-expansion',
      '--set cluster.stored=60% --seeds 1',
      fileOf(garageLayout('aabbcc')),
    );
    expect(records[0]?.longRun?.endState).toMatchObject({ fits: true, fill: expect.closeTo(0.3, 3) });
    expect(records[0]?.longRun?.disks.at(-1)).toMatchObject({ before: null, after: expect.closeTo(0.3, 3) });
  });

  it('but not as if losses that are days apart came at once', async () => {
    const faults = ['n1', 'n3', 'n5'].map((target, i) => ({ kind: 'crash', target, at: `${1 + 5 * i}d` }));
    const words = `--set faults=${JSON.stringify(faults)} --set cluster.stored=30% --seeds 1`;
    const { records } = await compare('rack-loss', words, fileOf(garageLayout('aabbcc')));
    expect(records[0]?.figures['fullestDisk']?.value).toBeCloseTo(0.6);
  });
});

it('gives no verdict on a listing without capacities, in what-if and in a long run', async () => {
  const file = fileOf(['host,weight,used', ...[...'abcd'].map((host) => `${host},1,800 GiB`)].join('\n'));
  const { fits, bytesToMove, notes } = await study('what-if --lose a --backfill-rate 60', file);
  expect([fits, notes[0]]).toEqual([null, expect.stringContaining('--capacity')]);
  const run = await longRun('rack-loss', { 'cluster.import': file, 'faults.0.target': 'a' });
  expect(run).toMatchObject({ leftBytes: 0, fullestDisk: { value: null } });
  for (const bytes of [bytesToMove, run.repairedBytes]) expect(bytes / 2 ** 30).toBeCloseTo(800, -1);
});

async function noticesOn(scenario: string, settings: object) {
  const { warnings = [] } = await loadScenario('.', scenario, overrides('--set', settings));
  return warnings.map(({ notice }) => notice);
}

it('says that weights stand in for capacities, also where no bytes are listed', async () => {
  const file = fileOf('host,weight\na,4\nb,4\nc,4\nd,4');
  expect(await noticesOn('drain', { 'cluster.import': file, 'cluster.stored': '30%' })).toContainEqual(
    notice('no-capacities', 'decisive', { assumedBytes: 4 * 2 ** 40 }),
  );
});

it('says in each command that a large node copies like one disk', async () => {
  const file = fileOf(['host,size,used', ...[...'abcd'].map((host) => `${host},96 TB,1 TB`)].join('\n'));
  const large = notice('large-node', 'decisive', { bytes: 96e12 });
  for (const words of ['what-if --lose a', 'durability --code 3 --years 200'])
    expect((await study(words, file)).notices[0]).toMatchObject(large);
  expect(await noticesOn('rack-loss', { 'cluster.import': file })).toContainEqual(large);
  const fast = { 'cluster.backfillRate': 5e8, 'cluster.data.disk.bandwidthPerS': 2e9 };
  expect(await noticesOn('rack-loss', { 'cluster.import': file, ...fast })).not.toContainEqual(large);
});
