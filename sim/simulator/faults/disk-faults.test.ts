import { describe, expect, it } from 'vitest';
import { bytesOf, DiskScript, stage } from '../testdata/fault-stage.ts';
import type { FaultSpec } from './fault.ts';

describe('faults of disks', () => {
  it('wipe-disk: the node comes back with nothing, and the world says so', () => {
    const { kernel, host, world, events, effects } = stage({
      kind: 'wipe-disk',
      target: 'data-1',
      atMs: 100,
      durationMs: 50,
    });
    const before = new DiskScript(host());
    before.write('a', [1, 2, 3]);
    kernel.run(120);
    expect(world.node('data-1').state).toBe('down');
    kernel.run(200);
    expect(world.node('data-1').incarnation).toBe(2);
    expect(world.node('data-1').disk.files()).toEqual([]);
    expect(world.node('data-1').disk.usedBytes).toBe(0);
    expect(events()).toContainEqual({ kind: 'disk-wiped', files: 1 });
    expect(effects()).toBe(1);
  });

  it('replace-machine: a first start again, on an empty disk, with draws of its own', () => {
    const { kernel, host, world, effects } = stage({
      kind: 'replace-machine',
      target: 'data-1',
      atMs: 100,
      durationMs: 50,
    });
    const drawn = host().random.stream('name').below(1e9);
    new DiskScript(host()).write('a', [1, 2, 3]);
    kernel.run(200);
    expect(world.node('data-1').disk.files()).toEqual([]);
    expect(host().incarnation).toBe(1);
    expect(host().random.stream('name').below(1e9)).not.toBe(drawn);
    expect(effects()).toBe(1);
  });

  it('bit-rot: exactly the reported bits differ, in the files that were wanted', () => {
    const { kernel, host, events, effects } = stage({
      kind: 'bit-rot',
      target: 'data-1',
      atMs: 100,
      flips: 3,
      files: 'b',
    });
    const script = new DiskScript(host());
    const bytes = Array.from({ length: 64 }, (_, i) => i);
    script.write('a', bytes);
    script.write('b', bytes);
    kernel.run(90);
    script.read('b', 64);
    kernel.run(110);
    script.read('a', 64);
    script.read('b', 64);
    kernel.run(200);
    const [early, a, b] = script.results.filter((result) => result.ok && result.bytes !== undefined).map(bytesOf);
    expect(early, 'what was read before keeps the old bytes').toEqual(bytes);
    expect(a).toEqual(bytes);
    const expected = [...bytes];
    for (const event of events()) {
      if (!('offset' in event) || typeof event.offset !== 'number') continue;
      expect(event).toMatchObject({ kind: 'disk-corrupted', file: 'b' });
      if ('mask' in event && typeof event.mask === 'number')
        expected[event.offset] = (expected[event.offset] ?? 0) ^ event.mask;
    }
    expect(b).toEqual(expected);
    expect(b).not.toEqual(bytes);
    expect(effects()).toBe(3);
  });

  it('bit-rot of what is not durable yet does not happen', () => {
    const { kernel, host, effects } = stage({ kind: 'bit-rot', target: 'data-1', atMs: 100 });
    host().disk.append('a', Uint8Array.of(1), 1, { onDisk: () => {} }, 0);
    kernel.run(200);
    expect(effects()).toBe(0);
  });

  it('full-disk: what is left free can be written, no more, until it ends', () => {
    const { kernel, host, world } = stage({
      kind: 'full-disk',
      target: 'data-1',
      atMs: 100,
      durationMs: 100,
      freeBytes: 10,
    });
    const script = new DiskScript(host());
    kernel.run(110);
    expect(host().disk.capacityBytes - host().disk.usedBytes).toBe(10);
    script.append('a', 10);
    script.append('a', 1);
    kernel.run(150);
    expect(script.results).toEqual([{ ok: true }, { ok: false, error: 'no-space' }]);
    expect(world.node('data-1').disk.usedBytes, 'its own').toBe(10);
    kernel.run(210);
    script.append('a', 1);
    kernel.run(300);
    expect(script.results[2]).toEqual({ ok: true });
  });

  it('sync-failure: fails once; a later sync succeeds and proves nothing', () => {
    const { kernel, host, world, effects } = stage({ kind: 'sync-failure', target: 'data-1', atMs: 100 });
    const script = new DiskScript(host());
    script.write('a', [1]);
    kernel.run(150);
    script.write('a', [2]);
    kernel.run(200);
    script.write('a', [3]);
    kernel.run(300);
    expect(script.results.filter(({ ok }) => !ok)).toEqual([{ ok: false, error: 'io-error' }]);
    world.crash('data-1', { mode: 'machine' });
    expect(world.node('data-1').disk.files()).toEqual([{ name: 'a', lengthBytes: 1, chargedBytes: 1 }]);
    expect(effects()).toBe(1);
  });

  it('sync-failure: an aborted process restarts when the fault ends, even if the error reached it later', () => {
    const { kernel, host, world } = stage({ kind: 'sync-failure', target: 'data-1', atMs: 100, durationMs: 1 });
    const first = host();
    kernel.run(100.5);
    first.disk.append('a', Uint8Array.of(1), 1, { onDisk: () => {} }, 0);
    first.disk.sync('a', { onDisk: (_tag, result) => !result.ok && first.abort('sync failed') }, 0);
    kernel.run(150);
    expect(world.node('data-1').state).toBe('down');
    kernel.run(5_000);
    expect(world.node('data-1').state).toBe('up');
    expect(world.node('data-1').incarnation).toBe(2);
  });

  it('read-errors: the stated share of the reads fails', () => {
    const { kernel, host, effects } = stage({ kind: 'read-errors', target: 'data-1', atMs: 100, rate: 0.25 });
    const script = new DiskScript(host());
    script.write('a', [1]);
    kernel.run(110);
    script.results.length = 0;
    for (let i = 0; i < 1_000; i++) script.read('a', 1);
    kernel.run(1_000);
    const failed = script.results.filter(({ ok }) => !ok);
    expect(failed.length / 1_000).toBeCloseTo(0.25, 1);
    expect(effects()).toBe(failed.length);
  });

  it('write-errors: the stated share of the appends fails, and no later sync brings them back', () => {
    const { kernel, host, world, effects } = stage({
      kind: 'write-errors',
      target: 'data-1',
      atMs: 100,
      durationMs: 1_000,
      rate: 0.25,
    });
    const script = new DiskScript(host());
    script.write('a', [1]);
    kernel.run(110);
    script.results.length = 0;
    for (let i = 0; i < 1_000; i++) script.append('a', 1);
    kernel.run(1_200);
    const failed = script.results.filter(({ ok }) => !ok);
    expect(failed.length / 1_000).toBeCloseTo(0.25, 1);
    expect(effects()).toBe(failed.length);
    host().disk.sync('a', script, 0);
    kernel.run(1_300);
    expect(script.results.at(-1)).toEqual({ ok: true });
    world.crash('data-1', { mode: 'machine' });
    expect(world.node('data-1').disk.files()).toMatchObject([{ name: 'a', lengthBytes: 1 }]);
  });

  it('lying-sync: what was confirmed is gone after a crash, unless an honest sync came after', () => {
    const left = (untilMs: number) => {
      const { kernel, host, world, effects } = stage({
        kind: 'lying-sync',
        target: 'data-1',
        atMs: 100,
        durationMs: 100,
      });
      const script = new DiskScript(host());
      script.write('a', [1]);
      kernel.run(110);
      for (let i = 0; i < 20; i++) script.write('a', [2]);
      kernel.run(untilMs);
      if (untilMs > 200) script.write('a', [3]);
      kernel.run(untilMs + 50);
      expect(script.results.every(({ ok }) => ok)).toBe(true);
      expect(effects()).toBe(20);
      world.crash('data-1', { mode: 'machine' });
      return world.node('data-1').disk.files()[0]?.lengthBytes;
    };
    expect(left(150)).toBeLessThan(21);
    expect(left(250)).toBe(22);
  });

  it('misdirected-write: one sector overwrites another, and leaves zeros behind', () => {
    const { kernel, host, events, effects } = stage({
      kind: 'misdirected-write',
      target: 'data-1',
      atMs: 1_000,
      sectorBytes: 8,
    });
    const script = new DiskScript(host());
    const sectors = Array.from({ length: 200 }, (_, i) => Array.from({ length: 8 }, () => i + 1));
    // Many appends, so that the sectors lie in several chunks of the file.
    for (const sector of sectors) script.write('a', sector);
    kernel.run(1_001);
    script.read('a', 1_600);
    kernel.run(1_100);
    const bytes = bytesOf(script.results.at(-1) ?? { ok: true });
    const changed = sectors.flatMap((_, i) => (bytes[8 * i] === i + 1 ? [] : [i]));
    expect(changed).toHaveLength(2);
    const [meant, hit] = changed.sort((a, b) => (bytes[8 * a] ?? 0) - (bytes[8 * b] ?? 0));
    expect(bytes.slice(8 * (meant ?? 0), 8 * (meant ?? 0) + 8)).toEqual(new Array(8).fill(0));
    expect(bytes.slice(8 * (hit ?? 0), 8 * (hit ?? 0) + 8)).toEqual(sectors[meant ?? 0]);
    expect(events()).toEqual(
      [meant, hit].map((sector) => ({
        kind: 'disk-corrupted',
        file: 'a',
        offset: 8 * (sector ?? 0),
        lengthBytes: 8,
      })),
    );
    expect(effects()).toBe(1);
  });

  it("foreign-disk: the node comes back on what is durable on another's, which keeps its own", () => {
    const { kernel, host, world, events, effects } = stage({
      kind: 'foreign-disk',
      target: 'data-1',
      other: 'peer-1',
      atMs: 100,
      durationMs: 50,
    });
    new DiskScript(host()).write('own', [1, 2, 3]);
    const peer = new DiskScript(host('peer-1'));
    peer.write('theirs', [4, 5]);
    kernel.run(99.5);
    peer.append('theirs', 1);
    kernel.run(200);
    peer.write('theirs', [6]);
    const script = new DiskScript(host());
    script.read('theirs', 2);
    kernel.run(300);
    expect(script.results.map(bytesOf)).toEqual([[4, 5]]);
    expect(world.node('data-1').disk.files()).toEqual([{ name: 'theirs', lengthBytes: 2, chargedBytes: 2 }]);
    expect(world.node('data-1').disk.usedBytes).toBe(2);
    expect(world.node('peer-1').disk.files()).toEqual([{ name: 'theirs', lengthBytes: 4, chargedBytes: 4 }]);
    expect(events()).toEqual([{ kind: 'disk-wiped', files: 1 }]);
    expect(effects()).toBe(1);
  });
});

describe('disk stalls and limits', () => {
  /** Reads of one byte, one after the other: how long each took, in ms, from 100 ms on. */
  const readTimes = (faults: FaultSpec | FaultSpec[], lengthBytes = 1) => {
    const { kernel, host, effects } = stage(
      [faults].flat().map((fault) => ({ ...fault, target: 'data-1', atMs: 100 })),
    );
    new DiskScript(host()).write('a', new Array<number>(lengthBytes).fill(1));
    kernel.run(101);
    const times: number[] = [];
    let startedMs = kernel.nowMs;
    const reader = {
      onDisk: () => {
        if (times.push(kernel.nowMs - startedMs) >= 2_000) return;
        startedMs = kernel.nowMs;
        host().disk.read('a', 0, lengthBytes, lengthBytes, reader, 0);
      },
    };
    host().disk.read('a', 0, lengthBytes, lengthBytes, reader, 0);
    kernel.run(60_000);
    return { times: times.sort((a, b) => a - b), effects: effects() };
  };

  it('disk-stalls: most operations are as fast as ever, a few take as long as a stall', () => {
    const { times, effects } = readTimes({ kind: 'disk-stalls', atMs: 0, everyMs: 10, stallMs: 50 });
    expect(times).toHaveLength(2_000);
    expect(times[1_900]).toBeLessThan(0.11);
    const stalled = times.filter((ms) => ms > 1);
    // 2,000 reads of 0.1 ms are 200 ms outside of stalls.
    expect(stalled.length).toBeGreaterThan(8);
    expect(stalled.length).toBeLessThan(40);
    expect(stalled.reduce((sum, ms) => sum + ms, 0) / stalled.length).toBeGreaterThan(25);
    expect(effects).toBeGreaterThanOrEqual(stalled.length);
  });

  it('disk-stalls: a stall ends with the fault', () => {
    const { times } = readTimes({ kind: 'disk-stalls', atMs: 0, durationMs: 100, everyMs: 1, stallMs: 10_000 });
    expect(times.at(-1)).toBeGreaterThan(50);
    expect(times.at(-1)).toBeLessThan(101);
  });

  it.each([
    { kind: 'disk-stalls', atMs: 0, durationMs: 20, everyMs: 0.01, stallMs: 10_000 },
    { kind: 'iops-limit', atMs: 0, iops: 50 },
  ])('$kind: a slow disk does not multiply the wait, whichever began first', (holding) => {
    const slow = { kind: 'slow-disk', atMs: 0, factor: 10 };
    const longest = (faults: FaultSpec[]) => readTimes(faults).times.at(-1);
    for (const ms of [longest([holding, slow]), longest([slow, holding])]) {
      expect(ms).toBeGreaterThan(15);
      expect(ms).toBeLessThan(25);
    }
  });

  it('iops-limit: caps operations per second', () => {
    const { times, effects } = readTimes({ kind: 'iops-limit', atMs: 0, iops: 500 });
    expect(times.reduce((sum, ms) => sum + ms, 0) / times.length).toBeCloseTo(2, 1);
    expect(effects).toBe(1_999);
  });

  it('disk-bandwidth-limit: caps bytes per second', () => {
    const { times, effects } = readTimes({ kind: 'disk-bandwidth-limit', atMs: 0, bytesPerS: 1e6 }, 5_000);
    // 5 ms for the bytes, 0.1 ms for the access.
    expect(times[1_000]).toBeCloseTo(5.1, 5);
    expect(effects).toBe(2_000);
  });
});
