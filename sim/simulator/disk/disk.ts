import type { DiskHandler, DiskRecord, DiskResult, FileInfo, RandomStream } from '../../host.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Overlays } from '../overlays.ts';
import type { LoadGauge } from '../queueing/load-gauge.ts';
import type { PauseGate } from '../queueing/pause-gate.ts';
import { Sampler } from '../queueing/sampler.ts';
import type { SharedHost } from '../shared-host.ts';
import type { DiskSpec, Distribution } from '../spec.ts';
import { CachedReads } from './cached-reads.ts';
import { DiskContent } from './disk-content.ts';
import type { DamagedRange, DiskCorrupter, FileRange, NamedFile } from './disk-damage.ts';
import { DiskOperation, type DiskOperationKind, type DiskOverlay, ERROR_RESULTS, OK_RESULT } from './disk-operation.ts';
import { ReadCache } from './read-cache.ts';
import type { SimulatedFile } from './simulated-file.ts';
import { DiskTimingModel } from './timing-model.ts';

/**
 * The disk of a node, which outlives the processes that use it: `Disk` of host.ts. The content changes at once, so that
 * a read sees all that was issued before it; the time passes after ({@link DiskTimingModel}), and only then is a change
 * durable ({@link DiskContent}).
 *
 * By default an append has no access time (a log on a write-back cache).
 */
export class SimulatedDisk {
  readonly capacityBytes: number;
  /** Space that something else on the machine takes: the process sees it as used. */
  foreignBytes: number;
  /** Counts the device's syncs and declared bytes. Reads from the cache do not count. */
  readonly work = { syncs: 0, readBytes: 0, writtenBytes: 0 };
  readonly cache: ReadCache | undefined;
  readonly #cachedReads: CachedReads | undefined;
  readonly #cacheSurvivesRestart: boolean;
  readonly #seek: AccessTime;
  readonly #append: AccessTime;
  readonly #sync: AccessTime;
  readonly #stream: RandomStream;
  readonly #msPerByte: number;
  readonly #content = new DiskContent();
  readonly #service: DiskTimingModel;

  constructor(kernel: Kernel, gate: PauseGate, spec: DiskSpec, stream: RandomStream, host?: SharedHost) {
    this.#seek = accessTime(spec.seekMs);
    this.#append = accessTime(spec.appendMs ?? 0);
    this.#sync = accessTime(spec.syncMs);
    this.#stream = stream;
    this.#msPerByte = 1000 / spec.bandwidthBytesPerS;
    this.capacityBytes = spec.capacityBytes;
    this.foreignBytes = spec.foreignBytes ?? 0;
    this.#service = new DiskTimingModel(kernel, gate, spec, this.#content, host);
    this.cache = spec.cacheBytes ? new ReadCache(spec, this.#content, kernel) : undefined;
    this.#cachedReads = this.cache && this.#readsThrough(this.cache, spec);
    this.#cacheSurvivesRestart = spec.cacheSurvivesRestart ?? false;
  }

  get usedBytes(): number {
    return this.#content.usedBytes;
  }

  get gauge(): LoadGauge {
    return this.#service.gauge;
  }

  get overlays(): Overlays<DiskOverlay> {
    return this.#service.overlays;
  }

  append(
    name: string,
    bytes: Uint8Array,
    chargedBytes: number,
    handler: DiskHandler,
    tag: number,
    records?: readonly DiskRecord[],
  ): number {
    requireSize('chargedBytes', chargedBytes);
    const before = this.#content.file(name);
    const offset = before?.lengthBytes ?? 0;
    if (this.usedBytes + this.foreignBytes + chargedBytes > this.capacityBytes) {
      this.#submit('append', name, before, 0, 0, ERROR_RESULTS['no-space'], handler, tag);
      return offset;
    }
    const file = this.#content.append(name, bytes, chargedBytes, records);
    this.work.writtenBytes += chargedBytes;
    this.cache?.admit({
      file: name,
      offset,
      lengthBytes: bytes.length,
      chargedBytes,
      requestBytes: handler.requestBytes,
    });
    this.#submit('append', name, file, this.#append, chargedBytes * this.#msPerByte, OK_RESULT, handler, tag);
    return offset;
  }

  read(
    name: string,
    offset: number,
    lengthBytes: number,
    chargedBytes: number,
    handler: DiskHandler,
    tag: number,
    chargedFromBytes?: number,
  ): void {
    requireSize('offset', offset);
    requireSize('lengthBytes', lengthBytes);
    requireSize('chargedBytes', chargedBytes);
    const file = this.#content.file(name);
    const inside = file !== undefined && offset + lengthBytes <= file.lengthBytes;
    const result: DiskResult = inside
      ? { ok: true, bytes: file.read(offset, lengthBytes) }
      : ERROR_RESULTS[file === undefined ? 'not-found' : 'out-of-range'];
    const transferMs = inside ? chargedBytes * this.#msPerByte : 0;
    const bypassesCache = handler.bypassesCache || (handler.isScrub && this.cache?.isUnderLog);
    if (this.#cachedReads === undefined || !result.ok || bypassesCache) {
      if (inside) this.work.readBytes += chargedBytes;
      this.#submit('read', name, file, this.#seek, transferMs, result, handler, tag, offset, lengthBytes);
      return;
    }
    const { requestBytes } = handler;
    this.#cachedReads.read(
      { file: name, offset, lengthBytes, chargedBytes, chargedFromBytes, requestBytes },
      handler,
      (onEnd) =>
        new DiskOperation(this.#service, 'read', name, file, 0, transferMs, result, onEnd, tag).at(offset, lengthBytes),
    );
  }

  sync(name: string, handler: DiskHandler, tag: number): void {
    const file = this.#content.file(name);
    const result = file === undefined ? ERROR_RESULTS['not-found'] : OK_RESULT;
    this.work.syncs++;
    const operation = this.#submit('sync', name, file, this.#sync, 0, result, handler, tag);
    if (file !== undefined) this.#content.sync(operation, file);
  }

  truncate(name: string, lengthBytes: number, handler: DiskHandler, tag: number): void {
    requireSize('lengthBytes', lengthBytes);
    const file = this.#content.file(name);
    const inside = file !== undefined && lengthBytes <= file.lengthBytes;
    const result = inside ? OK_RESULT : ERROR_RESULTS[file === undefined ? 'not-found' : 'out-of-range'];
    const operation = this.#submit('truncate', name, file, this.#seek, 0, result, handler, tag, lengthBytes);
    if (inside) this.#content.truncate(operation, file, lengthBytes);
  }

  list(handler: DiskHandler, tag: number): void {
    this.#submit('list', '', undefined, this.#seek, 0, { ok: true, files: this.files() }, handler, tag);
  }

  remove(name: string, handler: DiskHandler, tag: number): void {
    const file = this.#content.file(name);
    const operation = this.#submit('remove', name, file, this.#seek, 0, OK_RESULT, handler, tag);
    this.cache?.forget(name);
    if (file !== undefined) this.#content.remove(operation, file);
  }

  /** All files by name, ascending: for checks. */
  files(): FileInfo[] {
    return this.#content.list();
  }

  /** Reads bytes for the checks, instantly and bypassing faults. Returns undefined if any of them is missing. */
  peek({ file: name, offset, lengthBytes }: FileRange): Uint8Array | undefined {
    const file = this.#content.file(name);
    return file && offset + lengthBytes <= file.lengthBytes ? file.read(offset, lengthBytes) : undefined;
  }

  /** For how long faults make every read of these bytes fail; undefined if none does. For checks. */
  badSectorIn({ file: name, offset, lengthBytes }: FileRange): 'for-now' | 'for-good' | undefined {
    const file = this.#content.file(name);
    const faults = this.overlays.active.flatMap(({ badSectors }) =>
      file && badSectors?.includes(file, offset, lengthBytes) ? badSectors : [],
    );
    if (faults.length === 0) return undefined;
    return faults.some(({ isPermanent }) => isPermanent) ? 'for-good' : 'for-now';
  }

  /** The files themselves: for faults. */
  namedFiles(): readonly NamedFile[] {
    return this.#content.namedFiles();
  }

  /** Damages durable data in the files that `wanted` accepts. The store is not notified; a checksum may show it. */
  damage(damage: DiskCorrupter, random: RandomStream, wanted: (file: string) => boolean): readonly DamagedRange[] {
    return damage(
      this.namedFiles().filter(({ name }) => wanted(name)),
      random,
    );
  }

  /** A copy of what is durable now. */
  image(): DiskContent {
    const copy = new DiskContent();
    copy.copyFrom(this.#content);
    return copy;
  }

  /** Replaces the content. Call it after {@link crash}. */
  restore(image: DiskContent): void {
    this.cache?.lose();
    this.#content.copyFrom(image);
  }

  /** Empties the disk, as if it were replaced, and returns the number of lost files. Call it after {@link crash}. */
  wipe(): number {
    this.cache?.lose();
    return this.#content.wipe();
  }

  /** Ends all operations, and loses or tears what was not synced. */
  crash(isMachineUp = false): void {
    if (!(isMachineUp && this.#cacheSurvivesRestart)) this.cache?.lose();
    this.#cachedReads?.crash();
    this.#service.crash();
    this.#content.crash(this.#stream);
  }

  /** The total time for which the disk's channel has transferred so far. */
  get channelBusyMs(): number {
    return this.#service.channelBusyMs;
  }

  get syncMs(): number {
    return this.#service.syncMs;
  }

  #submit(
    kind: DiskOperationKind,
    name: string,
    file: SimulatedFile | undefined,
    access: AccessTime,
    transferMs: number,
    result: DiskResult,
    handler: DiskHandler,
    tag: number,
    offset = 0,
    lengthBytes = 0,
  ): DiskOperation {
    const accessMs = this.#sample(access);
    const operation = new DiskOperation(this.#service, kind, name, file, accessMs, transferMs, result, handler, tag);
    this.#service.submit(operation.at(offset, lengthBytes));
    return operation;
  }

  #sample(access: AccessTime): number {
    return typeof access === 'number' ? access : access.sample(this.#stream);
  }

  #readsThrough(cache: ReadCache, { cacheCoalescesMisses = true }: DiskSpec): CachedReads {
    const routes = {
      fromMemory: (read: DiskOperation) => {
        if (read.result.ok) read.result = { ...read.result, isCached: true };
        this.#service.bypass(read);
      },
      fromDisk: (read: DiskOperation, chargedBytes: number) => {
        this.work.readBytes += chargedBytes;
        read.accessMs = this.#sample(this.#seek);
        this.#service.submit(read);
      },
      wait: (read: DiskOperation) => this.#service.hold(read),
    };
    return new CachedReads(cache, routes, cacheCoalescesMisses);
  }
}

type AccessTime = number | Sampler;

function accessTime(time: number | Distribution): AccessTime {
  return typeof time === 'number' ? time : new Sampler(time);
}

function requireSize(what: string, value: number): void {
  if (!(value >= 0 && value < Number.POSITIVE_INFINITY)) {
    throw new RangeError(`${what} must be a finite number of at least 0, found ${value}`);
  }
}
