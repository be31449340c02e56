import type { Exchange, Message, Service } from '../../host.ts';
import { isGroupRequest, isReadRequest } from '../messages/metadata.ts';
import { RequestCheck } from '../messages/metadata-shapes.ts';
import type { RaftLog } from '../raft/raft-log.ts';
import type { ReplicatedLog } from '../raft/replicated-log.ts';
import type { MetadataSettings } from './config.ts';
import type { LookupHandler } from './lookup-handler.ts';
import type { MembershipHandler } from './membership-handler.ts';
import { badRequest, notLeader } from './replies.ts';
import type { MetadataService } from './service.ts';
import type { Command, CommandResult } from './state/commands.ts';

/**
 * Routes the messages that reach one member. Messages between members go to the log. Malformed requests are refused.
 * Reads are answered here, on the leader or not. Everything else is for the leader; other members answer with its name,
 * if they know it.
 */
export class Dispatcher implements Service {
  readonly #log: ReplicatedLog<Command, CommandResult>;
  readonly #raft: RaftLog<Command, CommandResult> | undefined;
  readonly #reads: LookupHandler;
  readonly #group: MembershipHandler;
  readonly #check: RequestCheck;
  /** Undefined while this member does not lead. */
  leaderService: MetadataService | undefined;

  constructor(
    settings: MetadataSettings,
    log: ReplicatedLog<Command, CommandResult>,
    raft: RaftLog<Command, CommandResult> | undefined,
    reads: LookupHandler,
    group: MembershipHandler,
  ) {
    this.#check = new RequestCheck(settings);
    this.#log = log;
    this.#raft = raft;
    this.#reads = reads;
    this.#group = group;
  }

  onRequest(request: Message, exchange: Exchange): void {
    if (!this.#check.isRequest(request)) {
      if (this.#raft?.receiveCall(request, exchange) === true) return;
      exchange.reply(badRequest(`kind: found ${request.kind}, accepted: a request to metadata`));
      return;
    }
    const fault = this.#check.faultIn(request);
    if (fault !== undefined) exchange.reply(badRequest(fault));
    else if (isReadRequest(request)) this.#reads.take(request, exchange);
    else if (!this.#log.isLeader || this.leaderService === undefined) exchange.reply(notLeader(this.#log.leader));
    else if (isGroupRequest(request)) this.#group.take(request, exchange);
    else this.leaderService.take(request, exchange);
  }

  /** Only members send one-way messages. */
  onMessage(message: Message): void {
    this.#raft?.receive(message);
  }
}
