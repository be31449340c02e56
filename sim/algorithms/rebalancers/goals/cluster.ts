import type { Traffic } from '../../cluster-map.ts';
import type { RebalanceView } from '../rebalancer.ts';
import type { Layout, LayoutNode, LayoutPartition } from '../shared/layout.ts';

/** `disk` is in bytes, the others are rates per second. `cpu` is counted in requests. */
export type GoalResource = 'disk' | 'cpu' | 'networkIn' | 'networkOut';
export type ResourceLoad = Readonly<Record<GoalResource, number>>;

/** Resources whose load moves with leadership. */
export const ofLeaders: ReadonlySet<GoalResource> = new Set(['cpu', 'networkOut']);

export class GoalNode {
  readonly node: LayoutNode;
  /** Index in the order of ids. */
  readonly order: number;
  /** Disk capacity is in bytes; the others are only known to be proportional to weight. */
  readonly capacity: ResourceLoad;
  readonly load = { disk: 0, cpu: 0, networkIn: 0, networkOut: 0 };
  readonly replicas = new Set<Replica>();
  /** Cache of its movable replicas, in order; undefined if stale. */
  movable: readonly Replica[] | undefined;
  /** Replicas and leaders by topic. Entries stay after a topic has left the node. */
  readonly topics = new Map<number, { replicas: number; leaders: number }>();
  leaders = 0;
  /** The node's outbound traffic if it led all its partitions. */
  potentialOut = 0;
  /** Inbound traffic of the partitions that it leads. */
  ledIn = 0;

  constructor(node: LayoutNode, order: number) {
    this.node = node;
    this.order = order;
    const { weight, capacityBytes } = node;
    this.capacity = { disk: capacityBytes, cpu: weight, networkIn: weight, networkOut: weight };
  }

  /** Load by capacity. */
  usage(resource: GoalResource): number {
    return this.load[resource] / this.capacity[resource];
  }

  ofTopic(topic: number): { readonly replicas: number; readonly leaders: number } {
    return this.topics.get(topic) ?? { replicas: 0, leaders: 0 };
  }
}

export class Replica {
  readonly partition: GoalPartition;
  /** Where it is before anything is moved. */
  readonly origin: GoalNode;
  member: GoalNode;
  load: ResourceLoad;

  constructor(partition: GoalPartition, origin: GoalNode, load: ResourceLoad) {
    this.partition = partition;
    this.origin = origin;
    this.member = origin;
    this.load = load;
  }

  get leads(): boolean {
    return this.partition.replicas[0] === this;
  }

  /** Whether another replica of the partition is in the member's zone. */
  sharesZone({ node }: GoalNode): boolean {
    return this.partition.replicas.some((each) => each !== this && each.member.node.zone === node.zone);
  }

  /** Whether the partition would span no fewer zones if this replica moved there. */
  keepsZones(to: GoalNode): boolean {
    return !this.sharesZone(to) || this.sharesZone(this.member);
  }
}

export class GoalPartition {
  readonly layout: LayoutPartition;
  readonly topic: number;
  /** Whether it moved for balance within the hysteresis. */
  readonly movedLately: boolean;
  /** The partition's position within its topic. */
  readonly place: number;
  /** The leader first. */
  readonly replicas: Replica[] = [];
  /** The leader before any change. */
  firstLeader: Replica | undefined;
  /** Outbound traffic of all its replicas. */
  out = 0;

  constructor(layout: LayoutPartition, topicSize: number) {
    this.movedLately = layout.barredFrom !== undefined;
    this.layout = layout;
    this.topic = topicSize === 0 ? 0 : Math.floor(layout.number / topicSize);
    this.place = topicSize === 0 ? layout.number : layout.number % topicSize;
  }

  followers(): GoalNode[] {
    return this.replicas.slice(1).map(({ member }) => member);
  }

  on(member: GoalNode): Replica | undefined {
    return this.replicas.find((replica) => replica.member === member);
  }
}

/**
 * The cluster as Cruise Control models it: replicas can be moved at will, and any number of times, before a plan is
 * made of the outcome.
 */
export class GoalCluster {
  /** Joining and active nodes, sorted by id. */
  readonly members: readonly GoalNode[];
  readonly partitions: readonly GoalPartition[];
  /** While there are new nodes, only they receive replicas. */
  readonly isFilling: boolean;
  /** Whether clients read from leaders: the first replicas serve more than twice as much as others do. */
  readonly hasLeaders: boolean;
  readonly #layout: Layout;

  /** @param topicSize - This many neighbouring partitions are a topic; 0: all of them. */
  constructor(view: RebalanceView, layout: Layout, topicSize: number) {
    this.#layout = layout;
    const all = new Map(layout.nodes.map((node, order) => [node, new GoalNode(node, order)]));
    this.members = [...all.values()].filter(({ node }) => node.belongs);
    this.isFilling = this.members.some(({ node }) => node.joining);
    const served = { first: 0, others: 0, followers: 0 };
    this.partitions = layout.partitions.map((each, at) => {
      const { traffic = [], readers = [] } = view.partitions[at] ?? {};
      const partition = new GoalPartition(each, topicSize);
      for (const [place, owner] of each.owners.entries()) {
        const load = loadOf(each.bytes, traffic[place]);
        const origin = all.get(owner);
        if (origin === undefined) continue;
        partition.replicas.push(new Replica(partition, origin, load));
        partition.out += load.networkOut;
        if (place === 0) served.first += load.cpu;
        else served.others += load.cpu;
        if (place > 0) served.followers += 1;
      }
      partition.firstLeader = partition.replicas[0];
      for (const replica of partition.replicas) this.#put(replica, 1);
      for (const [place, id] of readers.entries()) {
        const reader = this.members.find(({ node }) => node.id === id);
        if (reader !== undefined) add(reader, loadOf(0, traffic[each.owners.length + place]), 1);
      }
      return partition;
    });
    const { first, others, followers } = served;
    this.hasLeaders = first * followers > 2 * others * this.partitions.length;
  }

  total(of: (member: GoalNode) => number): number {
    return this.members.reduce((sum, member) => sum + of(member), 0);
  }

  mean(of: (member: GoalNode) => number): number {
    return this.total(of) / this.members.length;
  }

  /** Whether it may receive replicas for being underfull. */
  mayFill({ node }: GoalNode): boolean {
    return node.joining || !this.isFilling;
  }

  /** The member's movable replicas, in the default order. */
  movable(member: GoalNode): readonly Replica[] {
    const mayLeave = ({ partition: { layout, movedLately } }: Replica) =>
      layout.open && !(movedLately && member.node.joining);
    member.movable ??= [...member.replicas].filter(mayLeave).sort(byPlace);
    return member.movable;
  }

  crowds({ partition, origin }: Replica, to: GoalNode): boolean {
    return this.#layout.crowds({ partition: partition.layout, from: origin.node, to: to.node });
  }

  mayHandOver({ layout, movedLately }: GoalPartition): boolean {
    return this.hasLeaders && !movedLately && this.#layout.mayPrefer(layout);
  }

  move(replica: Replica, to: GoalNode): void {
    this.#put(replica, -1);
    replica.member = to;
    this.#put(replica, 1);
  }

  /** Makes `newLeader` the leader, swapping its load with the old leader's. */
  lead(newLeader: Replica): void {
    const { replicas } = newLeader.partition;
    const [leader] = replicas;
    if (leader === undefined || leader === newLeader) return;
    for (const each of [leader, newLeader]) this.#put(each, -1);
    replicas[replicas.indexOf(newLeader)] = leader;
    replicas[0] = newLeader;
    const before = leader.load;
    leader.load = { ...before, cpu: newLeader.load.cpu, networkOut: newLeader.load.networkOut };
    newLeader.load = { ...newLeader.load, cpu: before.cpu, networkOut: before.networkOut };
    for (const each of [leader, newLeader]) this.#put(each, 1);
  }

  #put(replica: Replica, times: 1 | -1): void {
    const { member, partition, load, leads } = replica;
    if (times === 1) member.replicas.add(replica);
    else member.replicas.delete(replica);
    member.movable = undefined;
    add(member, load, times);
    member.potentialOut += times * partition.out;
    const { replicas, leaders } = member.ofTopic(partition.topic);
    member.topics.set(partition.topic, { replicas: replicas + times, leaders: leaders + (leads ? times : 0) });
    if (!leads) return;
    member.leaders += times;
    member.ledIn += times * load.networkIn;
  }
}

function byPlace(a: Replica, b: Replica): number {
  const one = a.partition;
  const other = b.partition;
  return one.place - other.place || a.origin.order - b.origin.order || one.topic - other.topic;
}

function loadOf(disk: number, traffic?: Traffic): ResourceLoad {
  const { requestsPerS = 0, bytesPerS = 0, writtenBytesPerS = 0 } = traffic ?? {};
  return { disk, cpu: requestsPerS, networkIn: writtenBytesPerS, networkOut: bytesPerS - writtenBytesPerS };
}

function add({ load }: GoalNode, { disk, cpu, networkIn, networkOut }: ResourceLoad, times: 1 | -1): void {
  load.disk += times * disk;
  load.cpu += times * cpu;
  load.networkIn += times * networkIn;
  load.networkOut += times * networkOut;
}
