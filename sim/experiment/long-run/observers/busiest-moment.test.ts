import { expect, it } from 'vitest';
import type { MetadataState } from '../../../store/metadata/state/state.ts';
import { SharedResource } from '../model/hardware.ts';
import type { ModelTransfer } from '../model/model-transfers.ts';
import { BusiestMomentTracker } from './busiest-moment.ts';

/** The position of the busiest of these moments. Each has one transfer, from a disk of 100 bytes a second. */
function busiestOf(...moments: { bytesPerS: number; clientShare: number }[]): number {
  const state = { map: { partitions: [] }, moves: new Map([[1, { from: 'data-1' }]]) } as unknown as MetadataState;
  const busiest = new BusiestMomentTracker(state, new Map(), undefined);
  for (const [atMs, { bytesPerS, clientShare }] of moments.entries()) {
    const loads = [{ resource: Object.assign(new SharedResource('disk', 'data-1'), { clientShare }), factor: 1 / 100 }];
    const copy = { order: { partition: 0, transferId: 1 }, to: { disk: { id: 'data-2' } }, bytesPerS, loads };
    busiest.consider(atMs, [copy as unknown as ModelTransfer], 0);
  }
  return busiest.atMs;
}

it('takes the moment at which the disks that copy serve most clients, although more moves at others', () => {
  const idle = { bytesPerS: 100, clientShare: 0 };
  expect(busiestOf(idle, { bytesPerS: 50, clientShare: 0.5 }, { bytesPerS: 20, clientShare: 0.8 }, idle)).toBe(2);
});

it('takes the moment at which most moves, if the clients’ load is the same or none', () => {
  for (const clientShare of [0, 0.3])
    expect(busiestOf(...[10, 50, 20].map((bytesPerS) => ({ bytesPerS, clientShare })))).toBe(1);
});
