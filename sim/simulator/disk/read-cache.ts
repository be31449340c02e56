import type { DiskContent } from './disk-content.ts';
import { Lru } from './lru.ts';
import type { SimulatedFile } from './simulated-file.ts';

/** Ranges of a large record are cached in chunks of this size. */
const CHUNK_BYTES = 64 * 1024;

/** The part of a file that one operation reads or appends: the arguments of `Disk.read`. */
export interface Extent {
  readonly file: string;
  readonly offset: number;
  readonly lengthBytes: number;
  readonly chargedBytes: number;
  readonly chargedFromBytes?: number | undefined;
}

interface Part {
  readonly key: string;
  readonly bytes: number;
}

/**
 * The memory in front of a disk, like a page cache: it holds the records that were last read or appended, at their
 * declared size. It decides only how long a read takes. The bytes always come from the file, so it can neither serve
 * an old version nor hide damage.
 */
export class ReadCache {
  readonly lru: Lru;
  readonly #content: DiskContent;
  /** A file that is removed and made again under its name is another one. */
  readonly #fileNumbers = new WeakMap<SimulatedFile, number>();
  #fileCount = 0;

  constructor(capacityBytes: number, content: DiskContent) {
    this.lru = new Lru(capacityBytes);
    this.#content = content;
  }

  /** Whether it holds all of the extent, which then counts as used. */
  serves(extent: Extent): boolean {
    if (extent.chargedFromBytes !== undefined && this.#holds(this.#records(extent))) return true;
    return this.#holds(this.#parts(extent));
  }

  /** The extent was read from the disk, or appended. */
  admit(extent: Extent): void {
    for (const { key, bytes } of this.#parts(extent)) this.lru.add(key, bytes);
  }

  /** Acts as if the record had been appended anew, without changing the file. */
  supersede(extent: Extent): void {
    for (const { key, bytes } of this.#parts(extent)) this.lru.supersede(key, bytes);
  }

  /** Frees the records of a file that is about to be removed. */
  forget(file: string): void {
    const lengthBytes = this.#content.file(file)?.lengthBytes ?? 0;
    for (const { key } of this.#records({ file, offset: 0, lengthBytes })) this.lru.delete(key);
  }

  #holds(parts: readonly Part[]): boolean {
    return parts.length > 0 && parts.every(({ key, bytes }) => this.lru.use(key, bytes));
  }

  /** Empty for a read that is not charged for the records that it covers, such as a scan of their headers. */
  #parts(extent: Extent): readonly Part[] {
    const { chargedBytes, chargedFromBytes } = extent;
    const records = this.#records(extent);
    if (chargedFromBytes === undefined)
      return records.reduce((sum, { bytes }) => sum + bytes, 0) === chargedBytes ? records : [];
    const first = Math.floor(chargedFromBytes / CHUNK_BYTES);
    const length = Math.max(1, Math.round(chargedBytes / CHUNK_BYTES));
    return records.flatMap(({ key }) =>
      Array.from({ length }, (_, i) => ({ key: `${key}:${first + i}`, bytes: CHUNK_BYTES })),
    );
  }

  #records({ file: name, offset, lengthBytes }: Pick<Extent, 'file' | 'offset' | 'lengthBytes'>): Part[] {
    const file = this.#content.file(name);
    if (file === undefined) return [];
    let number = this.#fileNumbers.get(file);
    if (number === undefined) {
      number = this.#fileCount++;
      this.#fileNumbers.set(file, number);
    }
    return file
      .recordsIn(offset, lengthBytes)
      .map((record) => ({ key: `${number}:${record.offset}`, bytes: record.chargedBytes }));
  }
}
