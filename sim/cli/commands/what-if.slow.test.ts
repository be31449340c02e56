import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { dumpsOf, folderWith, SMALL } from '../../studies/what-if/testdata/clusters.ts';
import { evenkeel } from '../../testdata/command-line.ts';

function whatIf(cluster: string, words: string) {
  return evenkeel('what-if', '--cluster', cluster, '--out', folderWith(), ...words.split(' '));
}

async function resultOf(cluster: string, words: string) {
  const { stdout, stderr } = await whatIf(cluster, `${words} --json`);
  expect(stderr).toBe('');
  return JSON.parse(stdout);
}

describe('evenkeel what-if', () => {
  it('answers on one screen', async () => {
    const { code, stdout } = await whatIf(SMALL, '--drain host:host03');
    expect(code).toBe(1);
    expect(stdout.replace(/\s+/g, ' ')).toMatch(
      /^After draining host03, the data does not fit: osd.1 reaches 93.2 %.* 90 %.* 19.4 TB move .*--balance/,
    );
    expect(stdout.split('\n').length).toBeLessThan(25);
  });

  it('keeps names out of the scripts, and as text in the page', async () => {
    const dumps = JSON.stringify(dumpsOf(SMALL)).replaceAll(/host02|volumes/g, '<i>\\n`date`');
    const { report, scripts } = await resultOf(folderWith(JSON.parse(dumps)), '--balance 65%');
    expect(readFileSync(report, 'utf8')).toContain('&lt;i&gt;');
    expect(readFileSync(report, 'utf8')).not.toContain('<i>');
    expect(scripts).toHaveLength(2);
    for (const file of scripts) expect(readFileSync(file, 'utf8')).not.toMatch(/<i>|`/);
  });

  it('says when disks are full, and draws it', async () => {
    const { headline, growth, report } = await resultOf(SMALL, '--growth 7tb/week');
    expect(growth.rate).toEqual({ bytes: 7e12, days: 7 });
    expect(headline).toMatch(/^At 7 TB a week on the disks, the first disk \(osd.17\) reaches 90 % in \d+ days$/);
    expect(readFileSync(report, 'utf8')).toContain('days from now');
  });

  it('reads Gb/s of a link and Mb/s of a disk as bits', async () => {
    const { duration } = await resultOf(SMALL, '--lose osd.15 --network 25Gb/s --backfill-rate 400Mb/s');
    expect(duration.fast).toMatchObject({ hostBytesPerS: 25e9 / 8, diskBytesPerS: 50e6 });
  });

  it('shows that backfills slow clients', async () => {
    const { before, during } = (await resultOf(SMALL, '--lose osd.15 --rate 100')).latency;
    expect(during.getP99Ms).toBeGreaterThan(2 * before.getP99Ms);
  });

  it.each([
    ['--lose each:rack', 'accepted: each:osd'],
    ['--lose each:host --balance', 'the name of one loss'],
    ['--pg-num volumes=8', 'from its 512 PGs'],
    ['--balance --pool volume', "did you mean 'volumes'"],
    ['--balance --class ssd', 'accepted: hdd'],
    ['--max-bytes 1TB', 'with --balance'],
    ['--drain host:hots03', "did you mean 'host:host03'"],
    ['--drain default', 'no disk in service'],
    ['--reweight osd.1=2', 'a factor from 0 to 1'],
    ['--add osd.1', 'such as host:'],
    ['--balance 0.7', 'such as 69%'],
    ['--network 10GB/s', 'Gbit/s'],
    ['--network 10GBps', 'Gbit/s'],
    ['--growth 2', 'such as 2%/month'],
    ['--growth 0%/day', 'above 0'],
    ['--growth 1%/day --lose each:host', 'the name of one loss'],
    ['--capacity 4TB', '--cluster is a folder'],
    ['--balance --code 3', '--cluster is a folder'],
  ])('refuses %s', async (words, complaint) => {
    expect(await whatIf(SMALL, words)).toMatchObject({ code: 2, stderr: expect.stringContaining(complaint) });
  });
});

describe('evenkeel what-if on a listing', () => {
  const rows = [7, 5, 5, 5, 4, 4].map((used, i) => `d${i},h${i},10TB,${used}TB`);
  const listing = () => `${folderWith({ 'disks.csv': ['name,host,capacity,used', ...rows].join('\n') })}/disks.csv`;

  it('refuses what needs dumps', async () => {
    const stderr = expect.stringContaining('a folder of Ceph’s dumps');
    expect(await whatIf(listing(), '--remove h1')).toMatchObject({ code: 2, stderr });
  });

  it('prints what was read if no change is given', async () => {
    const { stdout } = await whatIf(listing(), '--quiet');
    expect(stdout).toMatch(
      /^The listing has 6 disks on 6 hosts; the fullest, d0, is at 70.0 %\n +result +read as a table/,
    );
    expect(stdout).toMatch(/d5 +│ h5 +│ 10 TB │ 4 TB/);
  });

  it('fills a new disk in its bytes over the rate, and says whose placement it is', async () => {
    const { sentence, bytesToMove, duration, moves } = await resultOf(listing(), '--add h1 --backfill-rate 50');
    expect(sentence).toMatch(/seems to fit.*evenkeel’s own placement, the fullest disk ends at about \d+ %/);
    expect(bytesToMove / (30e12 / 7)).toBeCloseTo(1, 0);
    expect(duration.fast.ms / 1000 / (bytesToMove / 50e6)).toBeCloseTo(1, 1);
    expect(moves[0].to).toBe('new-1.0');
  });

  it.each(['--balance 60%', '--balance 60% --add h1'])('moves little more than the excess for %s', async (words) => {
    const { fits, fullest, bytesToMove, disks } = await resultOf(listing(), words);
    expect(fits).toBe(true);
    expect(fullest.percent).toBeLessThanOrEqual(60);
    expect(bytesToMove / disks[0].capacityBytes).toBeLessThan(0.11);
  });

  it('says that half of the disks do not hold it all', async () => {
    const result = await resultOf(listing(), '--drain h0,h1 --lose d2 --backfill-rate 50');
    expect(result).toMatchObject({ fits: false, unfinished: { why: expect.stringContaining('does not fit') } });
  });
});
