import { EventEmitter, once, setMaxListeners } from 'node:events';
import type { ClusterNode } from '../experiment/cluster/components.ts';
import { LiveRoles } from '../experiment/cluster/live-roles.ts';
import { UserError } from '../experiment/user-error.ts';
import type { NodeId } from '../host.ts';
import { NodeProcess } from '../serve/node-process.ts';
import type { ProcessState } from '../simulator/node.ts';
import { type Batch, type Command, machineMs, type Report, type Start } from './protocol.ts';

/** All that the processes reported, and what was done to them. */
export interface ClusterLog {
  readonly batches: (Batch & { readonly node: NodeId })[];
  readonly states: { readonly atMs: number; readonly node: NodeId; readonly state: ProcessState | 'lost' }[];
}

interface Member {
  readonly process: NodeProcess<Start, Report, Command>;
  /** Emits the kind of each command that was carried out. */
  readonly done: EventEmitter;
  /** Undefined while it is a spare. */
  node?: NodeId;
}

/**
 * A scenario's nodes and clients, each in a process on this machine. Processes for restarts and joins are loaded ahead, so that
 * a node returns when the scenario says, not half a second later.
 */
export class LiveCluster {
  readonly nodes: readonly ClusterNode[];
  readonly log: ClusterLog = { batches: [], states: [] };
  readonly roles = new LiveRoles();
  /** Aborted by an interrupt, or by a process that failed. */
  readonly signal: AbortSignal;
  readonly #failure = new AbortController();
  readonly #start: Start;
  readonly #members: Member[] = [];
  readonly #current = new Map<NodeId, Member>();
  readonly #slowdowns = new Map<NodeId, readonly number[]>();

  constructor(nodes: readonly ClusterNode[], start: Start, interrupt: AbortSignal) {
    this.nodes = nodes;
    this.#start = start;
    this.signal = AbortSignal.any([interrupt, this.#failure.signal]);
    setMaxListeners(0, this.signal);
  }

  async start(spares: number): Promise<void> {
    const starting = this.nodes.filter(({ standby }) => !standby);
    const members = Array.from({ length: starting.length + spares }, () => this.#spawn());
    await Promise.all(members.map((member) => this.#ask(member, { kind: 'report' })));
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
    const member = this.#members.find((each) => each.node === undefined) ?? this.#spawn();
    member.node = id;
    this.#current.set(id, member);
    member.process.send({ kind: 'boot', node, slowdown: Math.max(1, ...(this.#slowdowns.get(id) ?? [])) });
  }

  /** Resolves when all clients have carried it out. */
  async askClients(command: Command): Promise<void> {
    await Promise.all(this.#clients().map((client) => this.#ask(client, command)));
  }

  sendToClient(command: Command): void {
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
    this.#note(id, 'down');
    if (isSilent && isForGood) this.#note(id, 'lost');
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
  async askAll(command: Command): Promise<void> {
    const running = [...this.#current].filter(([id]) => this.stateOf(id) === 'up');
    await Promise.all(running.map(([, member]) => this.#ask(member, command)));
  }

  async close(): Promise<void> {
    this.#failure.abort();
    await Promise.all(this.#members.map(({ process }) => process.kill()));
  }

  #clients(): Member[] {
    return this.nodes.flatMap(({ id, role }) => (role === 'client' ? (this.#current.get(id) ?? []) : []));
  }

  #ask({ process, done }: Member, command: Command): Promise<unknown> {
    process.send(command);
    return once(done, command.kind, { signal: this.signal });
  }

  #spawn(): Member {
    const fail = (reason: string) => this.#failure.abort(new UserError(`live ${member.node ?? 'process'}: ${reason}`));
    const member: Member = {
      done: new EventEmitter(),
      process: new NodeProcess({
        entry: 'sim/fidelity/entry.ts',
        name: 'evenkeel-live',
        start: () => this.#start,
        onReport: (report) => {
          if (report.kind === 'done') member.done.emit(report.command);
          else if (report.kind === 'failed') fail(report.reason);
          else if (member.node !== undefined) this.#onBatch(member.node, report.batch);
        },
        onExit: ({ requested, code, signal }) => {
          if (!requested) fail(`its process ended unexpectedly (${signal ?? `exit code ${code}`})`);
        },
      }),
    };
    this.#members.push(member);
    member.process.start();
    return member;
  }

  #onBatch(node: NodeId, batch: Batch): void {
    this.log.batches.push({ ...batch, node });
    for (const [, event] of batch.events) this.roles.onEvent(node, event);
  }

  #note(node: NodeId, state: ProcessState | 'lost'): void {
    this.log.states.push({ atMs: machineMs(), node, state });
  }
}
