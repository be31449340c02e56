import { expect, it } from 'vitest';
import { blockBytesOf } from '../../cluster/settings.ts';
import type { LongRunSnapshot } from '../moment.ts';
import { MB, smallCluster } from '../testdata/made-up.ts';
import { fillerObjects, paceOfTransfers } from './filler.ts';

const cluster = smallCluster({ settings: { metadata: { transfers: { bytesPerSecond: 20 * MB } } } });
const BLOCK = blockBytesOf(cluster);

/** The objects of the first of some transfers to one node, for a window of 10 s. */
function filled(changes: Partial<LongRunSnapshot['transfers'][number]>[], leadMs = 2_000, spec = cluster) {
  const transfers = changes.map((each, partition) => ({ partition, from: undefined, to: 'a', bytesPerS: MB, ...each }));
  const all = [...fillerObjects(spec, { owners: [], down: [], transfers }, 10_000, leadMs)];
  const own = all.filter(({ partition }) => partition === 0);
  return { count: own.length, sizeBytes: own[0]?.sizeBytes, missedBy: own[0]?.missedBy };
}

it('stores what a transfer can copy at its top speed within the limit, and one block more', () => {
  expect(filled([{ topBytesPerS: BLOCK / 2 }])).toEqual({ count: 6, sizeBytes: BLOCK, missedBy: undefined });
  expect(filled([{ topBytesPerS: 900 * MB }]).count).toBe(Math.ceil((200 * MB) / BLOCK) + 1);
});

it('shares the writes that a node has missed among its transfers', () => {
  const missed = { bytes: 6 * MB, pieceBytes: MB / 10 };
  expect(filled([{ missed }])).toEqual({ count: 20 + 60 + 1, sizeBytes: MB / 10, missedBy: 'a' });
  expect(filled([{ missed }, { missed }, { missed, to: 'b' }, {}]).count).toBe(20 + 30 + 1);
});

it('keeps a catch-up busy throughout if it has missed more, or if nothing is measured', () => {
  expect(filled([{ missed: { bytes: 60 * MB, pieceBytes: MB / 10 } }]).count).toBe(101);
  const missed = { bytes: MB, pieceBytes: MB / 10 };
  expect(filled([{ missed, topBytesPerS: 2 * MB }], 10_000).count).toBe(201);
});

it('lets 50,000 larger blocks stand for more tiny ones', () => {
  expect(filled([{ missed: { bytes: 60 * MB, pieceBytes: 1 } }])).toMatchObject({ count: 50_001, sizeBytes: 200 });
});

const SMALL = { ...cluster, meanBlockBytes: 1_000 };

it('keeps the small blocks of a hard disk, however many they are', () => {
  const onDisks = new Array(30).fill({ topBytesPerS: 200_000 });
  expect(filled(onDisks, 2_000, SMALL)).toMatchObject({ count: 2_001, sizeBytes: 1_000 });
});

it('lets larger blocks stand for those of flash, at the pace of the small ones', () => {
  const onFlash = { topBytesPerS: 20 * MB };
  expect(filled([onFlash], 2_000, SMALL)).toMatchObject({ count: 50_001, sizeBytes: 4_000 });
  const transfers = [2 * MB, 4 * MB].map((bytesPerS) => ({ partition: 0, from: 'b', to: 'a', bytesPerS, ...onFlash }));
  expect(paceOfTransfers(SMALL, { owners: [], down: [], transfers })).toBe(3 * MB);
  expect(paceOfTransfers(cluster, { owners: [], down: [], transfers })).toBeUndefined();
});
