import type { Exchange, Host, Message, NodeId, Service } from '../../../host.ts';
import type { MetadataReply } from '../../messages/metadata.ts';
import type { Heartbeat, NodeCommand, NodeDescription, NodeInventory } from '../../messages/node.ts';

export const LEASE_MS = 3_000;
export const HEARTBEAT_MS = 1_000;

/** A metadata service that admits every node, and repeats its orders until they are reported done. */
export class FakeMetadata implements Service {
  /** Only this member leads; the others point to it. */
  leader: NodeId;
  /** While true nothing is answered. */
  silent = false;
  /** How long each member takes to answer. */
  answerMs = 0;
  /** While true beats are answered as from an unknown node. */
  forgetful = false;
  epoch = 1;
  cluster = 'cluster-1';
  commands: NodeCommand[] = [];
  readonly registrations: NodeDescription[] = [];
  /** The cluster that each of them said its disk belongs to. */
  readonly clusters: string[] = [];
  /** The reason for refusing all nodes; '' admits them. */
  refusal = '';
  readonly beats: Heartbeat[] = [];
  readonly inventories: NodeInventory[] = [];
  /** The answer to a node that asks to leave. */
  released = false;
  releasesSegments = false;

  constructor(leader: NodeId) {
    this.leader = leader;
  }

  boot(host: Host): void {
    host.network.serve({
      onMessage: () => {},
      onRequest: (request, exchange) => {
        if (this.answerMs === 0) this.#serve(host.id, request, exchange);
        else host.timers.after(this.answerMs, { onTimer: () => this.#serve(host.id, request, exchange) }, 0);
      },
    });
  }

  #serve(member: NodeId, request: Message, exchange: Exchange): void {
    if (this.silent) return;
    if (member === this.leader) this.onRequest(request, exchange);
    else reply(exchange, { kind: 'metadata.not-leader', hint: this.leader });
  }

  onMessage(): void {}

  onRequest(request: Message, exchange: Exchange): void {
    if (request.kind === 'node.register' && 'cluster' in request) this.clusters.push(String(request.cluster));
    if (request.kind === 'node.register' && this.refusal !== '') {
      reply(exchange, { kind: 'metadata.bad-request', detail: this.refusal });
    } else if (request.kind === 'node.register' && 'node' in request) {
      this.forgetful = false;
      this.registrations.push(request.node as NodeDescription);
      const { epoch, cluster } = this;
      reply(exchange, { kind: 'node.registered', cluster, leaseMs: LEASE_MS, heartbeatMs: HEARTBEAT_MS, epoch });
    } else if (request.kind === 'node.heartbeat') {
      if (this.forgetful) reply(exchange, { kind: 'node.unknown' });
      else this.#onBeat(request as Heartbeat, exchange);
    } else if (request.kind === 'node.inventory') {
      this.inventories.push(request as NodeInventory);
      reply(exchange, { kind: 'inventory.noted' });
    } else if (request.kind === 'node.leave') {
      reply(exchange, { kind: 'node.leaving', left: this.released });
    }
  }

  #onBeat(beat: Heartbeat, exchange: Exchange): void {
    this.beats.push(beat);
    this.commands = this.commands.filter((command) => !beat.doneCommands.includes(command.commandId));
    const commands = beat.id === 'data-1' ? [...this.commands] : [];
    const { epoch, releasesSegments } = this;
    reply(exchange, { kind: 'node.beat', leaseMs: LEASE_MS, epoch, commands, releasesSegments, controlBytes: 0 });
  }

  lastBeat(id: NodeId = 'data-1'): Heartbeat {
    const beat = this.beats.findLast((candidate) => candidate.id === id);
    if (beat === undefined) throw new Error(`no beat of ${id}`);
    return beat;
  }
}

function reply(exchange: Exchange, message: MetadataReply): void {
  exchange.reply(message);
}
