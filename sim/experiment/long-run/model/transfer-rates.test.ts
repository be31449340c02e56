import { expect, it } from 'vitest';
import { windowOf } from './queue.ts';
import { SharedResource } from './shared-resource.ts';
import { transferRates } from './transfer-rates.ts';

/** The share that a transfer gets of one of two disks, each 40 % busy with reads that the other could serve. */
function shareOfFirst(copyingDisks: number, divertAfterS: number): number | undefined {
  const step = { closed: { users: 0, share: 0 }, perS: 80 };
  const bounds = { step, maxInFlight: 1_024, gateways: 2, divertAfterS };
  const disks = ['a', 'b'].map((name) => new SharedResource(bounds, 'disk', name));
  for (const disk of disks) {
    disk.add('reads', { perS: 40, share: 0.4 }, 1);
    disk.peers = new Map(disks.filter((other) => other !== disk).map((other) => [other, 40]));
  }
  const claim = windowOf(16, { busyS: 0.04, latencyS: 0.04 });
  const transfers = disks
    .slice(0, copyingDisks)
    .map((resource) => ({ loads: [{ resource, factor: 1, claim }], maxBytesPerS: Infinity }));
  return transferRates(transfers)[0]?.bytesPerS;
}

it('pushes reads to an idle replica, but not to one that copies too, nor past a balancer that ignores queues', () => {
  expect(shareOfFirst(1, 0)).toBeGreaterThan(0.75);
  expect(shareOfFirst(2, 0)).toBeCloseTo(0.6, 1);
  expect(shareOfFirst(1, Infinity)).toBeCloseTo(0.6, 3);
});
