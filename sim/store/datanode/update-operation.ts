import type { Exchange } from '../../host.ts';
import type { DataReply, DataRequest } from '../messages/block.ts';
import type { BlockService } from './block-service.ts';
import type { BlockEntry } from './disk/block-index.ts';
import { LogWrite } from './disk/log-write.ts';
import { headerBytes } from './disk/record-format.ts';
import { accepted, damage, fencedOff, hasContent, lapse } from './write-checks.ts';

type UpdateRequest = Extract<DataRequest, { ifGeneration: number }>;

/** An update in place: new content, if the generation is the expected one. Repeating one that was carried out succeeds. */
export class UpdateOperation extends LogWrite {
  readonly #service: BlockService;
  #state: 'idle' | 'awaiting-duplicate' | 'writing' | 'ended' = 'idle';
  #exchange: Exchange | undefined;
  #request: UpdateRequest | undefined;
  #entry: BlockEntry | undefined;
  #previous: BlockEntry | undefined;

  constructor(service: BlockService) {
    super();
    this.#service = service;
  }

  get state(): string {
    return this.#state;
  }

  start(exchange: Exchange, request: UpdateRequest): void {
    this.#exchange = exchange;
    this.#request = request;
    const damaged = damage(request.block, request.body);
    if (damaged === undefined) this.#begin(request);
    else this.#end(this.#service.refusal('bad-request', damaged));
  }

  override onDurable(): void {
    if (this.#state === 'writing') super.onDurable();
    else if (this.#request !== undefined) this.#begin(this.#request);
  }

  #begin(request: UpdateRequest): void {
    const service = this.#service;
    const fenced = fencedOff(service, request.block.partition, request.epoch);
    if (fenced !== undefined) this.#end(fenced);
    else if (this.#exchange?.aborted) this.#end(service.refusal('overloaded', 'the caller has given up'));
    else this.#write(request);
  }

  #write(request: UpdateRequest): void {
    const service = this.#service;
    const { log } = service;
    const { block, body, ifGeneration } = request;
    const existing = log.index.get(block.partition, block.id);
    if (existing === undefined) {
      this.#end(service.refusal('absent', ''));
      return;
    }
    const isRepeated = existing.generation === ifGeneration + 1 && hasContent(existing, block, body);
    if (isRepeated && !existing.quarantined) {
      if (log.isDurable(existing)) {
        this.#end({ kind: 'block.stored', generation: existing.generation, existed: true });
      } else {
        this.#state = 'awaiting-duplicate';
        log.whenDurable(existing, this);
      }
      return;
    }
    if (existing.generation !== ifGeneration) {
      this.#end(
        service.refusal(
          'generation',
          `ifGeneration: found ${ifGeneration}, accepted is the one here, ${existing.generation}`,
        ),
      );
      return;
    }
    if (!log.space.admits(headerBytes(block.id.length, body.bytes.length) + block.sizeBytes)) {
      this.#end(service.refusal('no-space', 'read-only: the disk is full'));
      return;
    }
    this.#state = 'writing';
    this.#previous = existing;
    this.#entry = log.put(block, ifGeneration + 1, body.bytes, this);
  }

  protected override onStored(): void {
    const request = this.#request;
    const entry = this.#entry;
    if (request === undefined || entry === undefined) return;
    accepted(this.#service, entry, request.epoch);
    this.#end(
      lapse(this.#service, entry, request.epoch) ?? {
        kind: 'block.stored',
        generation: entry.generation,
        existed: false,
      },
    );
  }

  protected override onNoSpace(): void {
    this.#end(this.#service.refusal('no-space', 'the disk is full'));
  }

  protected override undo(): void {
    if (this.#entry !== undefined) this.#service.log.undoPut(this.#entry, this.#previous);
  }

  #end(reply: DataReply): void {
    this.#state = 'ended';
    this.#service.ended(this);
    this.#exchange?.reply(reply);
  }
}
