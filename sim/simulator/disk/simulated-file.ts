import { lastOf } from '../../base/collections.ts';
import type { DiskRecord } from '../../host.ts';

const FIRST_CHUNK_BYTES = 1024;
const MAX_CHUNK_BYTES = 256 * 1024;

interface Chunk {
  /** The file offset of the chunk's first byte. */
  readonly startBytes: number;
  readonly bytes: Uint8Array;
  usedBytes: number;
}

/** The part that {@link SimulatedFile.truncate} removed, so that it can be restored. */
export interface TruncatedTail {
  /** Length that the file was cut to. */
  readonly toBytes: number;
  readonly chunks: readonly Chunk[];
  readonly ends: readonly number[];
  readonly charges: readonly number[];
  readonly lengthBytes: number;
  readonly syncedBytes: number;
}

/**
 * The content of a file that only grows at the end or is cut there. Chunked, so that a long log is never copied, and
 * what was appended as one piece is read back as one view. It knows its declared size beside its real length.
 */
export class SimulatedFile {
  lengthBytes = 0;
  /** The length of the prefix that survives a crash. */
  syncedBytes = 0;
  /** Whether the file's directory entry is durable. */
  everSynced = false;
  /** The most bytes that a sync can make durable after a failed one, whose unwritten pages count as clean. */
  durableLimitBytes = Number.POSITIVE_INFINITY;
  /** The time by which all changes issued to this file so far take effect. */
  lastChangeMs = 0;

  #chunks: Chunk[] = [];
  /** Offsets where appends or their records ended, and the declared size of the file up to there. */
  #ends: number[] = [];
  #charges: number[] = [];

  /** Declared size, in bytes. */
  get chargedBytes(): number {
    return this.#charges.at(-1) ?? 0;
  }

  append(bytes: Uint8Array, chargedBytes: number, records?: readonly DiskRecord[]): void {
    let chunk = lastOf(this.#chunks);
    if (chunk === undefined || chunk.bytes.length - chunk.usedBytes < bytes.length) {
      const doubled = chunk === undefined ? FIRST_CHUNK_BYTES : Math.min(2 * chunk.bytes.length, MAX_CHUNK_BYTES);
      chunk = {
        startBytes: this.lengthBytes,
        bytes: new Uint8Array(Math.max(doubled, bytes.length)),
        usedBytes: 0,
      };
      this.#chunks.push(chunk);
    }
    chunk.bytes.set(bytes, chunk.usedBytes);
    chunk.usedBytes += bytes.length;
    if (records === undefined) this.#grow(bytes.length, chargedBytes);
    else for (const record of records) this.#grow(record.lengthBytes, record.chargedBytes);
  }

  /**
   * The bytes in [offset, offset + length), which must lie within the file. A view where possible: not to be written
   * to.
   */
  read(offset: number, lengthBytes: number): Uint8Array {
    let index = this.#chunkAt(offset);
    const first = this.#chunks[index];
    if (first === undefined || lengthBytes === 0) return new Uint8Array(0);
    const within = offset - first.startBytes;
    if (within + lengthBytes <= first.usedBytes) return first.bytes.subarray(within, within + lengthBytes);
    const result = new Uint8Array(lengthBytes);
    let done = 0;
    while (done < lengthBytes) {
      const chunk = this.#chunks[index++];
      if (chunk === undefined)
        throw new RangeError(`read beyond the end: ${offset} + ${lengthBytes} > ${this.lengthBytes}`);
      const from = offset + done - chunk.startBytes;
      const piece = chunk.bytes.subarray(from, Math.min(chunk.usedBytes, from + lengthBytes - done));
      result.set(piece, done);
      done += piece.length;
    }
    return result;
  }

  /**
   * The records in a span of the file, cut at its ends. Neighbours that are charged at their real size count as one.
   */
  recordsIn(offset: number, lengthBytes: number): { offset: number; chargedBytes: number }[] {
    const end = Math.min(offset + lengthBytes, this.lengthBytes);
    const records = [];
    for (let mark = this.#markAfter(offset), at = offset; at < end; mark++) {
      const from = mark === 0 ? 0 : (this.#ends[mark - 1] ?? 0);
      const to = this.#ends[mark] ?? end;
      if (to === from) continue;
      const charge = (this.#charges[mark] ?? 0) - (mark === 0 ? 0 : (this.#charges[mark - 1] ?? 0));
      records.push({ offset: at, chargedBytes: Math.round((charge * (Math.min(to, end) - at)) / (to - from)) });
      at = to;
    }
    return records;
  }

  /** Overwrites bytes within the file. Earlier reads keep the old bytes. */
  overwrite(offset: number, bytes: Uint8Array): void {
    if (offset + bytes.length > this.lengthBytes)
      throw new RangeError(`overwrite beyond the end: ${offset} + ${bytes.length} > ${this.lengthBytes}`);
    this.#chunks = this.#chunks.map((chunk) => {
      const from = Math.max(offset, chunk.startBytes);
      const to = Math.min(offset + bytes.length, chunk.startBytes + chunk.usedBytes);
      if (from >= to) return chunk;
      const changed = chunk.bytes.slice();
      changed.set(bytes.subarray(from - offset, to - offset), from - chunk.startBytes);
      return { ...chunk, bytes: changed };
    });
  }

  /** A copy of the part that is certain to survive a crash. */
  durableCopy(): SimulatedFile {
    const copy = new SimulatedFile();
    copy.restore({ ...this.#state(), toBytes: 0 });
    copy.truncate(this.syncedBytes);
    copy.everSynced = true;
    return copy;
  }

  /** Cuts the file at `lengthBytes`, which is at most its length. */
  truncate(lengthBytes: number): TruncatedTail {
    const cut: TruncatedTail = { ...this.#state(), toBytes: lengthBytes };
    const chargedBytes = this.#chargedUpTo(lengthBytes);
    this.#chunks = this.#chunks.filter((chunk) => chunk.startBytes < lengthBytes);
    const last = this.#chunks.pop();
    if (last !== undefined) {
      // A fresh chunk: views of the old one may still be in use, and the cut may be undone.
      const kept = last.bytes.slice(0, Math.min(last.usedBytes, lengthBytes - last.startBytes));
      this.#chunks.push({ startBytes: last.startBytes, bytes: kept, usedBytes: kept.length });
    }
    const whole = this.#ends.findIndex((end) => end > lengthBytes);
    this.#ends = whole < 0 ? this.#ends.slice() : this.#ends.slice(0, whole);
    this.#charges = this.#charges.slice(0, this.#ends.length);
    if ((this.#ends.at(-1) ?? 0) < lengthBytes) {
      this.#ends.push(lengthBytes);
      this.#charges.push(chargedBytes);
    }
    this.lengthBytes = lengthBytes;
    this.syncedBytes = Math.min(this.syncedBytes, lengthBytes);
    if (lengthBytes <= this.durableLimitBytes) this.durableLimitBytes = Number.POSITIVE_INFINITY;
    return cut;
  }

  /** Whether nothing was appended or truncated since the given truncation. */
  untouchedSince(cut: TruncatedTail): boolean {
    return this.lengthBytes === cut.toBytes;
  }

  /** Undoes a truncation. Call it only if {@link untouchedSince} holds. */
  restore(cut: TruncatedTail): void {
    this.#chunks = [...cut.chunks];
    this.#ends = [...cut.ends];
    this.#charges = [...cut.charges];
    this.lengthBytes = cut.lengthBytes;
    this.syncedBytes = cut.syncedBytes;
  }

  #state(): Omit<TruncatedTail, 'toBytes'> {
    return {
      chunks: this.#chunks,
      ends: this.#ends,
      charges: this.#charges,
      lengthBytes: this.lengthBytes,
      syncedBytes: this.syncedBytes,
    };
  }

  #grow(lengthBytes: number, chargedBytes: number): void {
    this.lengthBytes += lengthBytes;
    const ends = this.#ends;
    const charges = this.#charges;
    const last = ends.length - 1;
    const total = (last < 0 ? 0 : (charges[last] ?? 0)) + chargedBytes;
    // Bytes charged at their real size after others like them need no mark of their own.
    if (last >= 0 && lengthBytes === chargedBytes && this.#slopeIsOne(last)) {
      ends[last] = this.lengthBytes;
      charges[last] = total;
      return;
    }
    ends.push(this.lengthBytes);
    charges.push(total);
  }

  /** Whether the appends since the previous mark are charged at their real size. */
  #slopeIsOne(mark: number): boolean {
    const end = this.#ends[mark] ?? 0;
    const charge = this.#charges[mark] ?? 0;
    // Avoids reading index -1, which is a slow property lookup.
    if (mark === 0) return end === charge;
    return end - (this.#ends[mark - 1] ?? 0) === charge - (this.#charges[mark - 1] ?? 0);
  }

  /** Declared size of the first `lengthBytes`, in proportion within an append. */
  #chargedUpTo(lengthBytes: number): number {
    const mark = this.#ends.findIndex((end) => end >= lengthBytes);
    if (mark < 0 || lengthBytes === 0) return 0;
    const from = this.#ends[mark - 1] ?? 0;
    const fromCharge = this.#charges[mark - 1] ?? 0;
    const share = (lengthBytes - from) / ((this.#ends[mark] ?? 0) - from);
    return Math.round(fromCharge + share * ((this.#charges[mark] ?? 0) - fromCharge));
  }

  /** Index of the first mark beyond `offset`. */
  #markAfter(offset: number): number {
    let low = 0;
    let high = this.#ends.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#ends[middle] ?? 0) > offset) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /** Index of the chunk that holds `offset`. */
  #chunkAt(offset: number): number {
    let low = 0;
    let high = this.#chunks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      const start = this.#chunks[middle]?.startBytes ?? 0;
      if (start <= offset) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}
