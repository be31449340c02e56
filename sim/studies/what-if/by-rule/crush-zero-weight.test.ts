import seedrandom from 'seedrandom';
import { expect, it } from 'vitest';
import type { ListedMember } from './cluster.ts';
import { emptier } from './crush-zero-weight.ts';

/** The shares of the other three hosts once the first is empty. Each host has one disk, and each PG three copies. */
function afterEmptying(partitions: number, held: readonly number[]) {
  const disks = held.map((shards, i) => ({ name: `osd.${i}`, held: shards }) as ListedMember);
  const start = new Map(disks.map((disk) => [disk, disk.held]));
  const change = { start, partitions, isEmptied: (disk: ListedMember) => disk === disks[0], weightOf: () => 1 };
  const shares = emptier([{ domains: disks.map((disk) => [disk]), copies: 3 }], change, seedrandom.alea('test'))();
  return [...shares.values()];
}

it('sends all shards of an emptied disk to the only host that lacks their PGs', () => {
  expect(afterEmptying(20, [20, 20, 20, 0])).toEqual([20, 20, 20]);
});

it('moves just what the disk has, if its share is no whole number', () => {
  expect(afterEmptying(20, [2.5, 20, 20, 17.5])).toEqual([20, 20, 20]);
});
