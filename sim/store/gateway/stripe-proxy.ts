import type { AbortHandler, Body, NodeId } from '../../host.ts';
import type { ByteRange } from '../messages/block.ts';
import { patched } from '../messages/byte-range.ts';
import type { GatewayError, GatewayRequest } from '../messages/gateway.ts';
import { type BlockRef, isWrittenInCode } from '../model.ts';
import type { Job, Steps } from '../stripes/stepwise.ts';
import { checksumOf, decode, encode, positionsIn } from '../stripes/stripe.ts';
import type { GatewayContext } from './context.ts';
import type { RequestContext } from './request-context.ts';
import { StripeRead } from './stripe-read.ts';
import { WriteFanout } from './write-fanout.ts';

type GetRequest = Extract<GatewayRequest, { kind: 'gateway.get' }>;
type BlockRead = Pick<GetRequest, 'block' | 'range' | 'requestBytes' | 'lackedBy' | 'lateReplicas'>;
type PutRequest = Extract<GatewayRequest, { kind: 'gateway.put' }>;

/**
 * A request under an erasure code. A get gathers shards and decodes them; a put is encoded and written. No data node
 * can patch a shard, so the put of a range does both.
 */
export class StripeProxy implements AbortHandler {
  readonly #gateway: GatewayContext;
  readonly #context: RequestContext;
  readonly #jobs: Job[] = [];
  #reading: StripeRead | undefined;

  constructor(gateway: GatewayContext, context: RequestContext) {
    this.#gateway = gateway;
    this.#context = context;
  }

  start(): void {
    const { exchange, request } = this.#context;
    if (exchange.aborted) return this.#refuse('timeout');
    exchange.onAbort(this);
    if (request.kind === 'gateway.get') this.#get(request);
    else this.#put(request);
  }

  onAborted(): void {
    this.#reading?.cancel();
    for (const job of this.#jobs) job.cancel();
    this.#refuse('timeout');
  }

  #get(request: GetRequest): void {
    this.#read(request, (body, served) => {
      const answer = (checksum: number) => {
        const attempts = this.#reading?.attempts ?? 0;
        const epoch = this.#gateway.epoch;
        this.#context.answer({ kind: 'gateway.data', body, checksum, served, attempts, epoch });
      };
      // The client verifies a whole block against this checksum anyway.
      if (request.range === undefined) answer(request.block.checksum);
      else this.#compute(checksumOf(body.bytes), answer);
    });
  }

  #put(request: PutRequest): void {
    const { block, body, base } = request;
    this.#compute(checksumOf(body.bytes), (arrived) => {
      // Data nodes see only shards, whose checksums would vouch for a body that was damaged on its way here.
      if (arrived !== block.checksum) return this.#refuse('bad-request');
      if (base === undefined) return this.#write(request, block, body);
      this.#read(base, (old) => {
        const whole = patched(old, base.startBytes, body);
        this.#compute(checksumOf(whole.bytes), (checksum) =>
          this.#write(request, { ...block, sizeBytes: whole.sizeBytes, checksum }, whole),
        );
      });
    });
  }

  #read(what: BlockRead, onRead: (body: Body, served: NodeId) => void): void {
    const { block, lackedBy = [] } = what;
    const { stripe, sizeBytes } = block;
    const range: ByteRange = what.range ?? { startBytes: 0, lengthBytes: sizeBytes };
    if (stripe === undefined || !isWrittenInCode(block, this.#gateway.code) || range.startBytes >= sizeBytes)
      return this.#refuse('bad-request');
    const isHedge = what.lateReplicas !== undefined;
    const { requestBytes = range.lengthBytes } = what;
    const wanted = { block, positions: positionsIn(block, stripe, range), requestBytes, lackedBy, isHedge };
    this.#reading = new StripeRead(this.#gateway, this.#context, wanted, {
      onShards: (shards, served) => this.#compute(decode(block, stripe, shards, range), (body) => onRead(body, served)),
      onFailed: (error) => this.#refuse(error),
    });
    this.#reading.start();
  }

  /** The fanout takes over the request, and its abort. */
  #write(request: PutRequest, block: BlockRef, body: Body): void {
    this.#compute(encode(this.#gateway.code, body), ({ stripe, shards }) =>
      new WriteFanout(this.#gateway, this.#context, { ...request, block: { ...block, stripe } }, shards).start(),
    );
  }

  #compute<Result>(steps: Steps<Result>, onDone: (result: Result) => void): void {
    this.#jobs.push(this.#gateway.coding.run(steps, onDone));
  }

  #refuse(error: GatewayError): void {
    const { epoch, config } = this.#gateway;
    this.#context.refuse(error, this.#reading?.attempts ?? 0, epoch, config.retryAfterMs);
  }
}
