import { rackName } from '../../base/names.ts';
import type { Resource, Role } from '../../notices/resources.ts';
import type { LongRunRecord, ModelledLoad, NodeRecord, ResourceRecord, RunRecord } from '../schema.ts';
import { isRunning, nodeRuns } from './peers.ts';

/** What the run map draws as a row: a node with the busier of its processor and its disk, a link or an uplink. */
export interface Device {
  /** A node's id, or `link of HOST`. */
  readonly id: string;
  readonly kind: 'node' | 'link' | 'uplink';
  /** Null for an uplink, and for a link that several roles share. */
  readonly role: Role | null;
  /** Whether it is a data node, or the link of one. */
  readonly hasData: boolean;
  /** The node, host or rack, by the user's name. */
  readonly name: string;
  /** The ids of the nodes that use it. */
  readonly nodes: readonly string[];
  /** How many devices of its kind and role there are. Those are its peers, and a record leaves out the idle links. */
  readonly poolSize: number;
  /** Its utilisation in each bucket, from 0 to 1. A link counts in the direction that is busier at the time. */
  readonly busy: readonly number[];
  /** The mean length of its queue, where that is measured. */
  readonly queue?: readonly number[];
  runs(bucket: number): boolean;
}

/** A device of a long run, whose flows tell the clients' share of its time from that of copying. */
export interface ModelledDevice extends Device {
  readonly clients: readonly number[];
  readonly copying: readonly number[];
}

/** The devices of a run, and the time axis of their series. */
export interface DeviceLoads<Each extends Device = Device> {
  readonly widthMs: number;
  readonly endMs: number;
  readonly devices: readonly Each[];
}

type Measured = Pick<RunRecord, 'scenario' | 'buckets' | 'nodes' | 'resources'>;

/** The devices of an ordinary run, or of a long run's window. */
export function measuredDevices({ scenario, buckets, nodes, resources = [] }: Measured): DeviceLoads {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const ofNodes = [...Map.groupBy(nodes, ({ role }) => role).values()].flatMap((pool) =>
    pool.map((node) => deviceOfNode(node, pool.length)),
  );
  const links = Map.groupBy(resources, ({ resource, owner }) => linkId(resource, owner));
  const ofLinks = [...links].flatMap(([id, directions]): Device[] => {
    const [first] = directions;
    if (first?.resource !== 'link' && first?.resource !== 'uplink') return [];
    const { resource: kind, role, owner: name, owners: poolSize, utilisation } = first;
    const users = first.nodes.flatMap((user) => byId.get(user) ?? []);
    const busy = utilisation.map((_, i) => Math.max(...directions.map((each) => each.utilisation[i] ?? 0)));
    const runs = (bucket: number) => users.some((node) => nodeRuns(node, bucket));
    const hasData = kind === 'link' && users.some((node) => node.role === 'data');
    return [{ id, kind, role, hasData, name, nodes: first.nodes, poolSize, busy, runs }];
  });
  return { widthMs: buckets.widthMs, endMs: scenario.durationMs, devices: [...ofNodes, ...ofLinks] };
}

function deviceOfNode(node: NodeRecord, poolSize: number): Device {
  const { id, name = id, role, series } = node;
  const runs = (bucket: number) => nodeRuns(node, bucket);
  return {
    id,
    kind: 'node',
    role,
    hasData: role === 'data',
    name,
    nodes: [id],
    poolSize,
    busy: series.utilisation,
    queue: series.queueMean,
    runs,
  };
}

/** Many parts of a report read them, and 1,000 disks have a million values. */
const known = new WeakMap<ModelledLoad, { holdings: LongRunRecord['holdings']; loads: DeviceLoads<ModelledDevice> }>();

/** The disks, links and uplinks of the data nodes over a whole long run. */
export function modelledDevices(load: ModelledLoad, holdings: LongRunRecord['holdings']): DeviceLoads<ModelledDevice> {
  const earlier = known.get(load);
  if (earlier !== undefined && earlier.holdings === holdings) return earlier.loads;
  const loads = devicesOfFlows(load, holdings);
  known.set(load, { holdings, loads });
  return loads;
}

function devicesOfFlows(load: ModelledLoad, holdings: LongRunRecord['holdings']): DeviceLoads<ModelledDevice> {
  const { widthMs, endMs } = load;
  const states = new Map(holdings?.nodes.map(({ id, state }) => [id, state]));
  const samples = load.requestsPerS.map((_, i) => holdings?.atMs.findLastIndex((ms) => ms <= (i + 0.5) * widthMs) ?? 0);
  const disks = load.disks.map(({ id, name, zone, rack, host, ...percents }) => {
    const shares = sharesOf(percents);
    const state = states.get(id);
    // States are sampled more coarsely than the load, so a disk that works counts as running.
    const runs = (i: number) => state === undefined || (shares.busy[i] ?? 0) > 0 || isRunning(state[samples[i] ?? 0]);
    const device = {
      id,
      kind: 'node',
      role: 'data',
      hasData: true,
      name,
      nodes: [id],
      poolSize: load.disks.length,
      runs,
    } as const;
    return { device: { ...device, ...shares }, link: host, uplink: rackName({ zone, rack }) };
  });
  const users = { link: Map.groupBy(disks, ({ link }) => link), uplink: Map.groupBy(disks, ({ uplink }) => uplink) };
  const links = [...Map.groupBy(load.links, ({ resource, name }) => linkId(resource, name))].flatMap(
    ([id, [first, second = first]]): ModelledDevice[] => {
      if (first === undefined || second === undefined) return [];
      const { resource: kind, name } = first;
      const behind = (users[kind].get(name) ?? []).map(({ device }) => device);
      const totalAt = ({ clients, copying }: Percents, i: number) => (clients[i] ?? 0) + (copying[i] ?? 0);
      const partOf = (part: keyof Percents) =>
        first[part].map((percent, i) => (totalAt(second, i) > totalAt(first, i) ? (second[part][i] ?? 0) : percent));
      return [
        {
          id,
          kind,
          role: kind === 'link' ? 'data' : null,
          hasData: kind === 'link',
          name,
          nodes: behind.map((disk) => disk.id),
          poolSize: users[kind].size,
          ...sharesOf({ clients: partOf('clients'), copying: partOf('copying') }),
          runs: (bucket) => behind.some((disk) => disk.runs(bucket)),
        },
      ];
    },
  );
  return { widthMs, endMs, devices: [...disks.map(({ device }) => device), ...links] };
}

/** Flows model the disks and links of data nodes, and uplinks. Only a window measures processors and other roles. */
export function isModelledByFlows({ kind, hasData }: Device, resource: Resource | undefined): boolean {
  return kind === 'uplink' || (hasData && resource !== 'cpu');
}

type Percents = Pick<ModelledLoad['disks'][number], 'clients' | 'copying'>;

function sharesOf({ clients, copying }: Percents): Pick<ModelledDevice, 'busy' | 'clients' | 'copying'> {
  return {
    busy: clients.map((percent, i) => Math.min(100, percent + (copying[i] ?? 0)) / 100),
    clients: clients.map((percent) => percent / 100),
    copying: copying.map((percent) => percent / 100),
  };
}

function linkId(resource: ResourceRecord['resource'], owner: string): string {
  return `${resource} of ${owner}`;
}
