/** One append-only file of the log. Plain bookkeeping: the log itself reads and writes. */
export class Segment {
  /** Only rises: a record in a segment with a larger number is newer. */
  readonly number: number;
  readonly file: string;
  /** Real length of the file. */
  lengthBytes = 0;
  /** Disk space by declared sizes. */
  chargedBytes = 0;
  /** The part of `chargedBytes` that is still needed. */
  liveBytes = 0;
  /**
   * Dead bytes of partitions that have left the node. Their space should be freed soon, however much live data is in
   * the segment.
   */
  droppedBytes = 0;
  /**
   * `retained`: the start met bad sectors in it, which may hide the only copy of a block. The file is left as it is
   * until metadata releases it.
   */
  state: 'active' | 'sealed' | 'retained' | 'compacting' = 'active';
  /** The offsets of the bad sectors that the start or a compaction met, as far as they have not been read since. */
  badSectors: readonly number[] = [];
  #openAppends = 0;
  /** Where the last append ended that found space. */
  #writtenBytes = 0;

  constructor(number: number) {
    this.number = number;
    this.file = segmentFile(number);
  }

  beginAppend(offset: number, lengthBytes: number): void {
    if (this.#openAppends++ === 0) this.#writtenBytes = offset;
    this.lengthBytes = offset + lengthBytes;
  }

  /** Several appends in a row may fail, so the length is certain only when none is open. */
  endAppend(endBytes: number, isWritten: boolean): void {
    if (isWritten) this.#writtenBytes = Math.max(this.#writtenBytes, endBytes);
    if (--this.#openAppends === 0) this.lengthBytes = this.#writtenBytes;
  }
}

const PREFIX = 'segment-';

/** File names ascend with the segments' numbers. */
export function segmentFile(number: number): string {
  return PREFIX + number.toString().padStart(10, '0');
}

/** The number of the segment that `file` is, or undefined if it is none. */
export function segmentNumber(file: string): number | undefined {
  if (!/^segment-\d{10}$/.test(file)) return undefined;
  return Number(file.slice(PREFIX.length));
}
