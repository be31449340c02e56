import type { Exchange, Message, NodeId, Service } from '../../host.ts';
import { isGroupRequest, isReadRequest, type LeaderRequest, type MetadataReply } from '../messages/metadata.ts';
import { RequestCheck } from '../messages/metadata-shapes.ts';
import type { MetadataSettings } from './config.ts';
import type { LookupHandler } from './lookup-handler.ts';
import type { MembershipHandler } from './membership-handler.ts';

export interface DispatcherLog {
  readonly isLeader: boolean;
  readonly leader: NodeId | undefined;
}

/** Messages between the members of a replicated log. False for any other message. */
export interface PeerTransport {
  receive(message: Message): boolean;
  receiveCall(request: Message, exchange: Exchange): boolean;
}

/** The part of a member that exists only while it leads. */
export interface Leading {
  /** Answers a request now or later. */
  take(request: LeaderRequest, exchange: Exchange): void;
}

/**
 * Sorts the messages that reach one member. Messages between members go to the log. Malformed requests are refused. Reads are
 * answered here, on the leader or not. Everything else is for the leader; other members answer with its name, if they know it.
 */
export class Dispatcher implements Service {
  readonly #log: DispatcherLog;
  readonly #talk: PeerTransport | undefined;
  readonly #reads: LookupHandler;
  readonly #group: MembershipHandler;
  readonly #check: RequestCheck;
  /** Undefined while this member does not lead. */
  leading: Leading | undefined;

  constructor(
    settings: MetadataSettings,
    log: DispatcherLog,
    talk: PeerTransport | undefined,
    reads: LookupHandler,
    group: MembershipHandler,
  ) {
    this.#check = new RequestCheck(settings);
    this.#log = log;
    this.#talk = talk;
    this.#reads = reads;
    this.#group = group;
  }

  onRequest(request: Message, exchange: Exchange): void {
    if (!this.#check.isRequest(request)) {
      if (this.#talk?.receiveCall(request, exchange) === true) return;
      reply(exchange, {
        kind: 'metadata.bad-request',
        detail: `kind: found ${request.kind}, accepted: a request to metadata`,
      });
      return;
    }
    const fault = this.#check.faultIn(request);
    if (fault !== undefined) reply(exchange, { kind: 'metadata.bad-request', detail: fault });
    else if (isReadRequest(request)) this.#reads.take(request, exchange);
    else if (!this.#log.isLeader || this.leading === undefined)
      reply(exchange, { kind: 'metadata.not-leader', hint: this.#log.leader });
    else if (isGroupRequest(request)) this.#group.take(request, exchange);
    else this.leading.take(request, exchange);
  }

  /** Only members send one-way messages. */
  onMessage(message: Message): void {
    this.#talk?.receive(message);
  }
}

function reply(exchange: Exchange, answer: MetadataReply): void {
  exchange.reply(answer);
}
