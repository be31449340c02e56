import type { CallFailure, CallHandler, CallId, Host, Message, NodeId, TimerHandler, TimerId } from '../../host.ts';
import { isPartTaken, type RaftMessageOf, type SnapshotPart } from './core/messages.ts';
import { addressOf } from './identity.ts';

export interface ShippingHandler {
  /** A part has arrived, so the transfer is making progress. */
  onPartTaken(to: NodeId): void;
}

export interface ShippingSettings {
  /** Records of one part, in characters; a longer record goes alone. */
  readonly partBytes: number;
  readonly timeoutMs: number;
  /** Pause before a part that was lost is sent again. */
  readonly pauseMs: number;
  /** Attempts per part before the transfer is abandoned. A follower that still needs a snapshot gets a new one. */
  readonly tries: number;
}

/**
 * Sends snapshots in parts of bounded size, one at a time to each receiver, so that neither a message nor a queue grows with the
 * state. A lost part is sent again; a receiver that has restarted is sent the same snapshot from its beginning.
 */
export class SnapshotShipping {
  readonly host: Host;
  readonly settings: ShippingSettings;
  readonly handler: ShippingHandler;
  readonly #shipments = new Map<NodeId, Shipment>();

  constructor(host: Host, settings: ShippingSettings, handler: ShippingHandler) {
    this.host = host;
    this.settings = settings;
    this.handler = handler;
  }

  /** Sends a snapshot, and cancels any earlier transfer to the same member. */
  ship(message: RaftMessageOf<'raft.snapshot'>): void {
    this.#shipments.get(message.to)?.cancel();
    const shipment = new Shipment(this, message);
    this.#shipments.set(message.to, shipment);
    shipment.send();
  }

  clear(): void {
    for (const shipment of this.#shipments.values()) shipment.cancel();
    this.#shipments.clear();
  }

  forget(to: NodeId): void {
    this.#shipments.delete(to);
  }
}

class Shipment implements CallHandler, TimerHandler {
  readonly #shipping: SnapshotShipping;
  readonly #message: RaftMessageOf<'raft.snapshot'>;
  #position = 0;
  #tries = 0;
  #call: CallId = 0;
  #timer: TimerId = 0;

  constructor(shipping: SnapshotShipping, message: RaftMessageOf<'raft.snapshot'>) {
    this.#shipping = shipping;
    this.#message = message;
  }

  send(): void {
    const { host, settings } = this.#shipping;
    this.#tries += 1;
    const part = this.#part(settings.partBytes);
    this.#call = host.network.call(addressOf(part.to), part, settings.timeoutMs, this, 0);
  }

  cancel(): void {
    this.#shipping.host.network.cancel(this.#call);
    this.#shipping.host.timers.cancel(this.#timer);
  }

  onReply(_tag: number, response: Message): void {
    const next = isPartTaken(response) ? response.next : undefined;
    const { to, snapshot } = this.#message;
    if (next === undefined || next >= snapshot.records.length) {
      this.#shipping.forget(to);
      return;
    }
    this.#position = next;
    this.#tries = 0;
    this.#shipping.handler.onPartTaken(to);
    this.send();
  }

  onCallFailed(_tag: number, _failure: CallFailure): void {
    const { host, settings } = this.#shipping;
    if (this.#tries >= settings.tries) this.#shipping.forget(this.#message.to);
    else this.#timer = host.timers.after(settings.pauseMs, this, 0);
  }

  onTimer(): void {
    this.send();
  }

  #part(partBytes: number): SnapshotPart {
    const { from, to, term, snapshot } = this.#message;
    const { index, voters, learners, records } = snapshot;
    const position = this.#position;
    let end = position;
    let controlBytes = 0;
    for (; end < records.length; end++) {
      const { length } = records[end] ?? '';
      if (end > position && controlBytes + length > partBytes) break;
      controlBytes += length;
    }
    return {
      kind: 'raft.part',
      from,
      to,
      term,
      index,
      pointTerm: snapshot.term,
      voters,
      learners,
      position,
      records: records.slice(position, end),
      last: end === records.length,
      controlBytes,
    };
  }
}
