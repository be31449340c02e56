import type { CallFailure, CallHandler, Host, Message, NodeId, Service, TraceEvent } from '../../../host.ts';
import { Kernel } from '../../../simulator/kernel/kernel.ts';
import { smallNetwork, smallNode } from '../../../simulator/testdata/simulator.ts';
import { World } from '../../../simulator/world.ts';
import type { MetadataReply, MetadataRequest } from '../../messages/metadata.ts';
import type { BlockRef } from '../../model.ts';
import type { MetadataConfig } from '../config.ts';
import { metadataNode } from '../metadata-node.ts';
import type { MetadataView } from '../view.ts';
import { FakeDataNode, isReply } from './planned-data-node.ts';

/** For tests: a cluster of one metadata node and scripted data nodes that keep nothing but lists of ids. */
export class TestCluster {
  readonly kernel: Kernel;
  readonly world: World;
  readonly events: TraceEvent[] = [];
  readonly nodes = new Map<NodeId, FakeDataNode>();
  /** All blocks that were ever written, by id. */
  readonly blocks = new Map<string, BlockRef>();
  readonly client = new FakeClient();
  /** The view of the metadata node. */
  view: MetadataView | undefined;
  readonly #answers = new Map<number, MetadataReply | CallFailure>();
  #tag = 0;
  #block = 0;

  constructor(config: Partial<MetadataConfig> = {}, seed = 'metadata') {
    this.kernel = new Kernel(seed);
    this.world = new World(this.kernel, smallNetwork, (_node, event) => {
      this.events.push(event);
    });
    const settings: MetadataConfig = {
      members: ['metadata-1'],
      partitions: 8,
      settleMs: 500,
      dropGraceMs: 1_000,
      garbageGraceMs: 3_000,
      ...config,
    };
    const boot = metadataNode(settings, (view) => {
      this.view = view;
    });
    this.world.addNode(smallNode('metadata-1'), boot);
    this.world.addNode(smallNode('client-1'), (host) => this.client.boot(host, this.#answers));
    this.world.start('metadata-1');
    this.world.start('client-1');
  }

  addNode(
    id: NodeId,
    zone: string,
    more: { readonly weight?: number; readonly capacityBytes?: number } = {},
  ): FakeDataNode {
    const has = (from: NodeId, block: string) =>
      this.nodes.get(from)?.blocks.has(block) === true && this.world.node(from).running;
    const node = new FakeDataNode(id, zone, more.weight ?? 1, more.capacityBytes ?? 1e9, has, this.blocks);
    this.nodes.set(id, node);
    this.world.addNode(smallNode(id, { zone }), (host) => node.boot(host));
    this.world.start(id);
    return node;
  }

  run(ms: number): void {
    this.kernel.run(this.kernel.nowMs + ms);
  }

  /** Sends a request from the client; the answer is found under the tag that is returned. */
  send(request: MetadataRequest): number {
    this.#tag += 1;
    this.client.call(request, this.#tag);
    return this.#tag;
  }

  answer(tag: number): MetadataReply | CallFailure | undefined {
    return this.#answers.get(tag);
  }

  /** Sends a request and waits for its answer. */
  ask(request: MetadataRequest): MetadataReply | CallFailure {
    const tag = this.send(request);
    for (let i = 0; i < 100 && !this.#answers.has(tag); i++) this.run(20);
    return this.#answers.get(tag) ?? 'timeout';
  }

  map() {
    const reply = this.ask({ kind: 'map.get', knownEpoch: 0 });
    if (typeof reply === 'string' || reply.kind !== 'map') throw new Error(`no map: ${JSON.stringify(reply)}`);
    return reply.map;
  }

  /** Writes an object of one block on the owners (or on `on`) and commits it. */
  put(
    key: string,
    options: { readonly partition?: number; readonly on?: readonly NodeId[]; readonly token?: string } = {},
  ): MetadataReply | CallFailure {
    const { request } = this.write(key, options);
    return this.ask(request);
  }

  /** The same without the commit. */
  write(
    key: string,
    options: { readonly partition?: number; readonly on?: readonly NodeId[]; readonly token?: string } = {},
  ) {
    this.#block += 1;
    const partition = options.partition ?? 0;
    const entry = this.map().partitions[partition];
    const block: BlockRef = { id: `b${this.#block}`, partition, sizeBytes: 1_000, checksum: 7 };
    const on =
      options.on ?? [...(entry?.replicas ?? []), ...(entry?.joining ?? [])].filter((id) => this.world.node(id).running);
    this.blocks.set(block.id, block);
    for (const id of on) this.nodes.get(id)?.blocks.add(block.id);
    const request: Extract<MetadataRequest, { kind: 'object.commit' }> = {
      kind: 'object.commit',
      key,
      sizeBytes: block.sizeBytes,
      blocks: [block],
      acked: [on],
      condition: { kind: 'none' },
      token: options.token ?? `client-1.1.${this.#block}`,
    };
    return { block, request };
  }

  /** Events of one kind, as the store emits them. */
  eventsOf(kind: string): readonly Record<string, unknown>[] {
    return this.events.filter((event) => event.kind === kind).map((event) => ({ ...event }));
  }
}

/** Sends what the test wants and keeps the answers. */
class FakeClient implements CallHandler, Service {
  readonly notices: Message[] = [];
  #host: Host | undefined;
  #answers = new Map<number, MetadataReply | CallFailure>();

  boot(host: Host, answers: Map<number, MetadataReply | CallFailure>): void {
    this.#host = host;
    this.#answers = answers;
    host.network.serve(this);
  }

  call(request: MetadataRequest, tag: number): void {
    this.#host?.network.call('metadata-1', request, 5_000, this, tag);
  }

  onReply(tag: number, response: Message): void {
    if (isReply(response)) this.#answers.set(tag, response);
  }

  onCallFailed(tag: number, failure: CallFailure): void {
    this.#answers.set(tag, failure);
  }

  onMessage(message: Message): void {
    this.notices.push(message);
  }

  onRequest(): void {}
}
