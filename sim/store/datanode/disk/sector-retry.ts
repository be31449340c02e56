import type { DiskResult, TimerHandler } from '../../../host.ts';
import type { BlockLog } from './log.ts';
import { BLOCK, type RecordHeader } from './record-format.ts';
import { SECTOR_BYTES } from './sector-reader.ts';
import type { Segment } from './segment.ts';
import { SegmentReader, type SegmentVisitor } from './segment-reader.ts';
import { deletesIn } from './tombstone-ledger.ts';
import type { UpkeepPace } from './upkeep-pace.ts';

/**
 * Tries the known bad sectors in turn. If one of a retained segment reads again, the blocks that it hid return to the
 * index, and metadata learns of them from the next digests. If it has stopped a compaction, that is done again.
 */
export class SectorRetry implements TimerHandler {
  readonly #log: BlockLog;
  readonly #pace: UpkeepPace;
  #tries = 0;
  /** A try is scheduled or under way. */
  #isBusy = false;

  constructor(log: BlockLog, pace: UpkeepPace) {
    this.#log = log;
    this.#pace = pace;
  }

  /** Tries are rare, since a failing read may hold up the disk for seconds. */
  schedule(): void {
    if (this.#isBusy || this.#sectors().length === 0) return;
    this.#isBusy = true;
    this.#log.host.timers.after(this.#log.config.unreadableMs, this, 0);
  }

  onTimer(): void {
    const sectors = this.#sectors();
    const sector = sectors[this.#tries++ % sectors.length];
    if (sector === undefined) return this.#endTry();
    const { segment, offset } = sector;
    const onDisk = (_tag: number, result: DiskResult) => {
      if (result.ok) this.#onReadable(segment);
      else this.#endTry();
    };
    const lengthBytes = Math.min(SECTOR_BYTES, segment.lengthBytes - offset);
    this.#log.host.disk.read(segment.file, offset, lengthBytes, lengthBytes, { onDisk }, 0);
  }

  #onReadable(segment: Segment): void {
    if (segment.state === 'retained')
      return new Rescan(this.#log, segment, this.#pace, () => this.#endTry()).scan(segment);
    if (segment.state === 'sealed') {
      segment.badSectors = [];
      this.#log.compactor?.rewrite(segment);
    }
    this.#endTry();
  }

  #endTry(): void {
    this.#isBusy = false;
    this.schedule();
  }

  #sectors(): { readonly segment: Segment; readonly offset: number }[] {
    return this.#log.segments.flatMap((segment) => segment.badSectors.map((offset) => ({ segment, offset })));
  }
}

/** Finds the records of a segment that the index lacks. It reads on to the end of the log, for their tombstones. */
class Rescan implements SegmentVisitor {
  readonly #log: BlockLog;
  readonly #segment: Segment;
  readonly #pace: UpkeepPace;
  readonly #onEnded: () => void;
  readonly #found = new Map<string, { readonly header: RecordHeader; readonly offset: number }>();
  #scanned: Segment;
  #stillBad: readonly number[] = [];

  constructor(log: BlockLog, segment: Segment, pace: UpkeepPace, onEnded: () => void) {
    this.#log = log;
    this.#segment = segment;
    this.#scanned = segment;
    this.#pace = pace;
    this.#onEnded = onEnded;
  }

  scan(segment: Segment): void {
    this.#scanned = segment;
    new SegmentReader(this.#log, segment, 'skim', this, this.#pace).start();
  }

  onRecord(header: RecordHeader, offset: number): void {
    if (header.type === BLOCK) {
      const isFound = this.#scanned === this.#segment && this.#isNewest(header, offset);
      if (isFound) this.#found.set(header.id, { header, offset });
    } else if (deletesIn(header, this.#segment)) this.#found.delete(header.id);
  }

  onUnreadable(): void {}

  onEnd(_readableBytes: number, badSectors: readonly number[]): void {
    const segment = this.#segment;
    if (segment.state !== 'retained') return this.#onEnded();
    if (this.#scanned === segment) this.#stillBad = badSectors;
    const next = this.#log.segments.find(({ number, lengthBytes }) => number > this.#scanned.number && lengthBytes > 0);
    if (next !== undefined && this.#found.size > 0) return this.scan(next);
    for (const { header, offset } of this.#found.values()) {
      if (this.#isNewest(header, offset)) this.#log.replayBlock(header, segment, offset);
    }
    segment.badSectors = this.#stillBad;
    this.#onEnded();
  }

  onReadFailed(): void {
    this.#onEnded();
  }

  /** The last record of an id counts, as at a start: the index may have the corrupt copy that this one replaced. */
  #isNewest({ partition, id }: RecordHeader, offset: number): boolean {
    const known = this.#log.index.get(partition, id);
    if (known === undefined) return true;
    return known.segment === this.#segment ? known.offset < offset : known.segment.number < this.#segment.number;
  }
}
