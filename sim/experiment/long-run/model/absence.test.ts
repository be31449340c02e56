import { expect, it } from 'vitest';
import { partial } from '../testdata/made-up.ts';
import { Absence } from './absence.ts';

/**
 * A node holds two of four partitions, and is away for twice 5 s. Of 20 requests a second, half write an object of 300
 * bytes in 3 blocks: 100 puts in all.
 */
function missed({ keys = 100, dataShards = 1, sizeBytes = 1e6, grownBytes = 0, writtenBytes = 150, refusing = -1 }) {
  const sizes = new Float64Array(4).fill(sizeBytes);
  const absence = new Absence([0, 1], sizes, 7);
  const pattern = { writtenBytes, writtenObjects: { count: 0.1, blocks: 0.3, bytes: 30 } };
  const step = { loads: [{ perS: 20, pattern }, { perS: 0 }], writtenBytesPerS: 20 * writtenBytes };
  absence.pass(5_000, partial(step), partial({ takesWrites: () => true }));
  absence.pass(5_000, partial(step), partial({ takesWrites: (partition: number) => partition !== refusing }));
  sizes[0] = sizeBytes + grownBytes;
  const writtenKeys = (...period: number[]) => (period.join() === '0,7,10000,200' ? keys : Number.NaN);
  return [...absence.missedWrites(partial({ writtenKeys }), dataShards).values()];
}

const blocks = (...counts: number[]) => counts.map((count) => ({ bytes: 100 * count, pieceBytes: 100 }));

it('counts a replica only while the node holds it', () => {
  const absence = new Absence([0], new Float64Array(4).fill(1e6), 0);
  const pattern = { writtenBytes: 100, writtenObjects: { count: 1, blocks: 1, bytes: 100 } };
  const pass = () =>
    absence.pass(
      4_000,
      partial({ loads: [{ perS: 10, pattern }], writtenBytesPerS: 1_000 }),
      partial({ takesWrites: () => true }),
    );
  pass();
  absence.drop(0);
  absence.add(1);
  pass();
  expect([...absence.missedWrites(partial({ writtenKeys: () => 80 }), 1)]).toEqual([[1, ...blocks(10)]]);
});

it.each([
  ['a quarter of the writes in each partition', {}, blocks(75, 75)],
  ['each overwritten key once', { keys: 20 }, blocks(15, 15)],
  ['only the written range of an object', { writtenBytes: 30 }, blocks(15, 15)],
  ['nothing that a partition has refused', { keys: 80, refusing: 1 }, blocks(60, 30)],
  ['at least what a partition has grown by', { grownBytes: 9_000 }, blocks(90, 75)],
  ['at most a whole replica', { sizeBytes: 500 }, blocks(5, 5)],
  ['whole blocks, with fractions carried over', { keys: 2 }, blocks(2, 1)],
  ['nothing without writes', { keys: 0 }, []],
  ['one shard of each block', { dataShards: 4 }, [75, 75].map((count) => ({ bytes: 25 * count, pieceBytes: 25 }))],
])('misses %s', (_name, changes, expected) => {
  expect(missed(changes)).toEqual(expected);
});
