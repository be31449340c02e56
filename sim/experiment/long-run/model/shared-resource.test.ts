import { describe, expect, it } from 'vitest';
import { windowOf } from './queue.ts';
import { type ClientBounds, SharedResource } from './shared-resource.ts';

const OPEN = { step: { closed: { users: 0, share: 0 }, perS: 100 }, maxInFlight: 1e6, gateways: 2, divertAfterS: 0 };

/** A device whose reads and writes each take 10 ms. */
function device(reads: number, writes = 0, bounds: Partial<ClientBounds> = {}, kind: SharedResource['kind'] = 'disk') {
  const resource = new SharedResource({ ...OPEN, ...bounds }, kind, 'a');
  resource.add('reads', { perS: reads, share: reads / 100 }, 1);
  resource.add('fixed', { perS: writes, share: writes / 100 }, 1);
  return resource;
}

/** The share of a transfer that keeps so many operations of 10 ms in the queue. */
function shareOfTransfer(resource: SharedResource, window: number, more = {}): number {
  resource.divide([{ resource, factor: 1, claim: windowOf(window, { busyS: 0.01, latencyS: 0.01 }), ...more }]);
  return resource.capacity;
}

describe('the clients’ share', () => {
  it('is the sum of their requests, up to what the node admits', () => {
    const resource = device(30, 20);
    expect(resource.clientShare).toBe(0.5);
    resource.add('reads', { perS: 10, share: 0.1 }, -1);
    expect([resource.reads.perS, resource.clientShare]).toEqual([20, expect.closeTo(0.4, 9)]);
    expect(device(500, 0, { maxInFlight: 2 }).clientShare).toBe(2);
  });

  it('has a sync for each rare write, while syncs fill only the spare time of a busy disk', () => {
    const synced = (reads: number, writes: number) =>
      Object.assign(device(reads, writes), { sync: { busyS: 0.02, latencyS: 0.02 } });
    expect(synced(0, 0.1).clientShare).toBeCloseTo(0.001 + 0.002, 5);
    expect([synced(50, 0).clientShare, synced(100, 50).clientShare]).toEqual([0.5, 1.5]);
    // A sync takes 40 ms in the half that is left. At 25 writes a second, 1/e of them leave a gap of 40 ms.
    expect(synced(25, 25).clientShare).toBeCloseTo(0.5 + 0.5 / (1 + 1 / Math.E), 6);
    expect(synced(20, 5).busyShareWith(0.25, 20)).toBeCloseTo(0.5 + 0.5 / (1 + 1 / Math.E), 6);
    expect(synced(90, 0).busyShareWith(0.5, 0)).toBe(1);
  });
});

describe('a transfer’s share', () => {
  it('is what open loops leave', () => {
    expect(shareOfTransfer(device(30, 20), 4)).toBeCloseTo(0.5, 4);
  });

  it('is its part of the queue beside clients that overload the device', () => {
    expect(shareOfTransfer(device(500, 0, { maxInFlight: 12 }), 4)).toBeCloseTo(4 / 16, 4);
  });

  it('is half beside as many users who wait for their answers without a pause', () => {
    const step = { closed: { users: 4, share: 1 }, perS: 400 };
    expect(shareOfTransfer(device(400, 0, { step }), 4)).toBeCloseTo(0.5, 4);
  });

  it('loses one place in the queue to syncs on the receiver', () => {
    const resource = () => Object.assign(device(0), { sync: { busyS: 0.01, latencyS: 0.01 } });
    expect(shareOfTransfer(resource(), 4, { writesPerByte: 1 })).toBeCloseTo(4 / 5, 4);
    expect(shareOfTransfer(resource(), 4)).toBeCloseTo(1, 4);
  });

  it('is found again once the clients have changed', () => {
    const resource = device(30);
    const demands = [{ resource, factor: 1, claim: windowOf(4, { busyS: 0.01, latencyS: 0.01 }) }];
    resource.divide(demands);
    resource.add('reads', { perS: 30, share: 0.3 }, 1);
    resource.divide(demands);
    expect(resource.capacity).toBeCloseTo(0.4, 4);
  });

  it('grows as reads go to peers with shorter queues', () => {
    const resource = device(50);
    resource.peers = new Map([[device(50), 7]]);
    // A peer that is half busy queues one read. The window is chosen so that each operation takes 0.1 s.
    const reads = (0.5 * (2 + 1)) / (2 + 50 * 0.1);
    expect(shareOfTransfer(resource, 10 * (1 - reads))).toBeCloseTo(1 - reads, 4);
  });

  it('counts the reads that an overloaded disk pushes to its peers', () => {
    const resource = device(50, 0);
    resource.copying = 0.75;
    resource.peers = new Map([
      [device(25), 1],
      [device(25), 3],
    ]);
    // Half its reads go to two peers, which are then 5/16 busy and queue 5/11 of a read.
    const reads = (0.5 * (2 + 5 / 11)) / (2 + 50 * 0.1);
    expect(shareOfTransfer(resource, 10 * (1 - reads))).toBeCloseTo(1 - reads, 4);
  });

  it('lets an uplink queue as many reads as all the disks behind it', () => {
    const uplink = device(50, 0, {}, 'uplink');
    uplink.peers = new Map([
      [device(50), 25],
      [device(50), 25],
    ]);
    const reads = (0.5 * 2 * 3) / (2 * 2 + 50 * 0.1);
    expect(shareOfTransfer(uplink, 10 * (1 - reads))).toBeCloseTo(1 - reads, 4);
  });
});

it('diverts reads only to peers, and only once it is full', () => {
  const withPeer = (reads: number, writes: number) =>
    Object.assign(device(reads, writes), { peers: new Map([[device(0), 1]]) });
  expect([0.5, 0.51].map((copying) => withPeer(25, 25).divertsReadsAt(copying))).toEqual([false, true]);
  expect([device(50).divertsReadsAt(1), withPeer(0, 50).divertsReadsAt(1)]).toEqual([false, false]);
});
