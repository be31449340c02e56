import type { Boot, Message, NodeId, RandomStream, TraceEvent } from '../host.ts';
import type { DiskContent } from './disk/disk-content.ts';
import type { DiskCorrupter } from './disk/disk-damage.ts';
import type { CrashMode, InjectedRefusalEvent, ProcessLifecycleEvent, SilentDiskFaultEvent } from './events.ts';
import { Fabric, type MessageCounts, SEND_COST_OVERLAY } from './fabric.ts';
import type { Kernel } from './kernel/kernel.ts';
import type { NetworkLocation } from './links.ts';
import { type Outage, SimulatedNode } from './node.ts';
import { SharedHost } from './shared-host.ts';
import { SimulatedHost, type WorldAccess } from './simulated-host.ts';
import { type NetworkSpec, type NodeSpec, parseNetworkSpec, parseNodeSpec, type SharedHostSpec } from './spec.ts';

/** Receives everything that components and the simulator report, in order. */
export type TraceListener = (node: NodeId, event: TraceEvent) => void;

/** The simulated cluster: nodes, the network between them, and the processes that come and go on them. */
export class World {
  readonly kernel: Kernel;
  readonly fabric: Fabric;
  readonly #trace: TraceListener;
  readonly #nodes: SimulatedNode[] = [];
  readonly #byId = new Map<NodeId, SimulatedNode>();
  readonly #places = new Places();
  readonly #hostSpec: SharedHostSpec | undefined;
  readonly #hosts: SharedHost[] = [];
  readonly #surroundings: WorldAccess;

  /** @throws Error if the network's description is not acceptable, naming the field. */
  constructor(kernel: Kernel, network: NetworkSpec, trace: TraceListener, hosts?: SharedHostSpec) {
    this.#hostSpec = hosts;
    this.kernel = kernel;
    this.fabric = new Fabric(kernel, parseNetworkSpec(network));
    this.#trace = trace;
    const nowhere = nodeNowhere(kernel);
    this.#surroundings = {
      kernel,
      fabric: this.fabric,
      find: (id) => this.#byId.get(id) ?? nowhere,
      trace,
      abort: (node, reason) => this.#end(node, 'process', 'abort', reason, this.kernel.nowMs > node.supervisedUntilMs),
    };
  }

  /**
   * Sets up a machine. Its process starts with {@link start}; `boot` is called then and at each restart.
   *
   * @throws Error if the id is taken or the description is not acceptable, naming the field.
   */
  addNode(spec: NodeSpec, boot: Boot): SimulatedNode {
    if (this.#byId.has(spec.id)) throw new Error(`node ${JSON.stringify(spec.id)}: a node of this id exists already`);
    const place = this.#places.of(this.#hostSpec?.single ? { ...spec, host: 'single' } : spec);
    if (this.#hostSpec !== undefined)
      this.#hosts[place.machine] ??= new SharedHost(this.#hostSpec, this.kernel.stream(`host:${spec.id}`));
    const node = new SimulatedNode(this.kernel, parseNodeSpec(spec), boot, place, this.#hosts[place.machine]);
    const { overlays } = this.fabric;
    if (spec.cpu.send !== undefined && !overlays.active.includes(SEND_COST_OVERLAY)) overlays.add(SEND_COST_OVERLAY);
    this.#nodes.push(node);
    this.#byId.set(node.id, node);
    return node;
  }

  /** Starts the process of a node that has none, on the disk as it is. False if it runs already. */
  start(id: NodeId): boolean {
    const node = this.node(id);
    if (node.running) return false;
    node.life++;
    node.incarnation++;
    node.hasStarted = true;
    node.running = true;
    node.aborted = false;
    node.outages.clear();
    node.machineUp = true;
    this.#report(node, { kind: 'process-started', incarnation: node.incarnation });
    node.boot(new SimulatedHost(this.#surroundings, node));
    if (node.pauses.size > 0) this.pause(id);
    return true;
  }

  /** The same as {@link start}: the next incarnation, on what the crash left on the disk. */
  restart(id: NodeId): boolean {
    return this.start(id);
  }

  /**
   * Ends the process, and in mode `machine` the machine with it. Its timers, calls and exchanges vanish, and unsynced
   * writes are lost or torn. In mode `process` peers with an open call to it get `reset`, and its own calls are
   * aborted, as far as the network delivers the notice. In mode `machine` peers get no notice. False if no process
   * runs.
   */
  crash(id: NodeId, how: Outage): boolean {
    const node = this.node(id);
    if (!node.running) {
      // Losing the machine after the process still silences the refusals, and empties the cache.
      if (how.mode === 'machine') {
        node.machineUp = false;
        node.disk.cache?.lose();
      }
      if (how.forGood) this.#report(node, { kind: 'restart-cancelled' });
      return false;
    }
    this.#end(node, how.mode, 'crash', 'crashed', how.forGood);
    return true;
  }

  /**
   * Crashes a node and keeps it down, whether it runs or not. Of overlapping outages, the latest end counts.
   *
   * @returns The function that ends this outage; undefined for a standby node, which is not in the cluster yet.
   */
  holdDown(id: NodeId, how: Outage): (() => void) | undefined {
    const node = this.node(id);
    if (node.life === 0) return undefined;
    const outage = { ...how };
    node.outages.add(outage);
    // The fault that made the process abort must not restart it.
    node.aborted = false;
    this.crash(id, outage);
    return () => {
      if (outage.forGood || !node.outages.delete(outage)) return;
      node.machineUp = [...node.outages].every(({ mode }) => mode === 'process');
      if (node.outages.size === 0) this.restart(id);
    };
  }

  /** Ends a node's outages that have no end of their own, as a new machine in its place does. */
  endLastingOutages(id: NodeId): void {
    const { outages } = this.node(id);
    for (const outage of outages) if (outage.forGood) outages.delete(outage);
  }

  /** Like {@link holdDown}, for a pause. A process that is down is suspended as soon as it restarts. */
  holdPaused(id: NodeId): (() => void) | undefined {
    const { life, pauses } = this.node(id);
    if (life === 0) return undefined;
    const pause = Symbol();
    pauses.add(pause);
    this.pause(id);
    return () => {
      if (pauses.delete(pause) && pauses.size === 0) this.resume(id);
    };
  }

  /** Suspends the process; its events wait. False unless it is running. */
  pause(id: NodeId): boolean {
    const node = this.node(id);
    if (node.state !== 'up') return false;
    if (!node.stalled) node.gate.close(this.kernel.nowMs);
    node.stalled = false;
    this.#report(node, { kind: 'process-paused' });
    return true;
  }

  /** Resumes a suspended process, and delivers its waiting events in order. False unless it is suspended. */
  resume(id: NodeId): boolean {
    const node = this.node(id);
    if (node.state !== 'paused') return false;
    this.#report(node, { kind: 'process-resumed' });
    node.gate.open(this.kernel.nowMs);
    return true;
  }

  /** The machine gets a new disk: all that the old one held is gone. Its process must have ended. */
  wipeDisk(id: NodeId): void {
    const node = this.node(id);
    if (node.running) throw new Error(`${id}: its process still runs; a disk is wiped after a crash only`);
    this.#report(node, { kind: 'disk-wiped', files: node.disk.wipe() });
  }

  /**
   * The machine gets a copy of what is durable on another's disk, in place of all that it had. Its process must have
   * ended.
   */
  replaceDisk(id: NodeId, donor: NodeId): void {
    this.wipeDisk(id);
    this.node(id).disk.restore(this.node(donor).disk.image());
  }

  imageOf(id: NodeId): NodeImage {
    const { disk, incarnation } = this.node(id);
    return { id, content: disk.image(), incarnation };
  }

  /** Puts an image back into its node, whose process must have ended. @returns what was there. */
  swapDisk({ id, content, incarnation }: NodeImage, to: 'older' | 'original'): NodeImage {
    const node = this.node(id);
    const before = this.imageOf(id);
    node.disk.restore(content);
    node.incarnation = incarnation;
    node.machine++;
    this.#report(node, { kind: 'disk-swapped', to });
    return before;
  }

  /**
   * A new machine takes the name: its disk is empty, and it counts its starts from 1. The old one's process must have
   * ended.
   */
  replaceMachine(id: NodeId): void {
    this.wipeDisk(id);
    const node = this.node(id);
    node.pauses.clear();
    node.incarnation = 0;
    node.machine++;
  }

  /** Harms durable bytes, in a file that `wanted` accepts. False if nothing durable is there. */
  damageDisk(id: NodeId, damage: DiskCorrupter, random: RandomStream, wanted: (file: string) => boolean): boolean {
    const node = this.node(id);
    const places = node.disk.damage(damage, random, wanted);
    for (const place of places) this.#report(node, { kind: 'disk-corrupted', ...place });
    return places.length > 0;
  }

  /** @throws Error if there is no such node. */
  node(id: NodeId): SimulatedNode {
    const node = this.#byId.get(id);
    if (node === undefined)
      throw new Error(`no node ${JSON.stringify(id)}; known: ${this.#nodes.map((n) => n.id).join(', ')}`);
    return node;
  }

  has(id: NodeId): boolean {
    return this.#byId.has(id);
  }

  /** All nodes, in the order in which they were added. */
  nodes(): readonly SimulatedNode[] {
    return this.#nodes;
  }

  /** Messages so far: sent = delivered + in flight + dropped. */
  messages(): MessageCounts {
    return this.fabric.counts();
  }

  #end(node: SimulatedNode, mode: CrashMode, cause: 'crash' | 'abort', reason: string, forGood = false): void {
    const machineUp = mode === 'process';
    const { incarnation } = node;
    node.life++;
    node.running = false;
    node.stalled = false;
    node.aborted = cause === 'abort';
    node.machineUp = machineUp;
    node.service = undefined;
    node.cpu.reset();
    node.disk.crash(machineUp);
    for (const call of [...node.calls]) call.callerEnded(machineUp);
    for (const peer of this.#nodes) {
      for (const call of peer.calls) call.serverEnded(node, machineUp);
    }
    // Messages that waited for a stopped process count as dropped, and callers are refused.
    node.gate.open(this.kernel.nowMs);
    this.#report(node, { kind: 'process-ended', incarnation, mode, cause, reason, ...(forGood && { forGood }) });
  }

  reportChangedSectors(node: SimulatedNode): void {
    this.#report(node, { kind: 'disk-sectors' });
  }

  reportRefusal(node: SimulatedNode, request: Message): void {
    this.#report(node, { kind: 'request-refused', request });
  }

  #report(node: SimulatedNode, event: ProcessLifecycleEvent | SilentDiskFaultEvent | InjectedRefusalEvent): void {
    this.#trace(node.id, event);
  }
}

/** Numbers zones, racks and machines in the order in which they are first seen. */
class Places {
  readonly #numbers = new Map<string, number>();

  of({ id, zone, rack, host }: NodeSpec): NetworkLocation {
    const machine = host === undefined ? ['node', id] : ['host', host];
    return {
      zone: this.#number(['zone', zone]),
      rack: this.#number(['rack', zone, rack]),
      machine: this.#number(machine),
    };
  }

  #number(name: readonly string[]): number {
    const key = JSON.stringify(name);
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    const number = this.#numbers.size;
    this.#numbers.set(key, number);
    return number;
  }
}

/** A placeholder for names that are not in the cluster: a machine without a process. */
function nodeNowhere(kernel: Kernel): SimulatedNode {
  const spec: NodeSpec = {
    id: '?',
    role: 'nowhere',
    zone: '?',
    rack: '?',
    cpu: { cores: 1, speed: 1, costs: { default: { kind: 'fixed', meanMs: 0 } } },
    disk: { capacityBytes: 1, seekMs: 0, bandwidthBytesPerS: 1, syncMs: 0, queueDepth: 1 },
  };
  return new SimulatedNode(kernel, spec, () => {}, { zone: -1, rack: -1, machine: -1 });
}

/** A backup of a node. Like a copy of a real node's folder, it includes the count of starts. */
interface NodeImage {
  readonly id: NodeId;
  readonly content: DiskContent;
  readonly incarnation: number;
}
