import type { DiskError, DiskResult, Host } from '../../../host.ts';
import type { EventSink, StoreEvent } from '../../events.ts';
import type { BlockAt } from '../../model.ts';
import type { DataNodeConfig } from '../config.ts';
import type { BlockEntry } from './block-index.ts';
import type { BlockLog } from './log.ts';
import { verifiedBody } from './record-format.ts';

type CorruptionFound = Extract<StoreEvent, { kind: 'corruption' }>['found'];

/** The failed reads of one block, since it was last read or reported. */
interface FailedReads {
  readonly sinceMs: number;
  count: number;
  readonly wasReported: boolean;
}

/** Failed reads of one block before it is reported; see `unreadableMs`. */
const FAILURES_TO_REPORT = 3;

/**
 * Errors of this node's disk, to be reported to metadata. Bytes that fail their checksum are bad for good, while a
 * failed read may succeed later (a controller that resets, a bad cable). So a block that stays unreadable is reported,
 * since its sector may be bad (Bairavasundaram et al., "An analysis of latent sector errors in disk drives", SIGMETRICS
 * 2007), but it is kept until a good copy has replaced it.
 */
export class DiskHealth {
  readonly #host: Host;
  readonly #events: EventSink;
  readonly #config: Pick<DataNodeConfig, 'failingErrors' | 'failingWindowMs' | 'unreadableMs'>;
  /** Reads that failed or did not verify, and stretches of log that could not be read. */
  errors = 0;
  onFailure: (() => void) | undefined;
  /** Quarantined since the last acknowledged heartbeat, oldest first. */
  readonly unreported: BlockAt[] = [];
  /** Found unreadable since the last acknowledged heartbeat, oldest first. */
  readonly unreportedUnreadable: BlockAt[] = [];
  /** When the latest operations failed, oldest first; at most `failingErrors` of them. */
  readonly #failedAtMs: number[] = [];
  readonly #failedReads = new WeakMap<BlockEntry, FailedReads>();

  constructor(host: Host, config: Pick<DataNodeConfig, 'failingErrors' | 'failingWindowMs' | 'unreadableMs'>) {
    this.#host = host;
    this.#events = host.trace;
    this.#config = config;
  }

  /** Whether so many operations failed recently that the whole disk is suspect. */
  get failing(): boolean {
    const [oldest] = this.#failedAtMs;
    const { failingErrors, failingWindowMs } = this.#config;
    if (oldest === undefined || this.#failedAtMs.length < failingErrors) return false;
    return this.#host.clock.nowMs() - oldest <= failingWindowMs;
  }

  /** @param isKnown - Whether this block has failed before. One bad sector does not make the whole disk suspect. */
  operationFailed(isKnown = false): void {
    this.errors += 1;
    this.onFailure?.();
    if (isKnown) return;
    this.#failedAtMs.push(this.#host.clock.nowMs());
    if (this.#failedAtMs.length > this.#config.failingErrors) this.#failedAtMs.shift();
  }

  /** Records the outcome of a block's read. Returns the body if it is intact. */
  verify(log: BlockLog, entry: BlockEntry, result: DiskResult, found: CorruptionFound): Uint8Array | undefined {
    const body = result.ok && result.bytes !== undefined ? verifiedBody(result.bytes, entry) : undefined;
    if (body !== undefined) this.readSucceeded(entry);
    else if (result.ok) this.quarantine(log, entry, found);
    else this.readFailed(log, entry, result.error, found);
    return body;
  }

  /** Returns whether the block was quarantined. */
  readFailed(log: BlockLog, entry: BlockEntry, error: DiskError, found: CorruptionFound): boolean {
    this.operationFailed(this.#failedReads.has(entry));
    // Only an I/O error may be temporary; a missing file or range is not.
    if (error !== 'io-error') {
      this.#withdraw(log, entry, found);
      return true;
    }
    const nowMs = this.#host.clock.nowMs();
    const failed = this.#failedReads.get(entry) ?? { sinceMs: nowMs, count: 0, wasReported: false };
    failed.count += 1;
    const isLasting = failed.count >= FAILURES_TO_REPORT && nowMs - failed.sinceMs >= this.#config.unreadableMs;
    if (isLasting) this.#reportUnreadable(entry);
    else this.#failedReads.set(entry, failed);
    return false;
  }

  readSucceeded(entry: BlockEntry): void {
    entry.verified = true;
    if (this.errors > 0) this.#failedReads.delete(entry);
  }

  /** Whether a good copy should take the block's place: it is corrupt, or has long been unreadable. */
  needsReplacement(entry: BlockEntry): boolean {
    return entry.quarantined || this.#failedReads.get(entry)?.wasReported === true;
  }

  /** A block's bytes are bad: it leaves the inventory and is reported. */
  quarantine(log: BlockLog, entry: BlockEntry, found: CorruptionFound): void {
    this.errors += 1;
    this.#withdraw(log, entry, found);
  }

  #reportUnreadable(entry: BlockEntry): void {
    const { id, partition } = entry;
    entry.verified = false;
    this.#failedReads.set(entry, { sinceMs: this.#host.clock.nowMs(), count: 0, wasReported: true });
    this.unreportedUnreadable.push({ id, partition });
    this.#events.emit({ kind: 'unreadable', id, partition });
  }

  #withdraw(log: BlockLog, entry: BlockEntry, found: CorruptionFound): void {
    if (!log.index.quarantine(entry)) return;
    const { id, partition } = entry;
    this.unreported.push({ id, partition });
    this.#events.emit({ kind: 'corruption', id, partition, found });
    this.#events.emit({ kind: 'block-removed', id, partition, why: 'quarantined' });
  }
}
