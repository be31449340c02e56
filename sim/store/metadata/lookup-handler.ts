import type { Exchange, NodeId } from '../../host.ts';
import { isReadRequest, type MetadataReply, mapBytes, type ReadRequest } from '../messages/metadata.ts';
import type { LogFailure, ReadHandler } from '../raft/replicated-log.ts';
import type { MetadataSettings } from './config.ts';
import { PendingRequests } from './pending-requests.ts';
import { listPage } from './state/listing.ts';
import type { MetadataState } from './state/state.ts';

export interface ReadLog {
  readonly leader: NodeId | undefined;
  readonly revision: number;
  read(handler: ReadHandler, tag: number): void;
  isFreshWithin(ms: number): boolean;
}

/** Registers processes that want to be notified of later epochs. */
export interface Watchers {
  watch(node: NodeId): void;
}

/**
 * Answers reads on any member, leading or not: at once if the caller accepts a stale answer and the state is known to be fresh
 * enough, otherwise when the log confirms that the state has everything that was acknowledged before.
 */
export class LookupHandler implements ReadHandler {
  readonly #log: ReadLog;
  readonly #machine: { readonly state: MetadataState };
  readonly #settings: MetadataSettings;
  readonly #watchers: Watchers;
  readonly #waiting = new PendingRequests();

  constructor(
    log: ReadLog,
    machine: { readonly state: MetadataState },
    settings: MetadataSettings,
    watchers: Watchers,
  ) {
    this.#log = log;
    this.#machine = machine;
    this.#settings = settings;
    this.#watchers = watchers;
  }

  /** Answers a read now or later. */
  take(request: ReadRequest, exchange: Exchange): void {
    if (request.kind === 'map.get') this.#watchers.watch(exchange.from);
    const withinMs = request.kind === 'object.lookup' ? request.staleWithinMs : undefined;
    if (withinMs !== undefined && this.#log.isFreshWithin(withinMs)) exchange.reply(this.#answer(request));
    else this.#log.read(this, this.#waiting.enter(request, exchange));
  }

  onReadable(tag: number): void {
    const request = this.#waiting.request(tag);
    const exchange = this.#waiting.leave(tag);
    if (isReadRequest(request)) exchange.reply(this.#answer(request));
  }

  onReadFailed(tag: number, failure: LogFailure): void {
    const reply: MetadataReply =
      failure === 'not-leader'
        ? { kind: 'metadata.not-leader', hint: this.#log.leader }
        : { kind: 'metadata.unavailable', detail: 'no majority of the members confirms that the state is current' };
    this.#waiting.leave(tag).reply(reply);
  }

  #answer(request: ReadRequest): MetadataReply {
    const { state } = this.#machine;
    if (request.kind === 'config.get') {
      const { version, text } = state.config;
      return { kind: 'config', version, text: version === request.knownVersion ? undefined : text };
    }
    // Without a first map nothing was written. The caller belongs to another cluster, or is too early.
    if (!state.created) return this.#noMap(state);
    switch (request.kind) {
      case 'object.lookup': {
        const version = state.objects.get(request.key);
        return version === undefined ? { kind: 'object.missing', key: request.key } : { kind: 'object.found', version };
      }
      case 'object.list':
        return listPage(state, request);
      case 'map.get':
        if (request.knownEpoch >= state.map.epoch) return { kind: 'map.unchanged', epoch: state.map.epoch };
        return { kind: 'map', map: state.map, controlBytes: mapBytes(state.map) };
    }
  }

  #noMap(state: MetadataState): MetadataReply {
    const expected = this.#settings.expectedNodes ?? this.#settings.replication;
    const detail = `no map yet: ${state.nodes.size} of ${expected} expected nodes have registered`;
    return { kind: 'metadata.unavailable', detail };
  }
}
