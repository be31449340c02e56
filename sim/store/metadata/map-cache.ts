import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { Host, Message, TimerHandler } from '../../host.ts';
import { isMapChanged, type MetadataReply } from '../messages/metadata.ts';
import type { MetadataChannel, MetadataHandler } from './channel.ts';

export interface MapListener {
  onMap(map: ClusterMap): void;
}

const REFRESH_DEADLINE_MS = 5_000;

/**
 * The cluster map as one process knows it. Learns of newer epochs from `map.changed`, from answers that carry an epoch,
 * and by asking every `pollMs` in case both were lost; a refresh is single-flight, however many notice at once.
 */
export class MapCache implements MetadataHandler, TimerHandler {
  readonly #host: Host;
  readonly #channel: MetadataChannel;
  readonly #listener: MapListener;
  readonly #pollMs: number;
  #map: ClusterMap | undefined;
  /** The newest epoch that was reported, and what that was when metadata was asked last. */
  #announcedEpoch = 0;
  #askedEpoch = 0;
  /** An epoch that was reported, but that metadata did not know when asked later. It is not worth another request. */
  #unconfirmedEpoch = 0;
  #refreshing = false;
  #isStopped = false;

  constructor(host: Host, channel: MetadataChannel, pollMs: number, listener: MapListener) {
    this.#host = host;
    this.#channel = channel;
    this.#listener = listener;
    this.#pollMs = pollMs;
  }

  /** Undefined until the first map has arrived. */
  get map(): ClusterMap | undefined {
    return this.#map;
  }

  get epoch(): number {
    return this.#map?.epoch ?? 0;
  }

  start(): void {
    this.#refresh();
    this.#host.timers.after(this.#pollMs, this, 0);
  }

  /** Stops polling. Epochs that are reported are still fetched. */
  stop(): void {
    this.#isStopped = true;
  }

  /** A message has named `epoch`: fetches the map if that epoch is newer. */
  noticeEpoch(epoch: number): void {
    if (epoch <= this.epoch || epoch === this.#unconfirmedEpoch) return;
    if (epoch > this.#announcedEpoch) this.#announcedEpoch = epoch;
    this.#refresh();
  }

  /** Takes a one-way message if it is about the map; returns whether it was. */
  onMessage(message: Message): boolean {
    if (!isMapChanged(message)) return false;
    // The member that answered may have been behind, and may know the epoch by now.
    this.#unconfirmedEpoch = 0;
    this.noticeEpoch(message.epoch);
    return true;
  }

  onTimer(): void {
    if (this.#isStopped) return;
    this.#refresh();
    this.#host.timers.after(this.#pollMs, this, 0);
  }

  onMetadata(_tag: number, reply: MetadataReply): void {
    this.#refreshing = false;
    if (reply.kind !== 'map' && reply.kind !== 'map.unchanged') return;
    // A stale answer must not roll the map back, nor trigger an immediate retry.
    if (reply.kind === 'map' && reply.map.epoch > this.epoch) {
      this.#map = reply.map;
      this.#listener.onMap(reply.map);
    }
    if (this.#announcedEpoch <= this.epoch) return;
    if (this.#announcedEpoch > this.#askedEpoch) {
      this.#refresh();
    } else {
      this.#unconfirmedEpoch = this.#announcedEpoch;
      this.#announcedEpoch = 0;
    }
  }

  onMetadataFailed(): void {
    this.#refreshing = false;
    if (this.#map === undefined) this.#refresh();
  }

  #refresh(): void {
    if (this.#refreshing) return;
    this.#refreshing = true;
    this.#askedEpoch = this.#announcedEpoch;
    this.#channel.ask(
      { kind: 'map.get', knownEpoch: this.epoch },
      this.#host.clock.nowMs() + REFRESH_DEADLINE_MS,
      this,
      0,
    );
  }
}
