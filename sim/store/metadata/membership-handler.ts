import type { Exchange, Host, NodeId, TimerHandler } from '../../host.ts';
import type { GroupRequest, MetadataReply } from '../messages/metadata.ts';
import type { RaftLog } from '../raft/raft-log.ts';
import type { LogFailure, ProposalHandler } from '../raft/replicated-log.ts';
import type { MetadataSettings } from './config.ts';
import { refused } from './replies.ts';
import type { MetadataMachine } from './state/apply.ts';
import type { Command, CommandResult } from './state/commands.ts';

/**
 * Carries out operators' orders about the members of the group, on the leader: it adds and removes members one by one,
 * and hands over leadership. Each order is answered when it is done, or refused with the reason.
 */
export class MembershipHandler implements ProposalHandler<undefined>, TimerHandler {
  readonly #host: Host;
  readonly #settings: MetadataSettings;
  readonly #machine: MetadataMachine;
  readonly #group: RaftLog<Command, CommandResult> | undefined;
  readonly #changes = new Map<number, Exchange>();
  #lastTag = 0;
  #handover: { readonly to: NodeId; readonly exchange: Exchange; readonly untilMs: number } | undefined;

  /** @param group - Undefined where there is one member. */
  constructor(
    host: Host,
    settings: MetadataSettings,
    machine: MetadataMachine,
    group: RaftLog<Command, CommandResult> | undefined,
  ) {
    this.#host = host;
    this.#settings = settings;
    this.#machine = machine;
    this.#group = group;
  }

  take(request: GroupRequest, exchange: Exchange): void {
    const { epoch } = this.#machine.state.map;
    const group = this.#group;
    if (request.epoch !== 'any' && request.epoch !== epoch)
      exchange.reply(refused(`epoch: found ${request.epoch}, accepted: ${epoch} or 'any'`));
    else if (group === undefined) exchange.reply(refused('the log has one member and is not replicated'));
    else if (request.kind === 'admin.lead') this.#handOver(group, request.to, exchange);
    else {
      this.#lastTag += 1;
      const why = group.changeMember(request.change, request.member, this, this.#lastTag);
      if (why === undefined) this.#changes.set(this.#lastTag, exchange);
      else exchange.reply(refused(why));
    }
  }

  onApplied(tag: number): void {
    this.#answer(tag, this.#done());
  }

  onProposalFailed(tag: number, failure: LogFailure): void {
    const detail = 'leadership was lost during the change';
    this.#answer(tag, { kind: failure === 'unknown' ? 'metadata.unknown' : 'metadata.unavailable', detail });
  }

  onTimer(): void {
    const handover = this.#handover;
    if (handover === undefined) return;
    const { to, exchange, untilMs } = handover;
    const done = this.#group?.leader === to;
    if (!done && this.#host.clock.nowMs() < untilMs) {
      this.#pollHandover();
      return;
    }
    this.#handover = undefined;
    exchange.reply(done ? this.#done() : refused(`to: found ${to}, which did not take over in time`));
  }

  #handOver(group: RaftLog<Command, CommandResult>, to: NodeId, exchange: Exchange): void {
    const { tickMs, electionTicks } = this.#settings.raft;
    const why = this.#handover === undefined ? group.handOver(to) : 'leadership is being handed over';
    if (why !== undefined) {
      exchange.reply(refused(why));
      return;
    }
    this.#handover = { to, exchange, untilMs: this.#host.clock.nowMs() + 2 * electionTicks * tickMs };
    this.#pollHandover();
  }

  #pollHandover(): void {
    this.#host.timers.after(this.#settings.raft.tickMs / 2, this, 0);
  }

  #answer(tag: number, answer: MetadataReply): void {
    const exchange = this.#changes.get(tag);
    this.#changes.delete(tag);
    exchange?.reply(answer);
  }

  #done(): MetadataReply {
    return { kind: 'admin.done', epoch: this.#machine.state.map.epoch };
  }
}
