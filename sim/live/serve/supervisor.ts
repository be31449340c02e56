import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { UserError } from '../../base/errors.ts';
import { formatBytes } from '../../base/units.ts';
import { hostAndPort } from '../host/connection.ts';
import { type ClusterConfig, type NodeConfig, withRole } from './config.ts';
import { listenError } from './free-ports.ts';
import { bindingOf, localNodes, type Machine } from './machine.ts';
import type { Follow, NodeReport, NodeStart } from './node.ts';
import { type Exit, NodeProcess } from './node-process.ts';

export type NodeLogger = (source: string, line: string) => void;

/**
 * The pause before a restart doubles between these. A process that ran for longer than the longest begins with the
 * first again.
 */
const FIRST_PAUSE_MS = 250;
const MAX_PAUSE_MS = 30_000;

interface Planned {
  readonly node: NodeConfig;
  readonly start: NodeStart;
}

/** Keeps a process running for each of this machine's nodes. */
export class Supervisor {
  readonly #log: NodeLogger;
  readonly #nodes = new Map<string, SupervisedNode>();

  constructor(log: NodeLogger) {
    this.#log = log;
  }

  get nodes(): readonly SupervisedNode[] {
    return [...this.#nodes.values()];
  }

  /** Starts the members of metadata. @throws UserError if a port of any local node is taken. */
  async bootstrap(machine: Machine, config: ClusterConfig): Promise<void> {
    const planned = plan(machine, config);
    await checkPorts(planned);
    for (const each of planned) if (each.node.role === 'metadata') this.#add(each);
  }

  /** @throws UserError if an edit gives a local node a port that another program has. */
  checkNewPorts(machine: Machine, config: ClusterConfig, metricsPort: number | undefined): Promise<void> {
    const held = this.nodes.flatMap(({ planned: { start } }) => [start.listen.port, start.s3?.port]);
    return checkPorts(plan(machine, config), [...held, metricsPort]);
  }

  /** Starts and stops processes until they are those of the stored configuration. */
  async match(machine: Machine, config: ClusterConfig): Promise<void> {
    const planned = plan(machine, config);
    const bound = ({ start: { listen, folder, s3, accessLog } }: Planned) => ({ listen, folder, s3, accessLog });
    for (const [name, running] of this.#nodes) {
      const next = planned.find(({ node }) => node.name === name);
      if (next !== undefined && isDeepStrictEqual(bound(next), bound(running.planned))) running.planned = next;
      else {
        await running.stop();
        this.#nodes.delete(name);
        this.#log(
          name,
          next === undefined ? 'stopped; its folder is kept' : 'restarts with its new port, folder or S3 settings',
        );
      }
    }
    for (const each of planned) (this.#nodes.get(each.node.name) ?? this.#add(each)).follow();
  }

  /** Gateways first: their open requests need the others. */
  async stop(): Promise<void> {
    for (const node of this.nodes) node.retire();
    await Promise.all(this.nodes.map((node) => node.planned.node.role === 'gateway' && node.stop()));
    await Promise.all(this.nodes.map((node) => node.stop()));
  }

  #add(planned: Planned): SupervisedNode {
    const node = new SupervisedNode(planned, (line) => this.#log(planned.node.name, line));
    this.#nodes.set(planned.node.name, node);
    return node;
  }
}

export class SupervisedNode {
  planned: Planned;
  ready = false;
  /** Why its last process could not start. */
  failure: string | undefined;
  readonly #log: (line: string) => void;
  readonly #process: NodeProcess<NodeStart, NodeReport, Follow>;
  #follows = false;
  #retired = false;
  #startedMs = 0;
  #pauseMs = FIRST_PAUSE_MS;
  #restart: NodeJS.Timeout | undefined;

  constructor(planned: Planned, log: (line: string) => void) {
    this.planned = planned;
    this.#log = log;
    this.#process = new NodeProcess({
      entry: 'sim/live/serve/node.ts',
      name: planned.node.name,
      start: () => this.planned.start,
      onReport: (report) => this.#onReport(report),
      onExit: (exit) => this.#onExit(exit),
    });
    this.#start();
  }

  follow(): void {
    if (!this.#follows) this.#process.send({ kind: 'follow' });
    this.#follows = true;
  }

  /** No more restarts. */
  retire(): void {
    this.#retired = true;
    clearTimeout(this.#restart);
  }

  stop(): Promise<void> {
    this.retire();
    return this.#process.stop();
  }

  #start(): void {
    this.#startedMs = performance.now();
    this.#follows = false;
    this.#process.start();
  }

  #onReport(report: NodeReport): void {
    if (report.kind === 'log') this.#log(report.line);
    else if (report.kind === 'start-failed') {
      this.failure = report.reason;
      this.#log(`cannot start: ${report.reason}`);
    } else {
      const { node, start } = this.planned;
      const capacity = node.role === 'data' ? `, capacity ${formatBytes(node.capacity, 1024)}` : '';
      this.ready = true;
      this.#log(
        `serves at ${hostAndPort(start.listen)}, pid ${this.#process.pid}, zone ${node.zone}${capacity}, in ${start.folder}`,
      );
    }
  }

  #onExit({ code, signal }: Exit): void {
    this.ready = false;
    if (this.#retired) return;
    if (performance.now() - this.#startedMs > MAX_PAUSE_MS) this.#pauseMs = FIRST_PAUSE_MS;
    this.#log(`ended with ${signal ?? `exit code ${code}`}; restarts in ${this.#pauseMs / 1_000} s`);
    this.#restart = setTimeout(() => this.#start(), this.#pauseMs);
    this.#pauseMs = Math.min(2 * this.#pauseMs, MAX_PAUSE_MS);
  }
}

/** The ports of this machine's S3 endpoints, and of all nodes, since another supervisor may run them here. */
export function portsOf(machine: Machine, config: ClusterConfig): readonly number[] {
  return [...config.nodes, ...plan(machine, config).flatMap(({ start }) => start.s3 ?? [])].map(({ port }) => port);
}

function plan(machine: Machine, config: ClusterConfig): readonly Planned[] {
  const { file, data, secret, s3 } = machine;
  let s3Port = s3.port;
  return localNodes(machine, config).map((node) => {
    const { name, role, port } = node;
    const host = bindingOf(machine, node);
    const start = {
      name,
      file,
      secret,
      listen: { host, port },
      folder: resolve(data, node.folder),
      s3: role === 'gateway' ? { ...s3, host, port: s3Port++ } : undefined,
      accessLog: role === 'gateway' ? machine.accessLog : undefined,
      members: withRole(config, 'metadata'),
      bootstrap: role === 'metadata' ? config : undefined,
    };
    return { node, start };
  });
}

/** @param held - Ports that the running nodes listen on. */
async function checkPorts(planned: readonly Planned[], held: readonly (number | undefined)[] = []): Promise<void> {
  const wanted = planned.flatMap(({ start: { name, listen, s3 } }) => [
    { name, address: listen, setting: 'its port or basePort in the cluster file' },
    ...(s3 === undefined ? [] : [{ name: `S3 of ${name}`, address: s3, setting: '--port' }]),
  ]);
  const taken = new Set<string>();
  for (const { name, address, setting } of wanted) {
    const place = hostAndPort(address);
    const error = held.includes(address.port) ? undefined : await listenError(address.host, address.port);
    const code = taken.has(place) ? 'EADDRINUSE' : error?.code;
    taken.add(place);
    if (code === undefined) continue;
    const why = {
      EADDRINUSE: `the port is in use; change ${setting}`,
      EACCES: `the port needs privileges; change ${setting}`,
    }[code];
    throw new UserError(`${name} cannot listen at ${place}: ${why ?? `${code}; accepted: an address of this machine`}`);
  }
}
