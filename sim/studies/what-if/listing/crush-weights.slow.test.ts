import { describe, expect, it } from 'vitest';
import { sumOf } from '../../../base/collections.ts';
import type { WhatIf } from '../result.ts';
import { ask } from '../testdata/ask-listing.ts';
import { cephTree, type Disk } from '../testdata/drawn-clusters.ts';
import { emptiedByCrush } from '../testdata/mapped-clusters.ts';

/** Hosts of equal disks of 1 TiB, which are half full. */
const hostsOf = (hosts: number, each: number): Disk[] =>
  Array.from({ length: hosts * each }, (_, i) => ({
    host: Math.floor(i / each),
    size: 1,
    state: 'in',
    used: 0.5,
    before: 0.5,
  }));
const holding = (disks: readonly Disk[], bytes: readonly number[]) =>
  disks.map((disk, i) => ({ ...disk, used: bytes[i] ?? disk.used }));
const withoutWeight = (tree: string, ids: readonly number[]) =>
  tree.replaceAll(new RegExp(`^(${ids.join('|')}) hdd \\S+`, 'gm'), '$1 hdd 0');
const namesOf = (ids: readonly number[]) => ids.map((id) => `osd.${id}`);
/** The mean fill of the disks that stay in service on the first host. */
function fillOfFirstHost({ disks }: WhatIf): number {
  const own = disks.filter(({ host, isIn }) => isIn && host === 'n0');
  return sumOf(own, ({ percent }) => percent) / own.length;
}

describe.each(['3', '2+1'])('disks of CRUSH weight 0 under the code %s', (code) => {
  it.each([
    { what: 'half a host', hosts: 5, zero: [0, 1], out: [], progress: 0 },
    { what: 'half a host, halfway through', hosts: 5, zero: [0, 1], out: [], progress: 0.5 },
    { what: 'a whole host', hosts: 5, zero: [0, 1, 2, 3], out: [], progress: 0 },
    { what: 'a disk of each host', hosts: 4, zero: [0, 4, 8, 12], out: [], progress: 0 },
    { what: 'a disk, with a host for each shard', hosts: 3, zero: [0], out: [], progress: 0 },
    { what: 'a disk beside one that is marked out', hosts: 6, zero: [0], out: [1], progress: 0 },
  ])('end as in Ceph’s own mapping: $what', async ({ hosts, zero, out, progress }) => {
    const disks = hostsOf(hosts, 4);
    const drain = namesOf(out);
    const { before, after } = await emptiedByCrush(disks, code !== '3', { remove: namesOf(zero), drain });
    const now = before.map((bytes, i) => bytes + progress * (Number(after[i]) - bytes));
    const tree = withoutWeight(cephTree(holding(disks, now)), zero);
    const result = await ask(tree, { code, ...(out.length > 0 && { drain }) });
    const [least = 0, most = 0] = result.fullestRange ?? [];
    expect(100 * Math.max(...after)).toBeGreaterThan(least - 1);
    expect(100 * Math.max(...after)).toBeLessThan(most + 1);
  });
});

describe('a host of four disks, two of them with CRUSH weight 0, among eight', () => {
  const tree = withoutWeight(cephTree(hostsOf(8, 4)), [0, 1]);
  // It had 6/8 of the PGs. Now it misses all six draws with the chance 7/7.5 × 6/6.5 × … × 2/2.5, and has 52.3 %.
  const percent = (2 * 50 * 0.523) / 0.75;

  it.each([
    ['up', tree],
    ['down', tree.replaceAll(/^([01] hdd .*) \d+ up/gm, '$1 0 down')],
    ['out too, and without a size', tree.replaceAll(/^([01]) hdd .* (\d+ up)/gm, '$1 hdd 0 0 0 B 0 B 0 $2')],
  ])('keeps the share that CRUSH draws for it, if those disks are %s', async (_, listing) => {
    expect(Math.abs(fillOfFirstHost(await ask(listing, { code: '4+2' })) - percent)).toBeLessThan(4);
  });

  it('keeps nearly all its coded shards if those disks are only marked out', async () => {
    const result = await ask(cephTree(hostsOf(8, 4)), { code: '4+2', drain: namesOf([0, 1]) });
    expect(fillOfFirstHost(result)).toBeGreaterThan(95);
  });
});

it('counts the data on a disk of CRUSH weight 0 towards its host’s copy', async () => {
  // osd.1 is out, and the three other disks of its host have the whole copy.
  const disks = holding(hostsOf(3, 4), [0.6, 0, 0.7, 0.7]).map(
    (disk, i): Disk => (i === 1 ? { ...disk, state: 'out' } : disk),
  );
  const result = await ask(withoutWeight(cephTree(disks), [0]), { code: '3' });
  expect(fillOfFirstHost(result)).toBeCloseTo(100, 0);
});

it('leaves a coded shard four more tries on its host, which keeps 94 % as in crushtool', async () => {
  // Many PGs make the draws precise.
  const tree = cephTree(hostsOf(60, 2)).replaceAll(/\d+ up/g, '4000 up');
  const result = await ask(tree, { code: '4+2', lose: ['osd.0'] });
  expect(Math.abs(fillOfFirstHost(result) / 50 - 1 - 0.94)).toBeLessThan(0.01);
});
