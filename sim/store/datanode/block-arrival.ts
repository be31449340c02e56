import { crc32c } from '../../algorithms/hashes/hash.ts';
import type { Body, CallFailure, CallHandler, CallId, DiskResult, Message, TimerHandler, TimerId } from '../../host.ts';
import { type DataRequest, isDataReply } from '../messages/block.ts';
import type { BlockRef } from '../model.ts';
import type { BlockService } from './block-service.ts';
import type { BlockEntry } from './disk/block-index.ts';
import { LogWrite } from './disk/log-write.ts';
import { headerBytes } from './disk/record-format.ts';
import type { Transfer } from './transfer.ts';
import { hasBlock, intactEntry, reportAccepted } from './write-checks.ts';

/**
 * One block that a transfer brings to this node. If the node already has the block, it only verifies it. Otherwise it asks the
 * sources in turn, in several rounds with a pause between them, until one sends a copy with the checksum that metadata knows.
 */
export class BlockArrival extends LogWrite implements CallHandler, TimerHandler {
  readonly block: BlockRef;
  readonly #transfer: Transfer;
  readonly #service: BlockService;
  #state: 'new' | 'checking' | 'asking' | 'pausing' | 'storing' | 'ended' = 'new';
  #asked = 0;
  #call: CallId = 0;
  #timer: TimerId = 0;
  #entry: BlockEntry | undefined;
  #previous: BlockEntry | undefined;
  /** The epoch that the copy counts as written under. */
  #writerEpoch = 0;
  #lastFailure = 'there is no source';
  #reservedBytes: number;

  /**
   * @param reservedBytes - Space reserved for it, 0 for a block that is already here. Released at the end.
   */
  constructor(transfer: Transfer, block: BlockRef, reservedBytes: number) {
    super();
    this.#transfer = transfer;
    this.#service = transfer.service;
    this.block = block;
    this.#reservedBytes = reservedBytes;
  }

  start(): void {
    const { log } = this.#service;
    const entry = intactEntry(log, this.block);
    if (entry === undefined) this.#ask();
    else if (entry.verified) this.#awaitCommit(entry);
    else {
      this.#state = 'checking';
      log.read(entry, { onDisk: (_tag, result) => this.#onChecked(entry, result) }, 0);
    }
  }

  #onChecked(checked: BlockEntry, result: DiskResult): void {
    const { log, health } = this.#service;
    const isIntact = health.verify(log, checked, result, 'copy') !== undefined;
    if (this.#state !== 'checking') return;
    const entry = intactEntry(log, this.block);
    if (isIntact && entry !== undefined) this.#awaitCommit(entry);
    // The block may still be intact, and a second copy would need more space.
    else if (!result.ok && !checked.quarantined) this.#end('the disk did not read the block that is here');
    else this.#ask();
  }

  cancel(): void {
    const { network, timers } = this.#service.log.host;
    if (this.#state === 'asking') network.cancel(this.#call);
    if (this.#state === 'pausing') timers.cancel(this.#timer);
    if (this.#state === 'storing') return;
    this.#state = 'ended';
    this.#release();
  }

  onReply(_tag: number, response: Message): void {
    if (this.#state !== 'asking') return;
    this.#transfer.peers.answered(this.#source() ?? '');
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
    this.#transfer.copied(this.#source() ?? '', block.sizeBytes);
    this.#store(body, generation);
  }

  onCallFailed(_tag: number, failure: CallFailure): void {
    if (this.#state !== 'asking') return;
    this.#transfer.peers.failed(this.#source() ?? '');
    this.#tryNext(failure);
  }

  onTimer(): void {
    if (this.#state === 'pausing') this.#ask();
  }

  #source(): string | undefined {
    const { sources } = this.#transfer;
    return sources[this.#asked % Math.max(1, sources.length)];
  }

  #ask(): void {
    const { log, config } = this.#service;
    const { block } = this;
    const source = this.#source();
    if (source === undefined) return this.#end(this.#lastFailure);
    if (!this.#reserve()) return this.#end('no-space');
    this.#state = 'asking';
    this.#transfer.pay(block.sizeBytes);
    const request: DataRequest = { kind: 'block.copy', id: block.id, partition: block.partition };
    this.#call = log.host.network.call(source, request, config.transferTimeoutMs, this, 0);
  }

  #tryNext(failure: string): void {
    const { sources } = this.#transfer;
    const { config, log } = this.#service;
    this.#lastFailure = `${this.#source() ?? ''}: ${failure}`;
    this.#asked += 1;
    if (this.#asked >= config.transferRounds * sources.length) return this.#end(this.#lastFailure);
    if (this.#asked % sources.length !== 0) return this.#ask();
    this.#state = 'pausing';
    this.#timer = log.host.timers.after(config.transferRetryMs, this, 0);
  }

  #store(body: Body, generation: number): void {
    const { log, fence } = this.#service;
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
    const { log } = this.#service;
    if (log.isDurable(entry)) return this.#end(undefined);
    this.#state = 'storing';
    log.whenDurable(entry, this);
  }

  protected override onStored(): void {
    if (this.#entry !== undefined) reportAccepted(this.#service, this.#entry, this.#writerEpoch);
    // It may have waited for another write of the block, which may have found no space.
    if (intactEntry(this.#service.log, this.block) === undefined) this.#end('was removed meanwhile');
    else this.#end(undefined);
  }

  protected override onNoSpace(): void {
    this.#end('no-space');
  }

  protected override undo(): void {
    if (this.#entry !== undefined) this.#service.log.undoPut(this.#entry, this.#previous);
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
    const bytes = maxCopyBytes(this.block);
    if (!this.#transfer.reserve(bytes)) return false;
    this.#reservedBytes = bytes;
    return true;
  }

  #release(): void {
    this.#service.log.space.release(this.#reservedBytes);
    this.#reservedBytes = 0;
  }
}

/** The most that a copy may take on the disk: the table of checksums grows with its real length, at most the declared one. */
export function maxCopyBytes({ id, sizeBytes }: BlockRef): number {
  return headerBytes(id.length, sizeBytes) + sizeBytes;
}
