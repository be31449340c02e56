import type { Disk, DiskHandler, DiskRecord, RandomStream } from '../../host.ts';
import { Sampler } from '../../simulator/queueing/sampler.ts';
import { MultiServerQueue } from '../../simulator/shared-host.ts';
import type { DiskSpec } from '../../simulator/spec.ts';
import type { LatencyProbe } from './probe.ts';

type Kind = 'read' | 'append' | 'sync';

/** The last change of a file: when it really ended, when its result is due, and the results that are held back. */
interface Changes {
  endedMs: number;
  dueMs: number;
  readonly held: Held[];
}

interface Held {
  readonly issuedMs: number;
  /** The operation's time on the real disk, and on the simulated one. */
  readonly tookMs: number;
  readonly healthyMs: number;
  release(): void;
}

/**
 * Times the operations of a real disk, and slows it down at the port. A slowed operation holds one of the disk's slots
 * for as much longer as in the simulator. Multiplying its real time instead would also multiply each wait for a core.
 * Changes of one file take their turns, as with `disk.serialWrites`.
 */
export class TimedDisk implements Disk {
  readonly #disk: Disk;
  readonly #healthyMs: ReturnType<typeof modelTimes>;
  readonly #slots: MultiServerQueue;
  readonly #probe: LatencyProbe | undefined;
  readonly #changes = new Map<string, Changes>();
  #slowdown = 1;

  constructor(disk: Disk, spec: DiskSpec, random: RandomStream, probe?: LatencyProbe) {
    this.#disk = disk;
    this.#healthyMs = modelTimes(spec, random);
    this.#slots = new MultiServerQueue(spec.queueDepth);
    this.#probe = probe;
  }

  /** 1 is healthy. */
  slowDown(factor: number): void {
    this.#slowdown = factor;
  }

  get usedBytes(): number {
    return this.#disk.usedBytes;
  }

  get capacityBytes(): number {
    return this.#disk.capacityBytes;
  }

  append(
    file: string,
    bytes: Uint8Array,
    chargedBytes: number,
    handler: DiskHandler,
    tag: number,
    records?: readonly DiskRecord[],
  ): number {
    return this.#disk.append(
      file,
      bytes,
      chargedBytes,
      this.#timed(handler, file, 'append', chargedBytes),
      tag,
      records,
    );
  }

  read(file: string, offset: number, length: number, chargedBytes: number, handler: DiskHandler, tag: number): void {
    this.#disk.read(file, offset, length, chargedBytes, this.#timed(handler, file, 'read', chargedBytes), tag);
  }

  sync(file: string, handler: DiskHandler, tag: number): void {
    this.#disk.sync(file, this.#timed(handler, file, 'sync'), tag);
  }

  truncate(file: string, lengthBytes: number, handler: DiskHandler, tag: number): void {
    this.#disk.truncate(file, lengthBytes, this.#timed(handler, file), tag);
  }

  remove(file: string, handler: DiskHandler, tag: number): void {
    this.#disk.remove(file, this.#timed(handler, file), tag);
  }

  list(handler: DiskHandler, tag: number): void {
    this.#disk.list(this.#timed(handler, ''), tag);
  }

  #timed(handler: DiskHandler, file: string, kind?: Kind, sizeBytes = 0): DiskHandler {
    const issuedMs = performance.now();
    const ofFile = this.#changes.getOrInsertComputed(file, () => ({ endedMs: 0, dueMs: 0, held: [] }));
    return {
      onDisk: (tag, result) => {
        const nowMs = performance.now();
        const turn: Changes = kind === 'read' ? { endedMs: 0, dueMs: 0, held: [] } : ofFile;
        // Time spent waiting for earlier changes of the same file does not count.
        const tookMs = nowMs - Math.max(issuedMs, turn.endedMs);
        if (kind !== undefined) this.#probe?.onDisk(kind, tookMs, sizeBytes);
        turn.endedMs = nowMs;
        if (this.#slowdown === 1 && turn.held.length === 0) return handler.onDisk(tag, result);
        const healthyMs = this.#healthyMs(kind ?? 'read', sizeBytes);
        turn.held.push({ issuedMs, tookMs, healthyMs, release: () => handler.onDisk(tag, result) });
        if (turn.held.length === 1) this.#serveFirst(turn);
      },
    };
  }

  #serveFirst(turn: Changes): void {
    const [first] = turn.held;
    if (first === undefined) return;
    const readyMs = Math.max(first.issuedMs, turn.dueMs);
    const slotMs = first.tookMs + (this.#slowdown - 1) * first.healthyMs;
    turn.dueMs = readyMs + this.#slots.book(readyMs, slotMs) + slotMs;
    const end = () => {
      turn.held.shift()?.release();
      this.#serveFirst(turn);
    };
    const delayMs = Math.round(turn.dueMs - performance.now());
    if (delayMs < 1) end();
    else setTimeout(end, delayMs);
  }
}

/** Draws the time of an operation on the simulated disk. */
function modelTimes({ seekMs, appendMs = 0, syncMs, bandwidthBytesPerS }: DiskSpec, random: RandomStream) {
  const sampler = (time: DiskSpec['seekMs']) =>
    new Sampler(typeof time === 'number' ? { kind: 'fixed', meanMs: time } : time);
  const access = { read: sampler(seekMs), append: sampler(appendMs), sync: sampler(syncMs) };
  return (kind: Kind, sizeBytes: number) => access[kind].sample(random) + (1_000 * sizeBytes) / bandwidthBytesPerS;
}
