import type { DiskError, DiskHandler, DiskResult, FileInfo, Host } from '../../../host.ts';
import type { StoreEvent } from '../../events.ts';
import { uniqueName } from '../../unique-name.ts';
import type { DataNodeConfig } from '../config.ts';
import { DiskHealth } from './disk-health.ts';
import { decodeName, encodeName, IDENTITY_FILE, saltOf } from './disk-identity.ts';
import { BlockLog } from './log.ts';
import { BLOCK, type RecordHeader, verifiedBody } from './record-format.ts';
import { Segment, segmentNumber } from './segment.ts';
import { SegmentReader, type SegmentVisitor } from './segment-reader.ts';

/** A disk that has passed the start-up checks. */
export interface OpenedDisk {
  readonly diskId: string;
  /** The cluster that it belongs to, '' before its first registration. */
  readonly cluster: string;
  readonly log: BlockLog;
  readonly health: DiskHealth;
  /** The files found at start-up. */
  readonly files: readonly FileInfo[];
}

/** How many of the newest segments may hold bytes that were never synced: see `BlockLog`. */
const UNSYNCED_SEGMENTS = 2;

const LISTED = 0;
const IDENTITY_READ = 1;
const IDENTITY_WRITTEN = 2;
const IGNORED = 3;
const TRIMMED = 4;
const RELISTED = 5;
const SYNCED = 6;

/**
 * Opens the disk when the process starts: names it if it is new, reads all segments to rebuild the index, verifies the
 * bodies of the newest segments (older ones were synced as a whole, and are verified when read), cuts off a torn tail,
 * and syncs the rest so that it may be acknowledged.
 *
 * A bad record in the middle of the log is quarantined or, if its header is bad as well, skipped. So is a header on a
 * bad sector, but its segment is retained. A disk that cannot be read ends the process, so the node never registers.
 */
export class StartUp implements DiskHandler, SegmentVisitor {
  readonly #host: Host;
  readonly #config: DataNodeConfig;
  readonly #health: DiskHealth;
  readonly #onOpened: (disk: OpenedDisk) => void;
  #files: readonly FileInfo[] = [];
  #diskId = '';
  #cluster = '';
  #log: BlockLog | undefined;
  /** Index of the segment that is being scanned. */
  #scanned = 0;
  #syncsOpen = 0;

  constructor(host: Host, config: DataNodeConfig, onOpened: (disk: OpenedDisk) => void) {
    this.#host = host;
    this.#config = config;
    this.#health = new DiskHealth(host, config);
    this.#onOpened = onOpened;
  }

  start(): void {
    this.#host.disk.list(this, LISTED);
  }

  onDisk(tag: number, result: DiskResult): void {
    if (tag === IGNORED) return;
    if (!result.ok) return this.#fail(result.error);
    if (tag === LISTED) this.#onListed(result.files ?? []);
    else if (tag === IDENTITY_READ) this.#onIdentity(result.bytes ?? new Uint8Array(0));
    else if (tag === IDENTITY_WRITTEN) this.#open();
    else if (tag === TRIMMED) this.#host.disk.list(this, RELISTED);
    else if (tag === RELISTED) {
      this.#readCharges(result.files ?? []);
      this.#nextSegment();
    } else if (tag === SYNCED) {
      this.#syncsOpen -= 1;
      if (this.#syncsOpen === 0) this.#opened();
    }
  }

  #onListed(files: readonly FileInfo[]): void {
    this.#files = files;
    const identity = files.find((file) => file.name === IDENTITY_FILE);
    if (identity === undefined) this.#onIdentity(new Uint8Array(0));
    else this.#host.disk.read(IDENTITY_FILE, 0, identity.lengthBytes, identity.lengthBytes, this, IDENTITY_READ);
  }

  #onIdentity(bytes: Uint8Array): void {
    const [diskId] = decodeName('disk', bytes);
    const [cluster = ''] = decodeName('cluster', bytes);
    this.#cluster = cluster;
    if (diskId !== undefined) {
      this.#diskId = diskId;
      this.#open();
      return;
    }
    // The identity is durable before the first segment is begun, so here it was lost to damage, not to a crash.
    if (this.#files.some((file) => segmentNumber(file.name) !== undefined)) {
      this.#host.abort('disk check failed: there are segments, but no readable identity');
      return;
    }
    this.#diskId = uniqueName(this.#host, 'disk-identity');
    const named = encodeName('disk', this.#diskId);
    const { disk } = this.#host;
    disk.remove(IDENTITY_FILE, this, IGNORED);
    disk.append(IDENTITY_FILE, named, named.length, this, IGNORED);
    disk.sync(IDENTITY_FILE, this, IDENTITY_WRITTEN);
  }

  #open(): void {
    const log = new BlockLog(this.#host, this.#config, saltOf(this.#diskId));
    this.#log = log;
    for (const file of this.#files) {
      const number = segmentNumber(file.name);
      if (number === undefined) continue;
      const segment = new Segment(number);
      segment.lengthBytes = file.lengthBytes;
      log.segments.push(segment);
    }
    this.#readCharges(this.#files);
    this.#scanned = -1;
    this.#nextSegment();
  }

  /** Takes the segments' sizes from the disk, since the sizes in their headers may be corrupt. */
  #readCharges(files: readonly FileInfo[]): void {
    const charges = new Map(files.map(({ name, chargedBytes }) => [name, chargedBytes]));
    for (const segment of this.#log?.segments ?? []) segment.chargedBytes = charges.get(segment.file) ?? 0;
  }

  #nextSegment(): void {
    const log = this.#log;
    if (log === undefined) return;
    this.#scanned += 1;
    const segment = log.segments[this.#scanned];
    if (segment === undefined) return this.#sync(log);
    const mode = this.#mayBeUnsynced() ? 'whole' : 'skim';
    new SegmentReader(log, segment, mode, this).start();
  }

  #mayBeUnsynced(): boolean {
    const segments = this.#log?.segments.length ?? 0;
    return this.#config.fsync === 'never' || this.#scanned >= segments - UNSYNCED_SEGMENTS;
  }

  onRecord(header: RecordHeader, offset: number, record: Uint8Array | undefined): void {
    const log = this.#log;
    const segment = log?.segments[this.#scanned];
    if (log === undefined || segment === undefined) return;
    if (header.type !== BLOCK) {
      log.replayTombstone(header, segment);
      return;
    }
    const entry = log.replayBlock(header, segment, offset);
    if (record === undefined) return;
    if (verifiedBody(record, header) === undefined) this.#health.quarantine(log, entry, 'start');
    else entry.verified = true;
  }

  onUnreadable(): void {
    this.#health.errors += 1;
  }

  onEnd(readableBytes: number, badSectors: readonly number[]): void {
    const segment = this.#log?.segments[this.#scanned];
    if (segment === undefined) return;
    if (badSectors.length > 0) return this.#retain(segment, badSectors);
    const restBytes = segment.lengthBytes - readableBytes;
    if (restBytes > 0 && this.#mayBeUnsynced()) {
      segment.lengthBytes = readableBytes;
      this.#host.disk.truncate(segment.file, readableBytes, this, TRIMMED);
      return;
    }
    if (restBytes > 0) this.onUnreadable();
    this.#nextSegment();
  }

  onReadFailed(error: DiskError): void {
    this.#fail(error);
  }

  /** What looks like a torn tail may be acknowledged records here, so nothing is cut off, and nothing appended. */
  #retain(segment: Segment, badSectors: readonly number[]): void {
    segment.state = 'retained';
    segment.badSectors = badSectors;
    this.#health.errors += 1;
    const event: StoreEvent = {
      kind: 'decision',
      by: 'start-up',
      subject: `${segment.file} on ${this.#host.id}`,
      chose: 'retain',
      why: `a bad sector at byte ${badSectors[0]} may hide blocks, so the file is kept until they are repaired`,
      rejected: [],
    };
    this.#host.trace.emit(event);
    this.#nextSegment();
  }

  /** What survived a crash may still be only in memory: until it is synced, it must not be taken for stored. */
  #sync(log: BlockLog): void {
    for (const segment of log.segments.slice(0, -1)) if (segment.state === 'active') segment.state = 'sealed';
    const unsynced = log.segments.slice(-UNSYNCED_SEGMENTS).map(({ file }) => file);
    if (this.#files.some(({ name }) => name === IDENTITY_FILE)) unsynced.push(IDENTITY_FILE);
    this.#syncsOpen = unsynced.length;
    for (const file of unsynced) this.#host.disk.sync(file, this, SYNCED);
    if (unsynced.length === 0) this.#opened();
  }

  #opened(): void {
    if (this.#log === undefined) return;
    this.#onOpened({
      diskId: this.#diskId,
      cluster: this.#cluster,
      log: this.#log,
      health: this.#health,
      files: this.#files,
    });
  }

  #fail(error: DiskError): void {
    this.#host.abort(`disk check failed: ${error}`);
  }
}
