import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterNode } from '../../experiment/cluster/components.ts';
import { DynamicTargetResolver } from '../../experiment/cluster/live-roles.ts';
import type { NodeId } from '../../host.ts';
import type { ProcessState } from '../../simulator/runtime.ts';
import type { PooledProcess, ProcessPool } from './process-pool.ts';
import { type Batch, type ClusterPlan, machineMs, type ProcessCommand } from './protocol.ts';

/** All that the processes reported, and what was done to them. */
export interface ClusterLog {
  readonly batches: (Batch & { readonly node: NodeId })[];
  readonly states: {
    readonly atMs: number;
    readonly node: NodeId;
    readonly state: ProcessState | 'lost';
    readonly mayRestart?: true;
  }[];
}

/**
 * A scenario's nodes and clients, each in a process on this machine. Processes for restarts and joins are loaded ahead,
 * so that a node returns when the scenario says, not half a second later.
 */
export class LiveCluster {
  readonly nodes: readonly ClusterNode[];
  readonly log: ClusterLog = { batches: [], states: [] };
  readonly roles = new DynamicTargetResolver();
  readonly #plan: ClusterPlan;
  readonly #pool: ProcessPool;
  readonly #current = new Map<NodeId, PooledProcess>();
  readonly #slowdowns = new Map<NodeId, readonly number[]>();

  constructor(nodes: readonly ClusterNode[], plan: ClusterPlan, pool: ProcessPool) {
    this.nodes = nodes;
    this.#plan = plan;
    this.#pool = pool;
  }

  get signal(): AbortSignal {
    return this.#pool.signal;
  }

  async start(spares: number): Promise<void> {
    const starting = this.nodes.filter(({ standby }) => !standby);
    for (let missing = starting.length + spares - this.#pool.living.length; missing > 0; missing--) this.#pool.spawn();
    await this.#pool.ask(this.#pool.living, { kind: 'load', plan: this.#plan });
    for (const { id } of starting) await this.boot(id);
  }

  /** Starts a node on its folder as it is, unless it runs. */
  async boot(id: NodeId): Promise<void> {
    const node = this.nodes.find((each) => each.id === id);
    if (node === undefined || this.stateOf(id) === 'up' || this.stateOf(id) === 'paused') return;
    this.#note(id, 'up');
    // A machine that lost power is a stopped process, which still holds the port.
    await this.#current.get(id)?.process.kill();
    this.signal.throwIfAborted();
    const member = this.#pool.spareFor(id) ?? this.#spawn();
    member.node = id;
    member.onBatch = (batch) => this.#onBatch(id, batch);
    this.#current.set(id, member);
    member.process.send({ kind: 'boot', node, slowdown: Math.max(1, ...(this.#slowdowns.get(id) ?? [])) });
  }

  /** Resolves when all clients have carried it out. */
  askClients(command: ProcessCommand): Promise<void> {
    return this.#pool.ask(this.#clients(), command);
  }

  sendToClient(command: ProcessCommand): void {
    this.#clients()[0]?.process.send(command);
  }

  stateOf(id: NodeId): ClusterLog['states'][number]['state'] {
    return this.log.states.findLast(({ node }) => node === id)?.state ?? 'down';
  }

  /** Peers of a killed process get resets. Those of a machine without power get silence, as from a stopped process. */
  crash(id: NodeId, isSilent: boolean, isForGood: boolean): void {
    const process = this.#current.get(id)?.process;
    if (isSilent) process?.pause();
    else void process?.kill();
    this.#note(id, 'down', !isForGood);
    if (isSilent && isForGood) this.#note(id, 'lost');
  }

  /** Peers see a crash and a restart, but the process keeps its compiled code. */
  async closeFor(id: NodeId, downMs: number): Promise<void> {
    const member = this.#current.get(id);
    if (member === undefined) return;
    await this.#pool.ask([member], { kind: 'close' });
    this.#note(id, 'down');
    this.#current.delete(id);
    member.onBatch = undefined;
    await sleep(downMs, undefined, { signal: this.signal });
    await this.#pool.ask([member], { kind: 'load', plan: this.#plan });
    await this.boot(id);
  }

  pause(id: NodeId): void {
    this.#current.get(id)?.process.pause();
    this.#note(id, 'paused');
  }

  resume(id: NodeId): void {
    if (this.stateOf(id) !== 'paused') return;
    this.#current.get(id)?.process.resume();
    this.#note(id, 'up');
  }

  /** The largest active factor applies. Returns a function that removes this one. */
  slowDisk(id: NodeId, factor: number): () => void {
    const change = (changed: (factors: readonly number[]) => readonly number[]) => {
      const factors = changed(this.#slowdowns.get(id) ?? []);
      this.#slowdowns.set(id, factors);
      this.#current.get(id)?.process.send({ kind: 'slow-disk', slowdown: Math.max(1, ...factors) });
    };
    change((factors) => [...factors, factor]);
    return () => change((factors) => factors.toSpliced(factors.indexOf(factor), 1));
  }

  /** Resolves when all running processes have carried it out. */
  askAll(command: ProcessCommand): Promise<void> {
    const running = [...this.#current].flatMap(([id, member]) => (this.stateOf(id) === 'up' ? [member] : []));
    return this.#pool.ask(running, command);
  }

  /** Gives the running processes back to the pool, and ends those that a fault has stopped. */
  async close(): Promise<void> {
    for (const [id, { process }] of this.#current) if (this.stateOf(id) !== 'up') await process.kill();
    const members = this.#pool.living;
    await this.#pool.ask(members, { kind: 'close' });
    for (const member of members) member.onBatch = undefined;
  }

  #clients(): PooledProcess[] {
    return this.nodes.flatMap(({ id, role }) => (role === 'client' ? (this.#current.get(id) ?? []) : []));
  }

  #spawn(): PooledProcess {
    const member = this.#pool.spawn();
    member.process.send({ kind: 'load', plan: this.#plan });
    return member;
  }

  #onBatch(node: NodeId, batch: Batch): void {
    this.log.batches.push({ ...batch, node });
    for (const [, event] of batch.events) this.roles.onEvent(node, event);
  }

  #note(node: NodeId, state: ProcessState | 'lost', mayRestart = false): void {
    this.log.states.push({ atMs: machineMs(), node, state, ...(mayRestart && { mayRestart }) });
  }
}
