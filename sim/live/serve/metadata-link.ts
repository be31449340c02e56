import type { MetadataReply, MetadataRequest } from '../../store/messages/metadata.ts';
import { MetadataChannel } from '../../store/metadata/channel.ts';
import { LiveClock, LiveTimers } from '../host/clock.ts';
import { Lifeline } from '../host/lifeline.ts';
import { LiveNetwork } from '../host/network.ts';
import { LiveRandom } from '../host/random.ts';
import { addressIn, type ClusterConfig, type NodeConfig } from './config.ts';

/** How often nodes and supervisors ask for a newer configuration. */
export const POLL_MS = 500;
const ASK_LIMIT_MS = 2_000;

export interface Stored {
  readonly version: number;
  /** Undefined in a new cluster. */
  readonly config: ClusterConfig | undefined;
}

/** A network that calls these nodes, and never listens. */
export function callingNetwork(id: string, nodes: readonly NodeConfig[], secret: string | undefined): LiveNetwork {
  const addressOf = (name: string) => addressIn(nodes, name);
  const options = { id, secret, addressOf, listen: { host: '127.0.0.1', port: 0 }, onListenFailed() {} };
  return new LiveNetwork(options, new Lifeline(), new LiveClock());
}

/** Calls to the metadata service from outside a component. It needs no port, disk or configuration. */
export class MetadataLink {
  readonly #network: LiveNetwork;
  readonly #channel: MetadataChannel;
  #stored: Stored = { version: 0, config: undefined };

  constructor(id: string, members: readonly NodeConfig[], secret: string | undefined) {
    const lifeline = new Lifeline();
    const clock = new LiveClock();
    this.#network = callingNetwork(id, members, secret);
    this.#channel = new MetadataChannel(
      { clock, network: this.#network, timers: new LiveTimers(lifeline, clock), random: new LiveRandom() },
      { metadata: members.map(({ name }) => name), metadataTimeoutMs: 1_000, metadataBackoffMs: 20 },
    );
  }

  /** Undefined if no member answered in time. */
  ask(request: MetadataRequest): Promise<MetadataReply | undefined> {
    const deadlineMs = this.#channel.host.clock.nowMs() + ASK_LIMIT_MS;
    return new Promise((resolve) => {
      this.#channel.ask(
        request,
        deadlineMs,
        { onMetadata: (_, reply) => resolve(reply), onMetadataFailed: () => resolve(undefined) },
        0,
      );
    });
  }

  /** The current configuration: the same object while it has not changed. Undefined if no member answered. */
  async stored(): Promise<Stored | undefined> {
    const reply = await this.ask({ kind: 'config.get', knownVersion: this.#stored.version });
    if (reply?.kind !== 'config') return undefined;
    const { version, text } = reply;
    if (text !== undefined) this.#stored = { version, config: version === 0 ? undefined : JSON.parse(text) };
    return this.#stored;
  }

  /** To be called while no request is open. */
  close(): Promise<void> {
    return this.#network.close();
  }
}
