import { EventEmitter, once, setMaxListeners } from 'node:events';
import { UserError } from '../../base/errors.ts';
import type { NodeId } from '../../host.ts';
import { NodeProcess } from '../serve/node-process.ts';
import type { Batch, ProcessCommand, ProcessStart, Report } from './protocol.ts';

/**
 * V8 learns nothing from code that has run only a few times, such as the constructors of a node. So the empty arrays of
 * each new node would have a layout that the compiled code does not expect, and that code would be discarded.
 */
const FLAGS = ['--no-lazy-feedback-allocation'];

export interface PooledProcess {
  readonly process: NodeProcess<ProcessStart, Report, ProcessCommand>;
  /** Emits the kind of each command that was carried out. */
  readonly done: EventEmitter;
  /** The node that it ran last, whose code it has compiled. */
  node?: NodeId;
  /** Undefined while it is a spare. */
  onBatch?: ((batch: Batch) => void) | undefined;
}

/** Processes that run the nodes of one cluster after another, and so keep the code that Node has compiled for them. */
export class ProcessPool {
  /** Aborted by an interrupt, or by a process that failed. */
  readonly signal: AbortSignal;
  readonly #failure = new AbortController();
  readonly #root: string;
  readonly #members: PooledProcess[] = [];

  constructor(root: string, interrupt: AbortSignal) {
    this.#root = root;
    this.signal = AbortSignal.any([interrupt, this.#failure.signal]);
    setMaxListeners(0, this.signal);
  }

  get living(): PooledProcess[] {
    return this.#members.filter(({ process }) => process.pid !== undefined);
  }

  /** The spare that ran this node before, or else any. */
  spareFor(id: NodeId): PooledProcess | undefined {
    const spares = this.living.filter(({ onBatch }) => onBatch === undefined);
    return spares.find(({ node }) => node === id) ?? spares[0];
  }

  /** Resolves when all of them have carried it out. */
  async ask(members: readonly PooledProcess[], command: ProcessCommand): Promise<void> {
    for (const { process } of members) process.send(command);
    await Promise.all(members.map(({ done }) => once(done, command.kind, { signal: this.signal })));
  }

  spawn(): PooledProcess {
    const fail = (reason: string) => this.#failure.abort(new UserError(`live ${member.node ?? 'process'}: ${reason}`));
    const member: PooledProcess = {
      done: new EventEmitter(),
      process: new NodeProcess({
        entry: 'sim/live/fidelity/entry.ts',
        name: 'evenkeel-live',
        flags: FLAGS,
        start: () => ({ root: this.#root }),
        onReport: (report) => {
          if (report.kind === 'done') member.done.emit(report.command);
          else if (report.kind === 'failed') fail(report.reason);
          else member.onBatch?.(report.batch);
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

  async close(): Promise<void> {
    this.#failure.abort();
    await Promise.all(this.#members.map(({ process }) => process.kill()));
  }
}
