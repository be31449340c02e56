import { type ChildProcess, spawn } from 'node:child_process';
import { refuseWindows, v8FlagsIfSupported } from '../../experiment/platform.ts';
import { nodeArguments } from '../../installation.ts';

/** How a process ended. */
export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** Whether `stop` or `kill` ended it. */
  readonly requested: boolean;
}

export interface ProcessOptions<Start, Report> {
  /** A file that calls `runChild`, as `cli/package/build.mjs` lists it. */
  readonly entry: string;
  /** Shows in the list of processes. */
  readonly name: string;
  /** More flags for V8. */
  readonly flags?: readonly string[];
  /** Called at each start. Sent over a pipe, so it may hold secrets. */
  start(): Start;
  onReport(report: Report): void;
  onExit?(exit: Exit): void;
}

const STOP_LIMIT_MS = 10_000;
/**
 * V8 counts bodies as growth of the heap, and lets a small heap grow by only 8 MB: a gateway would run a full
 * collection every 150 requests. Young objects are too few to be worth waiting for helper threads. The memory reducer,
 * which shrinks the heap of a quiet process, also discards the optimized code of its hot functions, and the next load
 * would pay for compiling them again.
 */
const GC_FLAGS = ['--heap-growing-percent=300', '--no-parallel-scavenge', '--no-memory-reducer'];

/** The parent's handle on the process of one node, across its restarts. Messages are structured clones. */
export class NodeProcess<Start extends object, Report, Command extends object = never> {
  readonly #options: ProcessOptions<Start, Report>;
  #child: ChildProcess | undefined;
  #ended: Promise<void> = Promise.resolve();
  #requested = false;
  #guard: ChildProcess | undefined;

  constructor(options: ProcessOptions<Start, Report>) {
    refuseWindows('a cluster of real processes', 'its nodes sync folders');
    this.#options = options;
  }

  /** Undefined while no process runs. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Does nothing while a process runs. */
  start(): void {
    if (this.#child !== undefined) return;
    const options = this.#options;
    const flags = v8FlagsIfSupported([...GC_FLAGS, ...(options.flags ?? [])]);
    // Detached, it gets no Ctrl-C from the terminal: the parent decides the order of stopping.
    const child = spawn(process.execPath, [...flags, ...nodeArguments(options.entry), options.name], {
      stdio: ['ignore', 2, 2, 'ipc'],
      serialization: 'advanced',
      detached: true,
    });
    this.#child = child;
    this.#requested = false;
    child.on('message', (report) => options.onReport(report as Report));
    // A failed spawn or send is followed by `close`.
    child.on('error', () => {});
    this.#ended = new Promise((resolve) => {
      child.on('close', (code, signal) => {
        this.#child = undefined;
        this.#dismissGuard();
        options.onExit?.({ code, signal, requested: this.#requested });
        resolve();
      });
    });
    if (child.connected) child.send(options.start());
  }

  send(command: Command): void {
    if (this.#child?.connected) this.#child.send(command);
  }

  pause(): void {
    if (this.pid === undefined) return;
    // A paused process cannot notice that its parent died. This shell then reads the end of its input, and wakes it.
    this.#guard ??= spawn('sh', ['-c', `read _; kill -CONT ${this.pid}`], {
      stdio: ['pipe', 'ignore', 'ignore'],
      detached: true,
    });
    this.#child?.kill('SIGSTOP');
  }

  resume(): void {
    this.#child?.kill('SIGCONT');
    this.#dismissGuard();
  }

  /** A crash. Resolves when the process is gone. */
  kill(): Promise<void> {
    return this.#end('SIGKILL');
  }

  /** A clean stop; a process that takes too long is killed. */
  async stop(): Promise<void> {
    this.resume();
    const limit = setTimeout(() => this.kill(), STOP_LIMIT_MS);
    await this.#end('SIGTERM');
    clearTimeout(limit);
  }

  #end(signal: NodeJS.Signals): Promise<void> {
    this.#requested = true;
    this.#child?.kill(signal);
    return this.#ended;
  }

  #dismissGuard(): void {
    this.#guard?.kill('SIGKILL');
    this.#guard = undefined;
  }
}

/** What runs in a child process. */
export interface Child<Command = never> {
  onCommand?(command: Command): void;
  close(): Promise<void>;
}

export interface Parent<Report> {
  report(report: Report): void;
  /** Ends this process once its reports are sent. */
  exit(code: number): void;
}

/** The child's side of {@link NodeProcess}. Commands wait until `begin` is done. The process ends with its parent. */
export function runChild<Start, Report, Command = never>(
  begin: (start: Start, parent: Parent<Report>) => Child<Command> | Promise<Child<Command>>,
): void {
  let sent: Promise<unknown> = Promise.resolve();
  const parent: Parent<Report> = {
    report(report) {
      sent = new Promise((resolve) => process.send?.(report, undefined, undefined, resolve));
    },
    exit: (code) => void sent.then(() => process.exit(code)),
  };
  let starting: Promise<Child<Command>> | undefined;
  let running: Child<Command> | undefined;
  let stopping = false;
  process.on('message', (message) => {
    if (starting !== undefined) return void starting.then((child) => child.onCommand?.(message as Command));
    starting = Promise.resolve(begin(message as Start, parent));
    void starting.then((child) => {
      running = child;
    });
  });
  const stop = async (): Promise<void> => {
    if (stopping) return;
    stopping = true;
    await running?.close();
    parent.exit(0);
  };
  process.on('SIGTERM', stop).on('SIGINT', stop);
  process.on('disconnect', () => process.exit(1));
  if (!process.connected) process.exit(1);
}
