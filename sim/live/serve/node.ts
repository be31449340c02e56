import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../base/errors.ts';
import { PluginError } from '../../experiment/custom/plugin-error.ts';
import type { StoreEvent } from '../../store/events.ts';
import { LOG_VERSION } from '../../store/metadata/state/log-version.ts';
import type { Address } from '../host/connection.ts';
import { LiveHost } from '../host/host.ts';
import type { Access } from '../s3/access.ts';
import type { S3Options } from '../s3/endpoint.ts';
import { addressIn, type ClusterConfig, fixedDifferences, type NodeConfig, shown, withFirstCopies } from './config.ts';
import { claimFolder, lockFolder, readOwner, writeOwner } from './folders.ts';
import { MetadataLink, POLL_MS } from './metadata-link.ts';
import { AccessLogWriter } from './monitoring/access-log.ts';
import { answeringProbes, type ProcessStatusReply } from './monitoring/query-cluster.ts';
import { loadNativeChecksum } from './native-checksum.ts';
import { type Child, type Parent, runChild } from './node-process.ts';
import { Notices } from './notices.ts';
import { closeToOthers } from './permissions.ts';
import { ROLES, type RunningRole } from './roles.ts';

/** Entry point of a node's process. */

/** A node's local settings and the addresses of metadata, from which it gets the rest of its configuration. */
export interface NodeStart {
  readonly name: string;
  readonly listen: Address;
  readonly folder: string;
  readonly file: string;
  readonly secret: string | undefined;
  readonly s3: S3Options | undefined;
  readonly accessLog: string | undefined;
  readonly members: readonly NodeConfig[];
  /** For members of metadata, which must run before anybody can ask them. */
  readonly bootstrap: ClusterConfig | undefined;
}

export type NodeReport =
  | { readonly kind: 'ready' }
  | { readonly kind: 'log'; readonly line: string }
  | { readonly kind: 'start-failed'; readonly reason: string };

/**
 * Sent once a file that was edited while the cluster stood still is stored. Before that, metadata has an older
 * configuration.
 */
export interface Follow {
  readonly kind: 'follow';
}

runChild<NodeStart, NodeReport, Follow>((start, parent) =>
  runNode(start, parent).catch((error: unknown) => {
    parent.report({ kind: 'start-failed', reason: messageOf(error) });
    parent.exit(2);
    return { close: async () => {} };
  }),
);

async function runNode(start: NodeStart, parent: Parent<NodeReport>): Promise<Child<Follow>> {
  const { name, folder, file, listen, secret, s3 } = start;
  const log = (line: string) => parent.report({ kind: 'log', line });
  const link = new MetadataLink(name, start.members, secret);
  await lockFolder(folder, 'node');
  const bootstrap = start.bootstrap && withFirstCopies(start.bootstrap, readOwner(folder)?.config);
  let current = assignmentIn(bootstrap, name, 0) ?? (await nextAssignment(link, name));
  const startedWith = current.config;
  claimFolder(folder, name, startedWith);
  closeToOthers(folder);

  if (!(await loadNativeChecksum())) log('has no native CRC-32C for this machine, so large objects are slower');
  const { meter, accessLog, onAccess } = await startMonitoring(start, log);
  const stateNow = async (): Promise<ProcessStatusReply> => {
    const { usedBytes, capacityBytes, fileSystem } = host.disk;
    const requests = await meter?.counts();
    return { kind: 'process.state', name, logVersion: LOG_VERSION, usedBytes, capacityBytes, fileSystem, requests };
  };

  const notices = new Notices(log);
  const progress = new EventEmitter();
  let whyRestart: string | undefined;
  const host = new LiveHost({
    id: name,
    listen,
    secret,
    directory: folder,
    capacityBytes: current.node.capacity,
    hasReserve: current.node.role !== 'gateway',
    addressOf: (peer) => addressIn(current.config.nodes, peer),
    around: (service) => answeringProbes(service, stateNow),
    onListening: () => progress.emit('listening'),
    onTrace(event) {
      if (event.kind === 'lease') progress.emit('lease');
      notices.onEvent(event as StoreEvent);
    },
    onAborted(reason) {
      log(whyRestart ?? `failed: ${reason}`);
      parent.exit(whyRestart === undefined ? 1 : 0);
    },
  });
  process.on('uncaughtException', (error) =>
    host.abort(error instanceof PluginError ? error.message : (error.stack ?? String(error))),
  );
  const role = await ROLES[current.node.role](current.node, current.config, {
    host,
    file,
    s3: s3 && { ...s3, onAccess, onError: (error) => log(`S3: ${messageOf(error)}`) },
    listening: once(progress, 'listening'),
    registered: once(progress, 'lease'),
    checkConfig(text) {
      whyRestart = learnFirstValues(start, startedWith, JSON.parse(text));
      return whyRestart;
    },
  });
  void role.ready.then(() => parent.report({ kind: 'ready' }));

  const follow = async (): Promise<never> => {
    for (;;) {
      current = await nextAssignment(link, name, current.config);
      log(await applyAssignment(role, current, host.disk.capacityBytes));
    }
  };
  return {
    onCommand: follow,
    async close() {
      await role.close?.();
      await accessLog?.flushed();
      await host.close();
      notices.flush();
    },
  };
}

/**
 * A member with an empty folder has only its machine's file, which may have been edited since the cluster's first
 * start. The log begins with the first values, so the member notes them in its folder and starts again.
 *
 * @returns a line for the log, or undefined if the member runs with the first values.
 */
function learnFirstValues({ name, folder }: NodeStart, running: ClusterConfig, logged: ClusterConfig) {
  const values = fixedDifferences(logged, running).map(({ path, before }) => `${path} ${shown(before)}`);
  if (values.length === 0) return undefined;
  writeOwner(folder, name, logged);
  return `starts again, to read the log with the values of the cluster's first start: ${values.join(', ')}`;
}

/** Starts the request meter of an S3 endpoint and the access log, if the node has them. */
async function startMonitoring({ name, s3, accessLog: file }: NodeStart, log: (line: string) => void) {
  const meter = s3 && new (await import('./monitoring/request-meter.ts')).RequestMeter(name);
  const accessLog = file === undefined ? undefined : new AccessLogWriter(file, log);
  const onAccess = (access: Access) => {
    meter?.add(access);
    accessLog?.add(access);
  };
  return { meter, accessLog, onAccess };
}

/** A version of the cluster's configuration, and this node's entry in it. */
interface Assignment {
  readonly config: ClusterConfig;
  readonly node: NodeConfig;
  readonly version: number;
}

/** Applies a new configuration to the running node. Returns the outcome as a line for the log. */
async function applyAssignment(
  role: RunningRole,
  { node, config, version }: Assignment,
  capacityBytes: number,
): Promise<string> {
  try {
    const waiting = [
      ...(await role.reconfigure(node, config)),
      ...(node.capacity === capacityBytes ? [] : ['capacity']),
    ];
    const rest = `, except ${waiting.join(', ')}; these need a restart of the node: kill ${process.pid}`;
    return `uses configuration ${version}${waiting.length === 0 ? '' : rest}`;
  } catch (error) {
    return `keeps its settings, since configuration ${version} fails here: ${messageOf(error)}`;
  }
}

function assignmentIn(config: ClusterConfig | undefined, name: string, version: number): Assignment | undefined {
  const node = config?.nodes.find((each) => each.name === name);
  return config && node && { config, node, version };
}

/** Waits until metadata has a configuration that names the node and is not `known`. */
async function nextAssignment(link: MetadataLink, name: string, known?: ClusterConfig) {
  for (let seen = known; ; await sleep(POLL_MS)) {
    const stored = await link.stored();
    if (stored === undefined || stored.config === seen) continue;
    seen = stored.config;
    const next = assignmentIn(seen, name, stored.version);
    if (next !== undefined && JSON.stringify(seen) !== JSON.stringify(known)) return next;
  }
}
