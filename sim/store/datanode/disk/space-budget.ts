import type { Clock, Disk } from '../../../host.ts';
import { headroomOf } from '../../free-space.ts';
import type { DataNodeConfig } from '../config.ts';

/** What space is reserved for. Both may go on after new blocks of clients are refused. */
export type SpacePurpose = 'repair' | 'compaction';

/** The share of a file system's headroom that each kind of write must leave free. */
const HEADROOM_LEFT = { client: 1, repair: 3 / 4, compaction: 1 / 8 };

/** The settings that limit how full the disk may get. */
export type SpaceConfig = Pick<
  DataNodeConfig,
  'readOnlyRatio' | 'readOnlyHysteresis' | 'repairReserve' | 'deleteReserve' | 'noSpaceRetryMs'
>;

/**
 * Decides what may use the remaining disk space. In this order: clients' blocks up to the read-only limit; copies for
 * repairs and moves in the reserve above it; compaction, which frees space, up to the last reserve; tombstones to the
 * end, so that deletes always work. A copy on its way and a segment being rewritten reserve their space first, so used
 * + reserved never exceeds the capacity.
 */
export class SpaceBudget {
  readonly #disk: Disk;
  readonly #clock: Clock;
  readonly #config: SpaceConfig;
  #reservedBytes = 0;
  #readOnly = false;
  #refusedUntilMs = Number.NEGATIVE_INFINITY;

  constructor(disk: Disk, clock: Clock, config: SpaceConfig) {
    this.#disk = disk;
    this.#clock = clock;
    this.#config = config;
  }

  /** Reserved, and not written yet. */
  get reservedBytes(): number {
    return this.#reservedBytes;
  }

  /** New blocks are refused, until the fullness has fallen well under the limit. */
  get readOnly(): boolean {
    if (this.#clock.nowMs() < this.#refusedUntilMs || !this.#fitsFileSystem('client', 0)) return true;
    const { readOnlyRatio } = this.#config;
    const filled = this.#filledBytes();
    if (filled <= this.#reopenBytes()) this.#readOnly = false;
    else if (filled >= readOnlyRatio * this.#disk.capacityBytes) this.#readOnly = true;
    return this.#readOnly;
  }

  /** What clients' blocks may still take. */
  get roomBytes(): number {
    return this.#config.readOnlyRatio * this.#disk.capacityBytes - this.#filledBytes();
  }

  /** Is there room for a client's block of this charge, which is written at once? */
  admits(chargeBytes: number): boolean {
    if (this.readOnly) return false;
    // The last block may reach into the headroom, so that a node which refuses blocks also reports itself as full.
    if (!this.#fitsFileSystem('compaction', chargeBytes)) return false;
    const filled = this.#filledBytes();
    if (filled + chargeBytes <= this.#config.readOnlyRatio * this.#disk.capacityBytes) return true;
    // A small block that finds no room shows that the disk is full; a large one only that it is large.
    if (filled > this.#reopenBytes()) this.#readOnly = true;
    return false;
  }

  /**
   * Reserves space. Returns false, and does nothing, if there is not enough.
   *
   * @param fillTo - Share of the disk up to which it may be taken, where that is less than the purpose allows.
   */
  reserve(purpose: SpacePurpose, bytes: number, fillTo = 1): boolean {
    if (!this.mayReserve(purpose, bytes, fillTo)) return false;
    this.#reservedBytes += bytes;
    return true;
  }

  /** Reserving 0 bytes always succeeds, so a segment without live data can be removed from a full disk. */
  mayReserve(purpose: SpacePurpose, bytes: number, fillTo = 1): boolean {
    if (bytes === 0) return true;
    if (!this.#fitsFileSystem(purpose, bytes)) return false;
    const { readOnlyRatio, repairReserve, deleteReserve } = this.#config;
    const ratio = purpose === 'repair' ? readOnlyRatio + repairReserve : 1 - deleteReserve;
    return this.#filledBytes() + bytes <= Math.min(ratio, fillTo) * this.#disk.capacityBytes;
  }

  /** The reserved space was written, or is no longer needed. */
  release(bytes: number): void {
    this.#reservedBytes -= bytes;
  }

  /** The disk reported no space although the budget had some. New blocks are refused for a while. */
  onNoSpace(): void {
    this.#refusedUntilMs = this.#clock.nowMs() + this.#config.noSpaceRetryMs;
  }

  #fitsFileSystem(purpose: keyof typeof HEADROOM_LEFT, bytes: number): boolean {
    const { fileSystem } = this.#disk;
    if (fileSystem === undefined) return true;
    return fileSystem.freeBytes - this.#reservedBytes - bytes >= HEADROOM_LEFT[purpose] * headroomOf(fileSystem);
  }

  #filledBytes(): number {
    return this.#disk.usedBytes + this.#reservedBytes;
  }

  #reopenBytes(): number {
    const { readOnlyRatio, readOnlyHysteresis } = this.#config;
    return Math.max(0, readOnlyRatio - readOnlyHysteresis) * this.#disk.capacityBytes;
  }
}
