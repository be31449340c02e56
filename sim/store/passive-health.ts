import { z } from 'zod';
import type { CallFailure } from '../host.ts';

/** Settings of a {@link PassiveHealth}, with the default of the setting that depends on the kind of peers. */
export function passiveHealthSchema(countTimeouts: boolean) {
  return z.strictObject({
    maxFails: z.int().min(0).default(1).describe('failed attempts after which a peer is left out; 0: no peer ever is'),
    failTimeoutMs: z
      .number()
      .positive()
      .default(10_000)
      .describe('how long a failed peer is left out, and how long its failures are remembered'),
    countTimeouts: z
      .boolean()
      .default(countTimeouts)
      .describe('whether a time-out is a failure too, as in nginx: then a slow peer is left out like a dead one'),
  });
}

/** A gateway has these further settings for its data nodes. */
export const backendHealthSchema = passiveHealthSchema(false).extend({
  countErrors: z
    .boolean()
    .default(false)
    .describe('whether an error answer is a failure too, as in nginx with proxy_next_upstream http_500 http_503'),
  whenAllOut: z
    .enum(['try', 'fail'])
    .default('try')
    .describe('a read whose replicas are all left out tries them anyway, or fails at once, as in nginx from 1.11.5'),
});

export type PassiveHealthConfig = z.infer<ReturnType<typeof passiveHealthSchema>> &
  Partial<z.infer<typeof backendHealthSchema>>;

/** One process's record of a peer's failures. Written by {@link PassiveHealth} only. */
export interface PeerFailureState {
  fails: number;
  /** When the last attempt failed, on the local monotonic clock. */
  failedMs: number;
  /** When it last failed, or was last tried after its time out. */
  checkedMs: number;
}

/**
 * Leaves out a peer that has just failed, by what requests show in passing. A failure detector takes seconds, and until
 * then each request to the peer costs a retry. After `failTimeoutMs` one request tries the peer again; if that succeeds
 * the peer is back, else its time starts again. By default only attempts without an answer count: a peer that answers
 * is there.
 *
 * Source: nginx, `max_fails` and `fail_timeout` in `ngx_http_upstream_round_robin.c`. If all peers are left out, all
 * are tried by default, much as in nginx up to 1.11.4. Later versions answer 502 without trying: `whenAllOut: fail`.
 */
export class PassiveHealth<Peer extends PeerFailureState> {
  readonly countsErrors: boolean;
  readonly failsWhenAllOut: boolean;
  readonly #maxFails: number;
  readonly #failTimeoutMs: number;
  readonly #countTimeouts: boolean;
  /** Used again for each selection: no pick allocates. */
  readonly #kept: Peer[] = [];

  constructor({ maxFails, failTimeoutMs, countTimeouts, countErrors = false, whenAllOut }: PassiveHealthConfig) {
    this.countsErrors = countErrors;
    this.failsWhenAllOut = whenAllOut === 'fail';
    this.#maxFails = maxFails;
    this.#failTimeoutMs = failTimeoutMs;
    this.#countTimeouts = countTimeouts;
  }

  get isOn(): boolean {
    return this.#maxFails > 0;
  }

  /** Is this peer left out now? */
  isOut(peer: Peer, nowMs: number): boolean {
    return this.#maxFails > 0 && peer.fails >= this.#maxFails && nowMs - peer.checkedMs <= this.#failTimeoutMs;
  }

  /** Returns the peers that are not ejected, or all peers if all are. The result is valid until the next call. */
  sift(peers: readonly Peer[], nowMs: number): readonly Peer[] {
    for (const peer of peers) if (peer.fails > 0 && this.isOut(peer, nowMs)) return this.#sifted(peers, nowMs);
    return peers;
  }

  /** A peer that may be tried was chosen. */
  chosen(peer: Peer, nowMs: number): void {
    // From now on others leave it out until this attempt has shown whether it is back.
    if (peer.fails > 0 && nowMs - peer.checkedMs > this.#failTimeoutMs) peer.checkedMs = nowMs;
  }

  /** An attempt ended without an answer, or with an error that counts. */
  failed(peer: Peer, failure: CallFailure | 'error', nowMs: number): void {
    if (failure === 'timeout' && !this.#countTimeouts) return;
    peer.fails += 1;
    peer.failedMs = nowMs;
    peer.checkedMs = nowMs;
  }

  /** An attempt was answered. Returns whether that brings a peer back which was left out. */
  answered(peer: Peer): boolean {
    if (peer.fails === 0 || peer.failedMs >= peer.checkedMs) return false;
    const wasOut = this.#maxFails > 0 && peer.fails >= this.#maxFails;
    peer.fails = 0;
    return wasOut;
  }

  /** Forgets the peer's failures before their time is over. */
  readmit(peer: Peer): void {
    peer.fails = 0;
  }

  #sifted(peers: readonly Peer[], nowMs: number): readonly Peer[] {
    const kept = this.#kept;
    kept.length = 0;
    for (const peer of peers) if (!this.isOut(peer, nowMs)) kept.push(peer);
    return kept.length > 0 ? kept : peers;
  }
}
