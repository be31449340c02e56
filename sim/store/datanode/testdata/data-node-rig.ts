import type { CallFailure, CallHandler, CallId, FileInfo, Host, Message, NodeId, TraceEvent } from '../../../host.ts';
import { Kernel } from '../../../simulator/kernel/kernel.ts';
import type { SimulatedNode } from '../../../simulator/node.ts';
import type { NetworkSpec, NodeSpec } from '../../../simulator/spec.ts';
import { World } from '../../../simulator/world.ts';
import type { StoreEvent } from '../../events.ts';
import type { DataReply, DataRequest } from '../../messages/block.ts';
import type { NodeCommand } from '../../messages/node.ts';
import { type DataNodeConfig, dataNodeConfigSchema } from '../config.ts';
import { type DataNode, dataNode } from '../data-node.ts';
import { FakeMetadata } from './data-node-metadata.ts';
import { addRequest, readRequest, type TestBlock } from './test-block.ts';

/** A data node or several on the simulated host, with a scripted metadata service and a caller. */

const DELAY = { kind: 'fixed', meanMs: 0.1 } as const;
const NETWORK: NetworkSpec = {
  latency: { local: DELAY, rack: DELAY, zone: DELAY, 'cross-zone': DELAY },
  bandwidthBytesPerS: 1e9,
  lossRate: 0,
};

export interface RigOptions {
  readonly seed?: string;
  readonly nodes?: number;
  readonly metadata?: readonly NodeId[];
  readonly config?: Partial<DataNodeConfig>;
  readonly disk?: Partial<NodeSpec['disk']>;
  /** Time that a data node's processor takes for each request. */
  readonly cpuMs?: number;
}

export class Rig {
  readonly kernel: Kernel;
  readonly world: World;
  readonly metadata: FakeMetadata;
  /** The latest process of each data node. */
  readonly processes = new Map<NodeId, DataNode>();
  readonly events: { readonly node: NodeId; readonly event: TraceEvent }[] = [];
  #caller: Host | undefined;

  constructor(options: RigOptions = {}) {
    const { nodes = 1, metadata = ['metadata-1'], config = {}, disk = {}, cpuMs = 0 } = options;
    this.kernel = new Kernel(options.seed ?? 'rig');
    this.world = new World(this.kernel, NETWORK, (node, event) => this.events.push({ node, event }));
    this.metadata = new FakeMetadata(metadata[0] ?? '');
    for (const id of metadata) this.world.addNode(spec(id, disk), (host) => this.metadata.boot(host));
    this.world.addNode(spec('caller', {}), (host) => {
      this.#caller = host;
    });
    for (let n = 1; n <= nodes; n++) {
      const place = { scrub: 'off', zone: `z${n}`, rack: 'r1', host: `h${n}`, metadata: [...metadata] };
      const settings = dataNodeConfigSchema.parse({ ...place, ...config });
      const boot = dataNode(settings, (process) => this.processes.set(`data-${n}`, process));
      this.world.addNode(spec(`data-${n}`, disk, cpuMs), boot);
    }
    for (const node of this.world.nodes()) this.world.start(node.id);
    for (let n = 1; n <= nodes; n++) this.awaitLease(`data-${n}`);
  }

  /** Runs until the node has registered and has been answered a beat. */
  awaitLease(id: NodeId): void {
    const before = this.metadata.beats.length;
    const answered = (): boolean => this.metadata.beats.slice(before).some((beat) => beat.id === id);
    if (!this.kernel.runUntil(answered, this.kernel.nowMs + 60_000)) throw new Error(`${id} never registered`);
    this.run(1);
  }

  run(ms: number): void {
    this.kernel.run(this.kernel.nowMs + ms);
  }

  node(id: NodeId = 'data-1'): SimulatedNode {
    return this.world.node(id);
  }

  restart(id: NodeId = 'data-1'): void {
    this.world.crash(id, { mode: 'process' });
    this.world.restart(id);
    this.awaitLease(id);
  }

  /** Sends a request; the answer stands in the result as soon as it has come. */
  send(request: DataRequest, to: NodeId = 'data-1'): Answer {
    const answer = new Answer();
    answer.call = this.#caller?.network.call(to, request, 60_000, answer, 0) ?? 0;
    return answer;
  }

  /** The caller gives up. */
  cancel(answer: Answer): void {
    this.#caller?.network.cancel(answer.call);
  }

  /** Sends a request and runs until it is answered. */
  ask(request: DataRequest, to: NodeId = 'data-1'): DataReply {
    const answer = this.send(request, to);
    this.kernel.runUntil(() => answer.ended, this.kernel.nowMs + 60_000);
    if (answer.reply === undefined) throw new Error(`${request.kind}: ${answer.failure ?? 'no answer'}`);
    return answer.reply;
  }

  add(block: TestBlock, to: NodeId = 'data-1', epoch = 1): DataReply {
    return this.ask(addRequest(block, epoch), to);
  }

  read(block: TestBlock, to: NodeId = 'data-1'): DataReply {
    return this.ask(readRequest(block), to);
  }

  /** Orders something and runs until a heartbeat has reported it done, and has been answered. */
  order(command: NodeCommand): void {
    this.metadata.commands.push(command);
    const done = (): boolean => !this.metadata.commands.includes(command);
    if (!this.kernel.runUntil(done, this.kernel.nowMs + 60_000)) throw new Error(`${command.kind} was never done`);
  }

  storeEvents<K extends StoreEvent['kind']>(kind: K): Extract<StoreEvent, { kind: K }>[] {
    return this.events.flatMap(({ event }) => (isOfKind(event, kind) ? [event] : []));
  }

  /** Real bytes in all files of the node, and what they are charged for. */
  diskBytes(id: NodeId = 'data-1'): number {
    return this.node(id).disk.usedBytes;
  }

  segments(id: NodeId = 'data-1'): FileInfo[] {
    return this.node(id)
      .disk.files()
      .filter((file) => file.name.startsWith('segment-'));
  }

  /** Puts a new disk into the node, which must be down. */
  wipe(id: NodeId = 'data-1'): void {
    const { disk } = this.node(id);
    for (const file of disk.files()) disk.remove(file.name, { onDisk: () => {} }, 0);
    this.run(1_000);
  }

  /** Cuts the node's newest segment; the node must be down. */
  tear(lengthBytes: number, id: NodeId = 'data-1'): void {
    const file = this.segments(id).at(-1);
    if (file === undefined) throw new Error('no segment');
    this.node(id).disk.truncate(file.name, lengthBytes, { onDisk: () => {} }, 0);
    this.run(1_000);
  }
}

/** A host with nothing running on it, and the time it lives in. */
export function bareHost(): { readonly kernel: Kernel; readonly host: Host } {
  const kernel = new Kernel('bare');
  const world = new World(kernel, NETWORK, () => {});
  let host: Host | undefined;
  world.addNode(spec('bare', {}), (started) => {
    host = started;
  });
  world.start('bare');
  kernel.run(kernel.nowMs + 1);
  if (host === undefined) throw new Error('the host never started');
  return { kernel, host };
}

function isOfKind<K extends StoreEvent['kind']>(event: TraceEvent, kind: K): event is Extract<StoreEvent, { kind: K }> {
  return event.kind === kind;
}

function spec(id: NodeId, disk: Partial<NodeSpec['disk']>, cpuMs = 0): NodeSpec {
  return {
    id,
    role: 'test',
    zone: 'z1',
    rack: 'r1',
    cpu: { cores: 4, speed: 1, costs: { default: { kind: 'fixed', meanMs: cpuMs } } },
    disk: { capacityBytes: 1e9, seekMs: 0.1, bandwidthBytesPerS: 5e8, syncMs: 1, queueDepth: 8, ...disk },
  };
}

export class Answer implements CallHandler {
  reply: DataReply | undefined;
  failure: CallFailure | undefined;
  call: CallId = 0;

  get ended(): boolean {
    return this.reply !== undefined || this.failure !== undefined;
  }

  onReply(_tag: number, response: Message): void {
    this.reply = response as DataReply;
  }

  onCallFailed(_tag: number, failure: CallFailure): void {
    this.failure = failure;
  }
}
