import { describe, expect, it } from 'vitest';
import { keptRate, shareOfTransfers, syncsOf, windowOf } from './queue.ts';

const operation = (ms: number) => ({ busyS: ms / 1_000, latencyS: ms / 1_000 });

describe('a device that serves first come, first served', () => {
  it('gives transfers all that they ask for only while it has time to spare', () => {
    const overlapped = { busyS: 0.001, latencyS: 0.01 };
    expect(shareOfTransfers(windowOf(4, overlapped), [() => 0.5])).toBeCloseTo(0.4);
    expect(shareOfTransfers(windowOf(4, overlapped), [() => 0.8])).toBeCloseTo(0.2, 4);
  });

  it('gives transfers what open traffic leaves', () => {
    expect(shareOfTransfers(windowOf(4, operation(30)), [() => 0.7])).toBeCloseTo(0.3, 4);
  });

  it('is shared by the operations that each kind of work keeps in the queue', () => {
    expect(shareOfTransfers(windowOf(6, operation(10)), [windowOf(2, operation(10))])).toBeCloseTo(0.75, 4);
  });

  it('loses one sync a round to group commit, however many writes wait', () => {
    const shareAt = (writesPerS: number) =>
      shareOfTransfers(windowOf(4, operation(10)), [syncsOf(writesPerS, operation(10))]);
    expect([0, 1e3, 1e6].map(shareAt)).toEqual([1, 0.8, 0.8].map((share) => expect.closeTo(share, 3)));
  });

  it('syncs once for each write while writes are rare', () => {
    expect(syncsOf(1, operation(10))(0)).toBeCloseTo(0.01, 4);
  });
});

it('a closed loop follows the interactive response time law', () => {
  // Ten users at 100 requests/s have a cycle of 0.1 s, which the delay doubles.
  expect([0.1, 0, -1].map((delayS) => keptRate(10, 100, delayS))).toEqual([0.5, 1, 1]);
});
