import type { AttemptOutcome } from '../../algorithms/balancers/balancer.ts';
import { crc32c } from '../../algorithms/hashes/hash.ts';
import type { CallFailure, CallHandler, CallId, Message } from '../../host.ts';
import { type DataRequest, isDataReply } from '../messages/block.ts';
import type { GatewayError } from '../messages/gateway.ts';
import type { BlockRef } from '../model.ts';
import type { AttemptPurpose } from './attempts.ts';
import type { GatewayContext } from './context.ts';
import { isFault, meaningOf } from './errors.ts';
import type { PooledBackend } from './health/backend-pool.ts';
import type { AttemptVerdict } from './traffic-window.ts';

/** Exactly one of the two is called, once, unless the call is cancelled. */
export interface ShardHandler {
  onShard(position: number, bytes: Uint8Array): void;
  /** `epoch`: the newest that the node knows; 0 if it did not say. */
  onShardFailed(position: number, error: GatewayError, epoch: number): void;
}

interface ShardTarget {
  readonly backend: PooledBackend;
  readonly position: number;
  readonly shard: BlockRef;
  /** Only if the balancer chose the backend, and so learns the outcome. */
  readonly pickId: number | undefined;
}

/** Reads one whole shard from its holder. The checksum also shows that it is the shard of this position. */
export class ShardCall implements CallHandler, AttemptPurpose {
  readonly op = 'read';
  /** Each shard is asked for once, so the width of the code bounds a read, and no retry budget does. */
  readonly isRetry = false;
  key = '';
  readonly partition: number;
  readonly sentMs: number;
  readonly #gateway: GatewayContext;
  readonly #target: ShardTarget;
  /** Undefined for a probe that outlives its read. */
  #handler: ShardHandler | undefined;
  #call: CallId = 0;
  /** The deadline left the node its full timeout, so a timeout counts against it. */
  #fullTime = true;

  constructor(gateway: GatewayContext, target: ShardTarget, handler: ShardHandler) {
    this.#gateway = gateway;
    this.#target = target;
    this.#handler = handler;
    this.partition = target.shard.partition;
    this.sentMs = gateway.host.clock.nowMs();
  }

  send(key: string, requestBytes: number, remainingMs: number): void {
    const { host, config, attempts, guard, balancer } = this.#gateway;
    const { backend, shard, pickId } = this.#target;
    this.key = key;
    this.#fullTime = remainingMs >= config.attemptTimeoutMs;
    attempts.sent(backend, this);
    guard.chosen(backend, this.sentMs);
    const wantsLoad = pickId !== undefined && balancer.onFeedback !== undefined;
    const { id, partition } = shard;
    const request: DataRequest = { kind: 'block.read', key, id, partition, requestBytes, wantsLoad };
    this.#call = host.network.call(backend.id, request, Math.min(config.attemptTimeoutMs, remainingMs), this, 0);
  }

  cancel(): void {
    this.#handler = undefined;
    if (this.#target.backend.awaitsProbes) return;
    this.#gateway.host.network.cancel(this.#call);
    this.#abandon();
  }

  onReply(_tag: number, response: Message): void {
    const { backend, position, shard } = this.#target;
    if (!isDataReply(response)) return this.#fail('fault', 'bad-gateway');
    this.#gateway.guard.answered(backend, isFault(response));
    if (response.kind === 'block.refused') {
      const { verdict, error } = meaningOf(response.refusal);
      this.#gateway.noticeEpoch(response.epoch);
      return this.#fail(verdict, error, response.epoch);
    }
    if (response.kind !== 'block.data' || crc32c(response.body.bytes) !== shard.checksum)
      return this.#fail('fault', 'bad-gateway');
    if (response.load !== undefined) this.#gateway.balancer.onFeedback?.(backend, response.load);
    this.#end('ok', 'success');
    this.#handler?.onShard(position, response.body.bytes);
  }

  onCallFailed(_tag: number, failure: CallFailure): void {
    const { health, host } = this.#gateway;
    const { backend, position } = this.#target;
    if (failure === 'timeout' && !this.#fullTime) {
      this.#abandon();
      this.#handler?.onShardFailed(position, 'timeout', 0);
      return;
    }
    health.failed(backend, failure, host.clock.nowMs());
    this.#fail('fault', failure === 'timeout' ? 'timeout' : 'bad-gateway');
  }

  /** The node is at fault only if it had enough time. */
  #abandon(): void {
    if (this.#gateway.attempts.isOverdue(this.sentMs)) this.#end('timeout', 'fault');
    else this.#end('cancelled', 'nothing');
  }

  #fail(verdict: AttemptVerdict, error: GatewayError, epoch = 0): void {
    this.#end(error === 'timeout' ? 'timeout' : 'failed', verdict);
    this.#handler?.onShardFailed(this.#target.position, error, epoch);
  }

  #end(outcome: AttemptOutcome, verdict: AttemptVerdict): void {
    const { backend, pickId } = this.#target;
    const latencyMs = this.#gateway.attempts.ended(backend, this, outcome, verdict);
    if (pickId !== undefined) this.#gateway.balancer.onDone(backend, outcome, latencyMs, pickId);
  }
}
