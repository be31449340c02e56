import { sumOf } from '../../../base/collections.ts';
import { SECOND_MS } from '../../../base/units.ts';
import { blockBytesOf } from '../../cluster/settings.ts';
import type { ClusterSpec } from '../../schema/scenario-schema.ts';
import type { BulkObject } from '../../workload/bulk-fill.ts';
import type { LongRunSnapshot } from '../moment.ts';
import { metadataSettingsOf } from '../start/settings.ts';

/** Flash copies millions of small writes in one window. Beyond this many, fewer and larger blocks stand for them. */
const MAX_MISSED_BLOCKS = 50_000;

/**
 * Objects of one block each, so that a moment's transfers have data to copy for `forMs` at any speed that they may
 * reach. After `leadMs`, a node that catches up gets no more than it has missed.
 */
export function* fillerObjects(
  cluster: ClusterSpec,
  { transfers }: LongRunSnapshot,
  forMs: number,
  leadMs: number,
): Generator<BulkObject> {
  const { dataShards, transfers: limits } = metadataSettingsOf(cluster);
  const wholeBytes = blockBytesOf(cluster) / dataShards;
  const catchUps = Map.groupBy(
    transfers.filter(({ missed }) => missed),
    ({ to }) => to,
  );
  const needs = transfers.map(({ partition, to, missed, bytesPerS, topBytesPerS = bytesPerS }) => {
    const mostBytes = (Math.min(topBytesPerS, limits.bytesPerSecond) * forMs) / SECOND_MS;
    if (missed === undefined) return { partition, to, missed, bytes: mostBytes };
    const lackedBytes = (bytesPerS * leadMs) / SECOND_MS + missed.bytes / (catchUps.get(to)?.length ?? 1);
    return { partition, to, missed, bytes: leadMs < forMs ? Math.min(mostBytes, lackedBytes) : mostBytes };
  });
  const leastPieceBytes = sumOf(needs, ({ missed, bytes }) => (missed ? bytes : 0)) / MAX_MISSED_BLOCKS;
  let count = 0;
  for (const { partition, to, missed, bytes } of needs) {
    const pieceBytes = Math.min(wholeBytes, Math.ceil(Math.max(missed?.pieceBytes ?? wholeBytes, leastPieceBytes)));
    // The first block starts at once, whatever the rate.
    for (let left = Math.ceil(bytes / pieceBytes); left >= 0; left--)
      yield { key: `~${count++}`, sizeBytes: Math.round(pieceBytes * dataShards), partition, missedBy: missed && to };
  }
}
