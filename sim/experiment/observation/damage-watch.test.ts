import { expect, it } from 'vitest';
import type { Cluster } from '../cluster/cluster.ts';
import { DiskDamageTracker } from './damage-watch.ts';

const BLOCK = { partition: 0, id: 'x' };

/** Watches one node, whose only block is whole but lies on a bad sector. */
function trackerOf(badSector: 'for-now' | 'for-good', isLost: boolean) {
  const disk = { badSectorIn: () => badSector, peek: () => new Uint8Array(1) };
  const dataNode = {
    hasOpenedDisk: true,
    inventory: () => [BLOCK],
    locate: () => ({ file: 'segment', offset: 0, lengthBytes: 1 }),
    isRecordOf: () => true,
  };
  const cluster = {
    world: { nodes: () => [], node: () => ({ disk }), kernel: { eventCount: 0 } },
    dataNodes: new Map([['data-1', dataNode]]),
    newestMetadata: { refersTo: () => true, contentsOf: () => ({ lost: new Set(isLost ? [BLOCK.id] : []) }) },
  };
  const tracker = new DiskDamageTracker(cluster as unknown as Cluster, () => {});
  tracker.onSectorsChanged('data-1');
  return tracker;
}

it.each([
  ['for-now', true, true],
  ['for-now', false, false],
  ['for-good', true, false],
] as const)('a sector is bad %s, and its block counts as lost: %s; it may come back: %s', (bad, isLost, hides) => {
  expect(trackerOf(bad, isLost).hidesLostBlock).toBe(hides);
});
