import type { Disk, DiskHandler, DiskResult } from '../../../host.ts';
import { IDENTITY_FILE } from './disk-identity.ts';

/** The smallest sector of any disk. A larger one counts as several. */
export const SECTOR_BYTES = 512;
/** If reads fail at random, at any rate, a good sector is taken for bad at most once in 4⁸ times. */
const TRIES = 8;
/** More in one file is a failing disk, even if a cache still answers for the identity file. */
const MAX_BAD_SECTORS = 128;

interface OpenRead {
  readonly offset: number;
  readonly bytes: Uint8Array;
  readonly onRead: (result: DiskResult) => void;
}

/**
 * Reads a file around its bad sectors, which come back as zeros. A failed read is halved until single sectors fail.
 *
 * A sector is bad only if it keeps failing while the identity file is read after each try. Otherwise the whole disk is
 * at fault, and the read fails.
 */
export class SectorReader {
  /** The offsets of the bad sectors found so far. They are not tried again, since each try may take seconds. */
  readonly badSectors: number[] = [];
  readonly #disk: Disk;
  readonly #file: string;

  constructor(disk: Disk, file: string) {
    this.#disk = disk;
    this.#file = file;
  }

  read(offset: number, lengthBytes: number, chargedBytes: number, onRead: (result: DiskResult) => void): void {
    const onDisk = (_tag: number, result: DiskResult) => {
      if (result.ok || result.error !== 'io-error' || lengthBytes === 0) return onRead(result);
      const bytes = new Uint8Array(lengthBytes);
      this.#narrow({ offset, bytes, onRead }, offset, offset + lengthBytes, 1, () => onRead({ ok: true, bytes }));
    };
    this.#disk.read(this.#file, offset, lengthBytes, chargedBytes, { onDisk }, 0);
  }

  hasBadSector(from: number, to: number): boolean {
    return this.badSectors.some((sector) => sector < to && sector + SECTOR_BYTES > from);
  }

  #fill(read: OpenRead, from: number, to: number, failures: number, onFilled: () => void): void {
    if (this.hasBadSector(from, to)) return this.#narrow(read, from, to, failures, onFilled);
    const onDisk = (_tag: number, result: DiskResult) => {
      if (result.ok) {
        read.bytes.set(result.bytes ?? [], from - read.offset);
        onFilled();
      } else if (result.error === 'io-error') this.#narrow(read, from, to, failures + 1, onFilled);
      else read.onRead(result);
    };
    this.#disk.read(this.#file, from, to - from, to - from, { onDisk }, 0);
  }

  /** Goes on with a range that could not be read. */
  #narrow(read: OpenRead, from: number, to: number, failures: number, onFilled: () => void): void {
    const sector = from - (from % SECTOR_BYTES);
    const sectors = Math.ceil((to - sector) / SECTOR_BYTES);
    if (sectors > 1) {
      const middle = sector + Math.floor(sectors / 2) * SECTOR_BYTES;
      return this.#fill(read, from, middle, 0, () => this.#fill(read, middle, to, 0, onFilled));
    }
    if (this.badSectors.includes(sector)) return onFilled();
    this.#checkDisk(read, () => {
      // The parts of a larger sector fail together.
      const isBad = failures >= TRIES || this.badSectors.includes(sector - SECTOR_BYTES);
      if (!isBad) return this.#fill(read, from, to, failures, onFilled);
      if (this.badSectors.length === MAX_BAD_SECTORS) return read.onRead({ ok: false, error: 'io-error' });
      this.badSectors.push(sector);
      onFilled();
    });
  }

  #checkDisk(read: OpenRead, onPassed: () => void): void {
    const handler: DiskHandler = {
      bypassesCache: true,
      onDisk: (_tag, result) => (result.ok ? onPassed() : read.onRead(result)),
    };
    this.#disk.read(IDENTITY_FILE, 0, 1, 1, handler, 0);
  }
}
