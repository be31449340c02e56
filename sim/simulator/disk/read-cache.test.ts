import { describe, expect, it } from 'vitest';
import type { DiskResult } from '../../host.ts';
import { Kernel } from '../kernel/kernel.ts';
import { PauseGate } from '../queueing/pause-gate.ts';
import type { DiskSpec } from '../spec.ts';
import { SimulatedDisk } from './disk.ts';
import { flipRandomBit } from './disk-damage.ts';
import { ERROR_RESULTS } from './disk-operation.ts';

/** A record has two real bytes, and is declared this large. */
const SIZE = 1_000_000;
const IGNORED = { onDisk() {} };

/** A disk with five durable records in the file `log`, of which its cache holds the last three. */
function bench(changes: Partial<DiskSpec> = {}) {
  const kernel = new Kernel('1');
  const gate = new PauseGate();
  const spec = { capacityBytes: 1e9, seekMs: 2, bandwidthBytesPerS: 1e9, syncMs: 5, queueDepth: 1 };
  const disk = new SimulatedDisk(kernel, gate, { ...spec, cacheBytes: 3 * SIZE, ...changes }, kernel.stream('disk'));
  const settle = () => kernel.run(kernel.nowMs + 1_000);
  const append = (file: string, value: number) => {
    disk.append(file, Uint8Array.of(value, value), SIZE, IGNORED, 0);
    disk.sync(file, IGNORED, 0);
    settle();
  };
  const read = (record: number, options?: Read) => {
    const outcome = begin(record, options);
    settle();
    return outcome;
  };
  const begin = (record: number, { count = 1, chargedBytes = count * SIZE, from, ...advice }: Read = {}) => {
    const startMs = kernel.nowMs;
    const outcome: { ms?: number; result?: DiskResult } = {};
    const onDisk = (_tag: number, result: DiskResult) => Object.assign(outcome, { ms: kernel.nowMs - startMs, result });
    disk.read('log', 2 * record, 2 * count, chargedBytes, { onDisk, ...advice }, 0, from);
    return outcome;
  };
  const hits = (...records: number[]) => records.map((record) => read(record).ms === 0);
  for (let record = 0; record < 5; record++) append('log', record);
  return { kernel, gate, disk, settle, append, begin, read, hits };
}

interface Read {
  readonly count?: number;
  readonly chargedBytes?: number;
  readonly from?: number;
  readonly requestBytes?: number;
  readonly isScrub?: boolean;
}

describe('the read cache of a disk', () => {
  it('holds declared bytes, and drops the least recently used record', () => {
    expect(bench().hits(2, 0, 2, 4, 3, 0)).toEqual([true, false, true, true, false, false]);
  });

  it('serves a hit past the queue and past faults of the disk', () => {
    const { disk, read } = bench();
    disk.overlays.add({ apply: (operation) => (operation.accessMs *= 100) });
    disk.read('log', 0, 2, SIZE, IGNORED, 0);
    expect(read(4)).toEqual({ ms: 0, result: { ok: true, bytes: Uint8Array.of(4, 4), isCached: true } });
    expect(read(1).ms).toBe(201);
  });

  it('takes in each record of a read of several, but nothing from a scan of headers or a failed read', () => {
    const { disk, read, hits } = bench();
    read(0, { count: 5, chargedBytes: 10 });
    const failing = { apply: (operation: { result: DiskResult }) => (operation.result = ERROR_RESULTS['io-error']) };
    disk.overlays.add(failing);
    read(0);
    disk.overlays.remove(failing);
    expect(hits(2, 3, 4)).toEqual([true, true, true]);
    read(0, { count: 2 });
    expect(hits(0, 1, 4, 3)).toEqual([true, true, true, false]);
  });

  it('keeps only the range that was read of a large record', () => {
    const { read, hits } = bench({ cacheBytes: 3.5 * SIZE });
    const hitsRange = (record: number, from: number) => read(record, { chargedBytes: 65_600, from }).ms === 0;
    expect([hitsRange(0, 0), hitsRange(0, 0), hitsRange(0, 500_000), hitsRange(4, 500_000)]).toEqual([
      false,
      true,
      false,
      true,
    ]);
    expect(hits(2, 3, 0)).toEqual([true, true, false]);
  });

  it('frees a removed file, and never serves its bytes for a new one of that name', () => {
    const { disk, append, read } = bench();
    read(0);
    disk.remove('log', IGNORED, 0);
    expect(disk.cache?.lru.usedBytes).toBe(0);
    expect(read(0).result).toEqual(ERROR_RESULTS['not-found']);
    append('log', 9);
    expect(read(0).result).toMatchObject({ bytes: Uint8Array.of(9, 9) });
  });

  it.each([
    { changes: {}, expectedMs: [3, 3, 3, 6] },
    { changes: { cacheCoalescesMisses: false }, expectedMs: [3, 6, 9, 12] },
  ])('with $changes, answers three misses of one record and one of another after $expectedMs', (each) => {
    const { begin, settle } = bench(each.changes);
    const reads = [0, 0, 0, 1].map((record) => begin(record));
    settle();
    expect(reads.map(({ ms }) => ms)).toEqual(each.expectedMs);
    expect(reads[2]?.result).toMatchObject({ bytes: Uint8Array.of(0, 0) });
  });

  it('lets a miss read for itself if the read under way fails, or ends with its process', () => {
    const { disk, begin, read, settle } = bench();
    const failing = { apply: (operation: { result: DiskResult }) => (operation.result = ERROR_RESULTS['io-error']) };
    disk.overlays.add(failing);
    const reads = [begin(0), begin(0), begin(0)];
    disk.overlays.remove(failing);
    settle();
    expect(reads.map(({ result }) => result?.ok)).toEqual([false, true, true]);
    begin(1);
    disk.crash();
    expect(read(1).ms).toBe(3);
  });

  it.each([
    { changes: {}, requestBytes: 3 * SIZE + 1, passes: true },
    { changes: {}, requestBytes: 3 * SIZE, passes: false },
    { changes: { cacheMaxObjectBytes: 2 * SIZE }, requestBytes: 2 * SIZE + 1, passes: true },
  ])('with $changes, lets a part of a request of $requestBytes bytes pass by: $passes', (each) => {
    const { disk, read, hits } = bench(each.changes);
    read(0, { requestBytes: each.requestBytes });
    disk.append('other', Uint8Array.of(1), SIZE, { ...IGNORED, requestBytes: each.requestBytes }, 0);
    expect(hits(2, 3)).toEqual([each.passes, each.passes]);
  });

  it.each([
    { cachePolicy: 'lru', isKept: false },
    { cachePolicy: 'segmented-lru', isKept: true },
  ] as const)('under $cachePolicy, keeps what a client has read again from scrubs: $isKept', (each) => {
    const { read, hits } = bench({ cachePolicy: each.cachePolicy });
    read(2, { requestBytes: SIZE });
    for (const record of [2, 3, 3, 4, 4, 0, 0, 1]) read(record, { isScrub: true });
    expect(hits(2)).toEqual([each.isKept]);
  });

  it('does not hide damage', () => {
    const { kernel, disk, read } = bench({ cacheBytes: 9 * SIZE });
    const record = Math.floor((disk.damage(flipRandomBit, kernel.stream('rot'), () => true)[0]?.offset ?? 0) / 2);
    expect(read(record).ms).toBe(0);
    expect(read(record).result).not.toMatchObject({ bytes: Uint8Array.of(record, record) });
  });

  it.each([
    { cacheSurvivesRestart: false, isMachineUp: true, isKept: false },
    { cacheSurvivesRestart: true, isMachineUp: false, isKept: false },
    { cacheSurvivesRestart: true, isMachineUp: true, isKept: true },
  ])('at a crash: %j', ({ cacheSurvivesRestart, isMachineUp, isKept }) => {
    const { disk, hits } = bench({ cacheSurvivesRestart });
    disk.crash(isMachineUp);
    expect(hits(4)).toEqual([isKept]);
    disk.restore(disk.image());
    expect(hits(4)).toEqual([false]);
  });

  it('keeps a hit from a stopped process until it goes on, and from a crashed one for ever', () => {
    const { kernel, gate, disk, settle, read } = bench();
    gate.close(kernel.nowMs);
    const waiting = read(4);
    expect(waiting).toEqual({});
    gate.open(kernel.nowMs);
    settle();
    expect(waiting.ms).toBe(1_000);
    disk.read('log', 8, 2, SIZE, { onDisk: () => expect.unreachable() }, 0);
    disk.crash();
    settle();
  });
});
