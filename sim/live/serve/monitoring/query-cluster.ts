import { connect } from 'node:net';
import type { CallFailure, FileSystemSpace, Message, Service } from '../../../host.ts';
import type { AdminState } from '../../../store/messages/admin.ts';
import { type ClusterConfig, type NodeConfig, withRole } from '../config.ts';
import { callingNetwork, MetadataLink } from '../metadata-link.ts';
import type { RequestCounts } from './request-meter.ts';

/** Asks metadata and each process how they are, on the ports and with the secret that nodes use among themselves. */

/** The kind of the request that every process answers, whatever its role. */
const PROBE = 'process.probe';
const PROBE_LIMIT_MS = 2_000;

export interface ProcessStatusReply {
  readonly kind: 'process.state';
  readonly name: string;
  /** The version of the metadata log that its release knows. Releases before 0.12.0 send none. */
  readonly logVersion?: number;
  readonly usedBytes: number;
  readonly capacityBytes: number;
  readonly fileSystem?: FileSystemSpace | undefined;
  readonly requests: RequestCounts | undefined;
}

/** `rejected`: its port is open, but the call was cut off, as happens with another secret. */
export type Probed = ProcessStatusReply | { readonly kind: 'silent' | 'rejected' };

export interface ClusterSnapshot {
  /** What metadata stores; without a leader, what the caller knew. */
  readonly config: ClusterConfig;
  /** Undefined without a leader. */
  readonly state: AdminState | undefined;
  readonly processes: ReadonlyMap<string, Probed>;
}

/** The node's side: answers probes, and passes all else on. */
export function answeringProbes(service: Service, stateNow: () => Promise<ProcessStatusReply>): Service {
  return {
    onMessage: (message, from) => service.onMessage(message, from),
    onRequest(request, exchange) {
      if (request.kind === PROBE) void stateNow().then((state) => exchange.reply(state));
      else service.onRequest(request, exchange);
    },
  };
}

/** Ends within seconds, whichever nodes are down or hang. */
export async function queryCluster(known: ClusterConfig, secret: string | undefined): Promise<ClusterSnapshot> {
  const members = withRole(known, 'metadata');
  const link = new MetadataLink('status', members, secret);
  const askLeader = () => Promise.all([link.ask({ kind: 'admin.status' }), link.stored()]);
  const probeAll = (nodes: readonly NodeConfig[]) =>
    Promise.all(nodes.map(async (node) => [node.name, await probe(node, secret)] as const));
  try {
    const [first, ofMembers] = await Promise.all([askLeader(), probeAll(members)]);
    // Members that hang, or an election, may have used up the time of the first try.
    const hasMajority = ofMembers.filter(([, { kind }]) => kind === 'process.state').length > members.length / 2;
    const [reply, stored] = first.includes(undefined) && hasMajority ? await askLeader() : first;
    const config = stored?.config ?? known;
    const others = await probeAll(config.nodes.filter((node) => !members.some(({ name }) => name === node.name)));
    const state = reply?.kind === 'admin.state' ? reply : undefined;
    return { config, state, processes: new Map([...ofMembers, ...others]) };
  } finally {
    await link.close();
  }
}

async function probe(node: NodeConfig, secret: string | undefined): Promise<Probed> {
  const network = callingNetwork('status', [node], secret);
  const answer = await new Promise<Message | CallFailure>((resolve) => {
    const end = (_tag: number, result: Message | CallFailure) => resolve(result);
    network.call(node.name, { kind: PROBE }, PROBE_LIMIT_MS, { onReply: end, onCallFailed: end }, 0);
  });
  await network.close();
  if (typeof answer !== 'string') return isStateOf(node, answer) ? answer : { kind: 'silent' };
  return { kind: answer !== 'timeout' && (await isOpen(node)) ? 'rejected' : 'silent' };
}

function isStateOf({ name }: NodeConfig, answer: Message): answer is ProcessStatusReply {
  return answer.kind === 'process.state' && 'name' in answer && answer.name === name;
}

function isOpen({ address, port }: NodeConfig): Promise<boolean> {
  const socket = connect({ host: address, port, timeout: PROBE_LIMIT_MS / 2 });
  return new Promise<boolean>((resolve) => {
    for (const event of ['connect', 'error', 'timeout']) socket.on(event, () => resolve(event === 'connect'));
  }).finally(() => socket.destroy());
}
