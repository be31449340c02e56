import type { Host, TimerHandler } from '../../host.ts';
import type { MetadataReply } from '../messages/metadata.ts';
import type { MetadataChannel, MetadataHandler } from '../metadata/channel.ts';
import type { DataNodeConfig } from './config.ts';

/**
 * A graceful leave: asks metadata to release this node, and repeats the request until all its data is elsewhere. Until
 * then the node serves as before, and heartbeats go on until it is stopped. Metadata remembers the request, so a
 * restart does not cancel it.
 */
export class Departure implements MetadataHandler, TimerHandler {
  readonly #host: Host;
  readonly #channel: MetadataChannel;
  readonly #config: DataNodeConfig;
  state: 'staying' | 'asking' | 'waiting' | 'released' = 'staying';
  /** Why metadata refused the last request. */
  refusal: string | undefined;

  constructor(host: Host, channel: MetadataChannel, config: DataNodeConfig) {
    this.#host = host;
    this.#channel = channel;
    this.#config = config;
  }

  /** Does nothing if it is under way already. */
  start(): void {
    if (this.state === 'staying') this.#ask();
  }

  onMetadata(_tag: number, reply: MetadataReply): void {
    if (reply.kind === 'admin.refused') this.refusal = reply.detail;
    else if (reply.kind === 'node.leaving') this.refusal = undefined;
    if (reply.kind === 'node.leaving' && reply.left) {
      this.state = 'released';
      return;
    }
    this.state = 'waiting';
    this.#host.timers.after(this.#config.leaveEveryMs, this, 0);
  }

  onMetadataFailed(): void {
    this.#ask();
  }

  onTimer(): void {
    this.#ask();
  }

  #ask(): void {
    const { id, incarnation, clock } = this.#host;
    this.state = 'asking';
    // A short interval must not shorten the timeout.
    const timeoutMs = Math.max(this.#config.leaveEveryMs, this.#channel.config.metadataTimeoutMs);
    this.#channel.ask({ kind: 'node.leave', id, incarnation }, clock.nowMs() + timeoutMs, this, 0);
  }
}
