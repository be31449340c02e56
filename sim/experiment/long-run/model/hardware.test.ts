import { describe, expect, it } from 'vitest';
import { roundValue } from '../../../record/round.ts';
import { layOutClusterNodes } from '../../cluster/components.ts';
import type { LongRunDisk } from '../start/disks.ts';
import { MB, partial, smallCluster } from '../testdata/made-up.ts';
import { noLoad } from './client-load.ts';
import { Hardware } from './hardware.ts';

/** Links carry 1,000 MB a second. Gateway and client share a rack in zone a. */
function hardwareWith({ network = {}, fsync = 'never', staysInZone = false, ...more } = {}) {
  const cluster = smallCluster({
    zones: ['a', 'b', 'c'],
    gateways: { count: 1 },
    clients: { count: 1 },
    network: { bandwidthPerS: 1_000 * MB, ...network },
    settings: { dataNode: { fsync, transferWindow: 4 } },
    ...more,
  });
  return new Hardware(cluster, { prefersFirst: false, staysInZone, avoidsQueues: false });
}

const UPLINKS = { network: { rackUplinkPerS: 200 * MB } };
const rack =
  layOutClusterNodes(smallCluster({ zones: ['a', 'b', 'c'] })).find(({ role }) => role === 'gateway')?.rack ?? '';

/** A disk that needs 10 ms for 1 MB, besides 10 ms to seek, 5 ms to append or 20 ms to sync. */
function node(id: string, { zone = 'a', host = id, slowdown = 1, cacheBytes = 0, queueDepth = 1, cpuMs = 1 } = {}) {
  const spec = { bandwidthBytesPerS: 100 * MB, seekMs: 10, appendMs: 5, syncMs: 20, queueDepth, cacheBytes };
  const cpu = { cores: 2, speed: 1, costs: { default: { kind: 'fixed', meanMs: cpuMs } } } as const;
  return { slowdown, disk: partial<LongRunDisk>({ id, name: id, host, zone, rack, spec, cpu }) };
}

const nameOf = ({ kind, direction, name }: { kind: string; direction: string | undefined; name: string }) =>
  [kind, direction, name.split('/')[0]].filter(Boolean).join(' ');

describe('a transfer', () => {
  /** The milliseconds for which a block of 1 MB keeps each device busy. */
  const busyMs = (hardware: Hardware, from: ReturnType<typeof node>, to = node('to')) =>
    Object.fromEntries(
      hardware.path([from], to, MB).map(({ resource, factor }) => [nameOf(resource), roundValue(1_000 * MB * factor)]),
    );

  it('needs the sender’s processors if they are slower than its disk', () => {
    expect(busyMs(hardwareWith(), node('from', { cpuMs: 50 }))).toMatchObject({ 'cpu from': 25, 'disk from': 20 });
  });

  it('needs links only between hosts, and uplinks only between racks', () => {
    const disks = { 'disk to': 15, 'disk from': 20 };
    const links = { ...disks, 'link out from': 1, 'link in to': 1 };
    expect(busyMs(hardwareWith(UPLINKS), node('from', { host: 'to' }))).toEqual(disks);
    expect(busyMs(hardwareWith(UPLINKS), node('from'))).toEqual(links);
    expect(busyMs(hardwareWith(), node('from', { zone: 'b' }))).toEqual(links);
    expect(busyMs(hardwareWith(UPLINKS), node('from', { zone: 'b' }))).toEqual({
      ...links,
      'uplink out b': 5,
      'uplink in a': 5,
    });
  });

  it('takes longer on a slow disk, and counts against both backfill rates', () => {
    expect(busyMs(hardwareWith({ backfillRate: 40 * MB } as object), node('from', { slowdown: 3 }))).toMatchObject({
      'disk from': 60,
      'backfillRate from': 25,
      'backfillRate to': 25,
    });
  });

  it('keeps its window at each disk, but half of it at a receiver that syncs', () => {
    const claims = (fsync: string) => {
      const [to, from] = hardwareWith({ fsync }).path(
        [node('from', { queueDepth: 2, slowdown: 2 })],
        node('to', { queueDepth: 2 }),
        MB,
      );
      return [to?.claim?.(0.025), from?.claim?.(0.06), to?.writesPerByte].map((value = 0) => roundValue(value));
    };
    expect(claims('never')).toEqual([(4 * 10) / (25 + 15), (4 * 20) / (60 + 40), 1 / MB]);
    expect(claims('always-group')[0]).toBe((2 * 10) / (25 + 20 + 5));
  });
});

describe('the clients', () => {
  const READS = { reads: 10, readBytes: 20 * MB };
  const WRITES = { writes: 6, writtenBytes: 12 * MB };

  function shares(hardware: Hardware, disk: ReturnType<typeof node>, load: object) {
    const step = { cacheHitRatio: 0.75, perS: 16, closed: { users: 0, share: 0 } };
    hardware.setClientLoad(disk, { ...noLoad(), ...load }, new Map(), partial(step));
    const busy = [...hardware.devices].map((device) => [nameOf(device), roundValue(device.clientShare)] as const);
    return Object.fromEntries(busy.filter(([, share]) => share > 1e-9));
  }

  it('load a disk and its links, until a new load replaces theirs', () => {
    const hardware = hardwareWith();
    const disk = node('x');
    expect(shares(hardware, disk, { ...READS, ...WRITES })).toEqual({
      'disk x': 0.45,
      'link out x': 0.02,
      'link in x': 0.012,
    });
    expect(hardware.clientUtilisation).toBeCloseTo(0.3 + 0.15, 9);
    expect(shares(hardware, disk, WRITES)).toEqual({ 'disk x': 0.15, 'link in x': 0.012 });
  });

  it('spare the disk what its cache holds', () => {
    expect(shares(hardwareWith(), node('x', { cacheBytes: 1 }), READS)).toEqual({
      'disk x': 0.075,
      'link out x': 0.02,
    });
  });

  it('cross the uplinks between the disk and the gateway', () => {
    const uplinks = (disk: ReturnType<typeof node>, load: object, staysInZone = false) =>
      Object.entries(shares(hardwareWith({ ...UPLINKS, staysInZone }), disk, load)).filter(([name]) =>
        name.startsWith('uplink'),
      );
    const far = node('x', { zone: 'b' });
    expect(Object.fromEntries(uplinks(far, READS))).toEqual({ 'uplink out b': 0.1, 'uplink in a': 0.1 });
    expect(Object.fromEntries(uplinks(far, WRITES))).toEqual({ 'uplink out a': 0.06, 'uplink in b': 0.06 });
    expect(uplinks(node('x'), { ...READS, ...WRITES })).toEqual([]);
    // Three replicas in three racks: the gateway's rack has one of each partition.
    expect(uplinks(far, READS, true)).toEqual([]);
  });

  it('can divert reads from an uplink to the disks that serve some beside a gateway', () => {
    const hardware = hardwareWith(UPLINKS);
    shares(hardware, node('near'), READS);
    shares(hardware, node('idle'), WRITES);
    shares(hardware, node('far', { zone: 'b' }), READS);
    const uplink = [...hardware.devices].find((device) => nameOf(device) === 'uplink in a');
    expect(Array.from(uplink?.peers ?? [], ([{ name }, perS]) => [name, perS])).toEqual([['near', 10]]);
    expect([uplink?.reads.perS, uplink?.fixed.perS]).toEqual([10, 0]);
  });
});
