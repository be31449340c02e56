import type { DiskHandler, DiskResult } from '../../../host.ts';
import type { Compacted } from '../../background-work.ts';
import type { BlockEntry } from './block-index.ts';
import type { CommitWaiter } from './commit-queue.ts';
import type { DiskHealth } from './disk-health.ts';
import { type BlockLog, chargedBytes } from './log.ts';
import { LogWrite } from './log-write.ts';
import { BLOCK, type RecordHeader, verifiedBody } from './record-format.ts';
import type { Segment } from './segment.ts';
import { SegmentReader, type SegmentVisitor } from './segment-reader.ts';
import type { UpkeepPace } from './upkeep-pace.ts';

/** How the rewriting of a segment ended. `failed`: for lack of space or by a failed read; a retry may succeed. */
export type CompactionOutcome = 'removed' | 'damaged' | 'failed';

interface CompactionOwner {
  compactionEnded(segment: Segment, outcome: CompactionOutcome): void;
}

/**
 * Rewrites one segment: copies its live records to the end of the log and, once everything appended so far is durable,
 * removes the file. A crash at any point leaves at worst two copies of a record, of which the later counts.
 */
export class Compaction implements SegmentVisitor, CommitWaiter, DiskHandler {
  readonly #log: BlockLog;
  readonly #health: DiskHealth;
  readonly #pace: UpkeepPace;
  readonly #segment: Segment;
  readonly #owner: CompactionOwner;
  readonly #moved: BlockEntry[] = [];
  #state: 'copying' | 'syncing' | 'removing' | 'ended' = 'copying';
  /** Live bytes of the tombstones read so far: the ledger counts them until the segment is gone. */
  #tombstoneBytes = 0;
  #failed = false;
  #damaged = false;
  /** Space that was reserved and is not used yet. */
  #reservedBytes: number;
  #unreported = { readBytes: 0, writtenBytes: 0 };

  constructor(log: BlockLog, health: DiskHealth, pace: UpkeepPace, segment: Segment, owner: CompactionOwner) {
    this.#log = log;
    this.#health = health;
    this.#pace = pace;
    this.#segment = segment;
    this.#owner = owner;
    this.#reservedBytes = segment.liveBytes;
  }

  get state(): string {
    return this.#state;
  }

  start(): void {
    const segment = this.#segment;
    segment.state = 'compacting';
    if (segment.liveBytes === 0) {
      this.#state = 'syncing';
      this.#log.settle(this);
      return;
    }
    new SegmentReader(this.#log, segment, 'whole', this, this.#pace).start();
  }

  onRecord(header: RecordHeader, offset: number, record: Uint8Array | undefined): void {
    const log = this.#log;
    if (record === undefined || this.#failed) return;
    if (this.#unreported.readBytes >= log.config.scanWindowBytes) this.#reportStep();
    this.#unreported.readBytes += header.sizeBytes;
    const entry = log.index.get(header.partition, header.id);
    if (header.type !== BLOCK) {
      this.#keepTombstone(header, record, entry);
      return;
    }
    if (entry === undefined || entry.segment !== this.#segment || entry.offset !== offset) return;
    // A bad copy is carried along, so that it can still be inspected, until a good one replaces it.
    if (verifiedBody(record, entry) === undefined) this.#health.quarantine(log, entry, 'scrub');
    this.#moved.push(entry);
    this.#use(chargedBytes(entry));
    log.relocate(entry, record, new Relocation(this, entry, log));
  }

  onUnreadable(): void {
    // If it was a live record, the count of live bytes shows that at the end.
  }

  onEnd(_readableBytes: number, badSectors: readonly number[]): void {
    this.#reportStep();
    this.#segment.badSectors = badSectors;
    if (badSectors.length > 0) this.#keepIfNeeded();
    else if (this.#segment.liveBytes > this.#tombstoneBytes) this.#reportUnmet();
    this.#state = 'syncing';
    this.#log.settle(this);
  }

  onReadFailed(): void {
    this.#health.operationFailed();
    this.#failed = true;
    this.#end('failed');
  }

  /** All copies are durable, and so is whatever made the other records obsolete. */
  onDurable(): void {
    if (this.#state !== 'syncing') return;
    if (this.#failed) return this.#end('failed');
    if (this.#damaged) return this.#end('damaged');
    this.#state = 'removing';
    this.#log.host.disk.remove(this.#segment.file, this, 0);
  }

  /** The file is gone, durably: only now may tombstones that had covered it go too. */
  onDisk(_tag: number, result: DiskResult): void {
    if (!result.ok) {
      this.#log.host.abort(`removal of ${this.#segment.file} failed: ${result.error}`);
      return;
    }
    const { number } = this.#segment;
    for (const entry of this.#moved) if (entry.oldestSegment === number) entry.oldestSegment = entry.segment.number;
    this.#end('removed');
  }

  /**
   * Live records were not found, so their headers are corrupt. The segment stays, until good copies have replaced the
   * blocks; a tombstone that cannot be read keeps it until nothing needs that tombstone.
   */
  #reportUnmet(): void {
    this.#damaged = true;
    for (const entry of this.#blocksLeft()) this.#health.quarantine(this.#log, entry, 'scrub');
  }

  /** Live records on bad sectors keep the segment too. They are not quarantined, since their bytes may be intact. */
  #keepIfNeeded(): void {
    this.#health.errors += 1;
    this.#damaged = this.#blocksLeft().length > 0 || this.#segment.liveBytes > this.#tombstoneBytes;
  }

  #blocksLeft(): BlockEntry[] {
    return this.#log.index
      .inventories()
      .flatMap(({ entries }) => [...entries.values()].filter(({ segment }) => segment === this.#segment));
  }

  /** There was no space for a copy. */
  relocationFailed(): void {
    this.#failed = true;
  }

  #keepTombstone(header: RecordHeader, record: Uint8Array, entry: BlockEntry | undefined): void {
    const { firstCovered, lastCovered } = header;
    const log = this.#log;
    if (log.tombstones.isNeeded(firstCovered, lastCovered)) this.#tombstoneBytes += record.length;
    if (!log.tombstones.isNeeded(firstCovered, lastCovered, this.#segment)) return;
    if (entry === undefined) {
      this.#use(record.length);
      log.relocateTombstone(header, record, new Relocation(this, undefined, log));
      return;
    }
    // The id was added again. A copy of the tombstone would kill it at the next start; the block's own record overrides
    // what the tombstone covered, and the tombstone of that block will have to cover it too.
    entry.oldestSegment = Math.min(entry.oldestSegment, firstCovered);
  }

  /** Turns reserved space into used space. */
  #use(bytes: number): void {
    const usedBytes = Math.min(bytes, this.#reservedBytes);
    this.#reservedBytes -= usedBytes;
    this.#log.space.release(usedBytes);
    this.#pace.pay(bytes);
    this.#unreported.writtenBytes += bytes;
  }

  #reportStep(): void {
    const event: Compacted = { kind: 'compacted', ...this.#unreported };
    this.#log.host.trace.emit(event);
    this.#unreported = { readBytes: 0, writtenBytes: 0 };
  }

  #end(outcome: CompactionOutcome): void {
    this.#state = 'ended';
    this.#log.space.release(this.#reservedBytes);
    this.#reservedBytes = 0;
    this.#owner.compactionEnded(this.#segment, outcome);
  }
}

/** One record on its way to the end of the log. */
class Relocation extends LogWrite {
  readonly #compaction: Compaction;
  readonly #entry: BlockEntry | undefined;
  readonly #log: BlockLog;
  readonly #from: Segment | undefined;
  readonly #fromOffset: number;

  constructor(compaction: Compaction, entry: BlockEntry | undefined, log: BlockLog) {
    super();
    this.#compaction = compaction;
    this.#entry = entry;
    this.#log = log;
    this.#from = entry?.segment;
    this.#fromOffset = entry?.offset ?? 0;
  }

  protected override onStored(): void {}

  protected override onNoSpace(): void {}

  protected override undo(): void {
    this.#compaction.relocationFailed();
    if (this.#entry !== undefined && this.#from !== undefined) {
      this.#log.undoRelocation(this.#entry, this.#from, this.#fromOffset);
    }
  }
}
