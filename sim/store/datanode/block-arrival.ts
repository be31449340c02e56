import { crc32c } from '../../algorithms/hashes/hash.ts';
import type {
  Body,
  CallFailure,
  CallHandler,
  CallId,
  DiskHandler,
  DiskResult,
  Message,
  TimerHandler,
  TimerId,
} from '../../host.ts';
import { type DataRequest, isDataReply } from '../messages/block.ts';
import type { BlockRef } from '../model.ts';
import type { BlockEntry } from './disk/block-index.ts';
import type { DiskHealth } from './disk/disk-health.ts';
import type { BlockLog } from './disk/log.ts';
import { LogWrite } from './disk/log-write.ts';
import { headerBytes, verifiedBody } from './disk/record-format.ts';
import type { Transfer } from './transfer.ts';
import { hasBlock } from './write-checks.ts';

/**
 * One block that a transfer brings to this node. If the node already has the block, it only verifies it. Otherwise it asks the
 * sources in turn, in several rounds with a pause between them, until one sends a copy with the checksum that metadata knows.
 */
export class BlockArrival extends LogWrite implements CallHandler, TimerHandler {
  readonly block: BlockRef;
  readonly #transfer: Transfer;
  #state: 'new' | 'checking' | 'asking' | 'pausing' | 'storing' | 'ended' = 'new';
  #asked = 0;
  #call: CallId = 0;
  #timer: TimerId = 0;
  #entry: BlockEntry | undefined;
  #previous: BlockEntry | undefined;
  /** The epoch that the copy counts as written under. */
  #writerEpoch = 0;
  #lastFailure = 'there is no source';
  /** Space that is reserved for it. */
  #reservedBytes: number;

  /**
   * @param reservedBytes - Space reserved for it, 0 for a block that is already here. Released at the end.
   */
  constructor(transfer: Transfer, block: BlockRef, reservedBytes: number) {
    super();
    this.#transfer = transfer;
    this.block = block;
    this.#reservedBytes = reservedBytes;
  }

  get state(): string {
    return this.#state;
  }

  start(): void {
    const { log, health } = this.#transfer;
    const entry = presentIn(log, this.block);
    if (entry === undefined) this.#ask();
    else if (entry.verified) this.#awaitCommit(entry);
    else {
      this.#state = 'checking';
      new BlockCheck(log, health, entry, this).start();
    }
  }

  /** The block was read and verified, or was quarantined, or the disk would not read it now. */
  onChecked(outcome: 'good' | 'bad' | 'unread'): void {
    if (this.#state !== 'checking') return;
    const entry = presentIn(this.#transfer.log, this.block);
    if (outcome === 'good' && entry !== undefined) this.#awaitCommit(entry);
    // The block may still be intact, and a second copy would need more space.
    else if (outcome === 'unread') this.#end('the disk did not read the block that is here');
    else this.#ask();
  }

  cancel(): void {
    const { network, timers } = this.#transfer.log.host;
    if (this.#state === 'asking') network.cancel(this.#call);
    if (this.#state === 'pausing') timers.cancel(this.#timer);
    if (this.#state === 'storing') return;
    this.#state = 'ended';
    this.#release();
  }

  onReply(_tag: number, response: Message): void {
    if (this.#state !== 'asking') return;
    this.#transfer.peers.answered(this.#source ?? '');
    if (!isDataReply(response)) return this.#tryNext(`unexpected answer ${response.kind}`);
    if (response.kind === 'block.refused') return this.#tryNext(response.refusal);
    if (response.kind !== 'block.data') return this.#tryNext(`unexpected answer ${response.kind}`);
    const { body, generation } = response;
    const { block } = this;
    if (body.bytes.length > block.sizeBytes) return this.#tryNext('the copy is longer than it says');
    if (body.sizeBytes !== block.sizeBytes || crc32c(body.bytes) !== block.checksum) {
      // Damaged on the way, or the source has another content: either way no copy of this block.
      return this.#tryNext('the copy has another checksum');
    }
    this.#transfer.copied(this.#source ?? '', block.sizeBytes);
    this.#store(body, generation);
  }

  onCallFailed(_tag: number, failure: CallFailure): void {
    if (this.#state !== 'asking') return;
    this.#transfer.peers.failed(this.#source ?? '');
    this.#tryNext(failure);
  }

  onTimer(): void {
    if (this.#state === 'pausing') this.#ask();
  }

  get #source(): string | undefined {
    const { sources } = this.#transfer;
    return sources[this.#asked % Math.max(1, sources.length)];
  }

  #ask(): void {
    const { log, config } = this.#transfer;
    const { block } = this;
    const source = this.#source;
    if (source === undefined) return this.#end(this.#lastFailure);
    if (!this.#reserve()) return this.#end('no-space');
    this.#state = 'asking';
    this.#transfer.pay(block.sizeBytes);
    const request: DataRequest = { kind: 'block.copy', id: block.id, partition: block.partition };
    this.#call = log.host.network.call(source, request, config.transferTimeoutMs, this, 0);
  }

  #tryNext(failure: string): void {
    const { sources, config, log } = this.#transfer;
    this.#lastFailure = `${this.#source ?? ''}: ${failure}`;
    this.#asked += 1;
    if (this.#asked >= config.transferRounds * sources.length) return this.#end(this.#lastFailure);
    if (this.#asked % sources.length !== 0) return this.#ask();
    this.#state = 'pausing';
    this.#timer = log.host.timers.after(config.transferRetryMs, this, 0);
  }

  #store(body: Body, generation: number): void {
    const { log, fence } = this.#transfer;
    const { block } = this;
    // A client's write of the same block may have come first.
    const existing = log.index.get(block.partition, block.id);
    if (existing !== undefined && !existing.quarantined) {
      if (hasBlock(existing, block)) this.#awaitCommit(existing);
      else this.#end('the id exists here with other content');
      return;
    }
    this.#state = 'storing';
    this.#release();
    this.#previous = existing;
    // A copy has no epoch, so it takes the partition's newest write epoch.
    this.#writerEpoch = fence.oldest(log.index.partition(block.partition));
    this.#entry = log.put(block, generation, body.bytes, this);
  }

  #awaitCommit(entry: BlockEntry): void {
    const { log } = this.#transfer;
    if (log.isDurable(entry)) return this.#end(undefined);
    this.#state = 'storing';
    log.whenDurable(entry, this);
  }

  protected override onStored(): void {
    const { fence, events } = this.#transfer;
    const entry = this.#entry;
    if (entry !== undefined) {
      const { id, partition, generation, checksum } = entry;
      const writerEpoch = this.#writerEpoch;
      const nodeEpoch = fence.known;
      events.emit({ kind: 'block-accepted', id, partition, generation, checksum, writerEpoch, nodeEpoch });
    }
    // It may have waited for another write of the block, which may have found no space.
    if (presentIn(this.#transfer.log, this.block) === undefined) this.#end('was removed meanwhile');
    else this.#end(undefined);
  }

  protected override onNoSpace(): void {
    this.#end('no-space');
  }

  protected override undo(): void {
    if (this.#entry !== undefined) this.#transfer.log.undoPut(this.#entry, this.#previous);
  }

  #end(failure: string | undefined): void {
    if (this.#state === 'ended') return;
    this.#state = 'ended';
    this.#release();
    this.#transfer.arrivalEnded(this, failure);
  }

  /** A block that was here and turned out to be bad has no space reserved yet. */
  #reserve(): boolean {
    if (this.#reservedBytes > 0) return true;
    const bytes = roomFor(this.block);
    if (!this.#transfer.reserve(bytes)) return false;
    this.#reservedBytes = bytes;
    return true;
  }

  #release(): void {
    this.#transfer.log.space.release(this.#reservedBytes);
    this.#reservedBytes = 0;
  }
}

/** The block of this id that is here and good, if its content is the one that metadata knows. */
export function presentIn(log: BlockLog, block: BlockRef): BlockEntry | undefined {
  const entry = log.index.get(block.partition, block.id);
  return entry !== undefined && !entry.quarantined && hasBlock(entry, block) ? entry : undefined;
}

/** The most that a copy may take on the disk: the table of checksums grows with its real length, at most the declared one. */
export function roomFor({ id, sizeBytes }: BlockRef): number {
  return headerBytes(id.length, sizeBytes) + sizeBytes;
}

/** Reads a block that is already here, to see whether it is still intact. */
class BlockCheck implements DiskHandler {
  readonly #log: BlockLog;
  readonly #health: DiskHealth;
  readonly #entry: BlockEntry;
  readonly #listener: BlockArrival;

  constructor(log: BlockLog, health: DiskHealth, entry: BlockEntry, listener: BlockArrival) {
    this.#log = log;
    this.#health = health;
    this.#entry = entry;
    this.#listener = listener;
  }

  start(): void {
    this.#log.read(this.#entry, this, 0);
  }

  onDisk(_tag: number, result: DiskResult): void {
    const entry = this.#entry;
    if (!result.ok) {
      this.#health.readFailed(this.#log, entry, result.error, 'copy');
      this.#listener.onChecked(entry.quarantined ? 'bad' : 'unread');
      return;
    }
    const good = result.bytes !== undefined && verifiedBody(result.bytes, entry) !== undefined;
    if (good) this.#health.readSucceeded(entry);
    else this.#health.quarantine(this.#log, entry, 'copy');
    this.#listener.onChecked(good ? 'good' : 'bad');
  }
}
