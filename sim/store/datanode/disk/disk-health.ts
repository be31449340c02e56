import type { DiskError, DiskResult, Host } from '../../../host.ts';
import type { EventSink, StoreEvent } from '../../events.ts';
import type { DataNodeConfig } from '../config.ts';
import type { BlockEntry } from './block-index.ts';
import type { BlockLog } from './log.ts';
import { verifiedBody } from './record-format.ts';

type CorruptionFound = Extract<StoreEvent, { kind: 'corruption' }>['found'];

/** A block whose bytes failed their checksum. */
export interface CorruptBlock {
  readonly id: string;
  readonly partition: number;
}

/** The failed reads of one block. */
interface Unreadable {
  readonly sinceMs: number;
  failures: number;
}

/** Failed reads of one block before it is given up; see `unreadableMs`. */
const FAILURES_TO_GIVE_UP = 3;

/**
 * Errors of this node's disk, to be reported to metadata. Bytes that fail their checksum are bad for good, while a
 * failed read may succeed a moment later (a controller that resets, a bad cable). So an unreadable block stays until it
 * has been unreadable for long (a latent sector error: Bairavasundaram et al., "An analysis of latent sector errors in
 * disk drives", SIGMETRICS 2007).
 */
export class DiskHealth {
  readonly #host: Host;
  readonly #events: EventSink;
  readonly #config: Pick<DataNodeConfig, 'failingErrors' | 'failingWindowMs' | 'unreadableMs'>;
  /** Reads that failed or did not verify, and stretches of log that could not be read. */
  errors = 0;
  /** Quarantined since the last acknowledged heartbeat, oldest first. */
  readonly unreported: CorruptBlock[] = [];
  /** When the latest operations failed, oldest first; at most `failingErrors` of them. */
  readonly #failedAtMs: number[] = [];
  readonly #unreadable = new Map<BlockEntry, Unreadable>();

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

  operationFailed(): void {
    this.errors += 1;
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
    this.operationFailed();
    const nowMs = this.#host.clock.nowMs();
    const unreadable = this.#unreadable.get(entry) ?? { sinceMs: nowMs, failures: 0 };
    unreadable.failures += 1;
    const lasting =
      unreadable.failures >= FAILURES_TO_GIVE_UP && nowMs - unreadable.sinceMs >= this.#config.unreadableMs;
    // Only an I/O error may be temporary; a missing file or range is not.
    if (error === 'io-error' && !lasting) {
      this.#unreadable.set(entry, unreadable);
      return false;
    }
    this.#unreadable.delete(entry);
    this.#withdraw(log, entry, found);
    return true;
  }

  readSucceeded(entry: BlockEntry): void {
    entry.verified = true;
    if (this.#unreadable.size > 0) this.#unreadable.delete(entry);
  }

  /** A block's bytes are bad: it leaves the inventory and is reported. */
  quarantine(log: BlockLog, entry: BlockEntry, found: CorruptionFound): void {
    this.errors += 1;
    this.#withdraw(log, entry, found);
  }

  #withdraw(log: BlockLog, entry: BlockEntry, found: CorruptionFound): void {
    if (!log.index.quarantine(entry)) return;
    const { id, partition } = entry;
    this.unreported.push({ id, partition });
    this.#events.emit({ kind: 'corruption', id, partition, found });
    this.#events.emit({ kind: 'block-removed', id, partition, why: 'quarantined' });
  }
}
