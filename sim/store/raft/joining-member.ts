import type { CallHandler, Host, Message, NodeId, TimerHandler } from '../../host.ts';
import type { StoreEvent } from '../events.ts';
import { isJoinReply, isRaftMessage, type JoinRequest, type RaftMessage } from './core/messages.ts';
import { generationOf, joiningName } from './identity.ts';
import type { RaftLogConfig } from './raft-log-config.ts';

const DRAWS = 1_000_000;

/**
 * A node whose disk is empty, or holds votes and entries that it may no longer rely on. It neither votes nor
 * acknowledges.
 *
 * An initial member at its first start cannot know whether another machine ran under its name before. So it asks the
 * other initial members, as etcd does before it bootstraps. If all of them answer that no term has begun, no member can
 * have voted or acknowledged anything, and it bootstraps the group with them. Otherwise, and at every later start, it
 * asks to join under a name that was never used, and starts when a leader addresses it by that name.
 */
export class JoiningMember implements CallHandler, TimerHandler {
  readonly #host: Host;
  readonly #config: RaftLogConfig;
  readonly #onNoGroup: () => void;
  readonly #peers: readonly NodeId[];
  readonly #peersWithoutTerm = new Set<NodeId>();
  #member = '';
  #state: 'discovering' | 'joining' | 'done' = 'joining';

  constructor(host: Host, config: RaftLogConfig, onNoGroup: () => void) {
    this.#host = host;
    this.#config = config;
    this.#onNoGroup = onNoGroup;
    this.#peers = config.initialMembers.filter((peer) => peer !== host.id);
    this.#takeName(host.incarnation);
  }

  get member(): NodeId {
    return this.#member;
  }

  /** Bootstraps the group if none exists. */
  bootstrapOrJoin(): void {
    this.#state = 'discovering';
    this.onTimer();
  }

  join(why: string): void {
    this.#state = 'joining';
    this.#report(why);
    this.onTimer();
  }

  /** Whether a leader addresses this node by its new name. */
  isAddressedBy(message: Message): message is RaftMessage {
    if (!isRaftMessage(message) || message.to !== this.#member) return false;
    return message.kind === 'raft.append' || message.kind === 'raft.heartbeat';
  }

  stop(): void {
    this.#state = 'done';
  }

  onTimer(): void {
    if (this.#state === 'done') return;
    const { electionTicks, tickMs } = this.#config;
    const applies = this.#state === 'joining';
    const request: JoinRequest = { kind: 'raft.join', member: this.#member, applies };
    const { network, timers } = this.#host;
    for (const [tag, peer] of this.#peers.entries()) network.call(peer, request, electionTicks * tickMs, this, tag);
    timers.after(applies ? electionTicks * tickMs : tickMs, this, 0);
  }

  onReply(tag: number, reply: Message): void {
    if (this.#state === 'done' || !isJoinReply(reply)) return;
    const { begun, before } = reply;
    if (before !== undefined && before !== this.#member && generationOf(before) >= generationOf(this.#member)) {
      this.#takeName(Math.floor(generationOf(before)) + 1);
      if (this.#state === 'joining') this.#report(`${before} was there before`);
    }
    if (this.#state !== 'discovering') return;
    if (begun) {
      this.#state = 'joining';
      this.#report('its disk is empty, and the group already exists');
      return;
    }
    this.#peersWithoutTerm.add(this.#peers[tag] ?? '');
    if (this.#peersWithoutTerm.size === this.#peers.length) this.#onNoGroup();
  }

  /** The timer retries. */
  onCallFailed(): void {}

  /**
   * A new machine counts its starts from the beginning, so a random number distinguishes the name from those of earlier
   * members.
   */
  #takeName(start: number): void {
    const { id, random } = this.#host;
    this.#member = joiningName(id, (start * DRAWS + random.stream('raft-name').below(DRAWS)) / DRAWS);
  }

  #report(why: string): void {
    const { id, trace } = this.#host;
    const chose = `asks to join as ${this.#member}`;
    const decision: StoreEvent = { kind: 'decision', by: 'raft', subject: id, chose, why, rejected: [] };
    trace.emit(decision);
  }
}
