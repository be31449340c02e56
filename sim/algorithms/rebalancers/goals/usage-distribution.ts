import { type Action, flowOf, type Goal, type GoalActions } from './attempts.ts';
import { type GoalCluster, type GoalNode, type GoalResource, ofLeaders, type Replica } from './cluster.ts';
import { around } from './limits.ts';
import { type BalanceMetric, exchange, give, ranked, take } from './transfers.ts';

/**
 * Keeps each node's utilisation of a resource near the mean. A node over the limit hands over leaders, then gives
 * replicas away, the largest first, and at last exchanges them for smaller ones; a node under it does the contrary.
 *
 * Source: `ResourceDistributionGoal`, for each of its four resources.
 */
export class UsageDistribution implements Goal {
  readonly #cluster: GoalCluster;
  readonly #resource: GoalResource;
  /** Load by capacity. */
  readonly #lower: number;
  readonly #upper: number;
  readonly #scale: BalanceMetric;

  constructor(cluster: GoalCluster, resource: GoalResource, factor: number) {
    this.#cluster = cluster;
    this.#resource = resource;
    const mean = cluster.total(({ load }) => load[resource]) / cluster.total(({ capacity }) => capacity[resource]);
    const [lower, upper] = around(factor);
    this.#lower = mean * lower;
    this.#upper = mean * upper;
    this.#scale = {
      of: (member) => member.usage(resource),
      hasRoom: (member) => member.load[resource] < this.#most(member),
      hasSpare: (member) => member.load[resource] > this.#least(member),
      lastGivesFirst: true,
    };
  }

  optimise(attempts: GoalActions): void {
    const { members, isFilling } = this.#cluster;
    for (const member of isFilling ? members.filter(({ node }) => node.joining) : members) {
      if (this.#isOver(member)) this.#relieve(member, attempts);
      else if (this.#isUnder(member)) this.#fill(member, attempts);
    }
  }

  wants(action: Action): boolean {
    return (action.kind !== 'swap' || flowOf(action, this.#resource) !== 0) && this.#keepsWithin(action);
  }

  accepts(action: Action): boolean {
    if (action.kind === 'lead' && !ofLeaders.has(this.#resource)) return true;
    const flow = flowOf(action, this.#resource);
    if (action.kind === 'swap' && flow === 0) return true;
    const [giver, taker] = flow < 0 ? [action.to, action.from] : [action.from, action.to];
    const areWithin = !this.#isUnder(giver) && !this.#isOver(taker);
    return areWithin ? this.#keepsWithin(action) : this.#bringsCloser(action);
  }

  #relieve(member: GoalNode, attempts: GoalActions): void {
    const cluster = this.#cluster;
    const isEnough = () => !this.#isOver(member);
    const largest = (replicas: readonly Replica[]) => {
      const all = ranked(replicas, (replica) => -this.#loadOf(replica));
      const idle = all.findIndex((replica) => this.#loadOf(replica) === 0);
      return idle < 0 ? all : all.slice(0, idle);
    };
    const leaders = cluster.movable(member).filter(({ leads }) => leads);
    const isRelieved =
      (ofLeaders.has(this.#resource) &&
        give(cluster, this.#scale, largest(leaders), (leader, to) => attempts.handOver(leader, to), isEnough)) ||
      give(cluster, this.#scale, largest(cluster.movable(member)), (each, to) => attempts.move(each, to), isEnough);
    if (isRelieved) return;
    const own = () => this.#largestOf(member, 0);
    const most = this.#loadOf(own()[0]);
    const partners = cluster.members.filter((other) => this.#scale.hasRoom(other) && other.replicas.size > 0);
    const smaller = (other: GoalNode) => this.#smallestOf(other).filter((replica) => this.#loadOf(replica) < most);
    exchange(partners, (a, b) => this.#compare(a, b), own, smaller, attempts, isEnough);
  }

  #fill(member: GoalNode, attempts: GoalActions): void {
    const cluster = this.#cluster;
    const isEnough = () => !this.#isUnder(member);
    const largest = (giver: GoalNode) => this.#largestOf(giver, 0);
    const isFilled =
      (ofLeaders.has(this.#resource) &&
        take(cluster, this.#scale, largest, (leader) => attempts.handOver(leader, [member]), isEnough)) ||
      take(cluster, this.#scale, largest, (replica) => attempts.move(replica, [member]), isEnough);
    if (isFilled) return;
    const own = () => this.#smallestOf(member);
    const least = this.#loadOf(own()[0]);
    const partners = cluster.members.filter((other) => this.#scale.hasSpare(other));
    const larger = (other: GoalNode) => this.#largestOf(other, least);
    exchange(partners, (a, b) => this.#compare(b, a), own, larger, attempts, isEnough);
  }

  #compare(a: GoalNode, b: GoalNode): number {
    return a.usage(this.#resource) - b.usage(this.#resource) || a.order - b.order;
  }

  #largestOf(member: GoalNode, least: number): Replica[] {
    const replicas = this.#cluster.movable(member).filter((replica) => this.#loadOf(replica) > least);
    return replicas.sort((a, b) => this.#loadOf(b) - this.#loadOf(a));
  }

  #smallestOf(member: GoalNode): Replica[] {
    return [...this.#cluster.movable(member)].sort((a, b) => this.#loadOf(a) - this.#loadOf(b));
  }

  #loadOf(replica: Replica | undefined): number {
    return replica?.load[this.#resource] ?? 0;
  }

  #most({ capacity }: GoalNode): number {
    return capacity[this.#resource] * this.#upper;
  }

  #least({ capacity }: GoalNode): number {
    return capacity[this.#resource] * this.#lower;
  }

  #isOver(member: GoalNode): boolean {
    return member.load[this.#resource] > this.#most(member);
  }

  #isUnder(member: GoalNode): boolean {
    return member.load[this.#resource] < this.#least(member);
  }

  #keepsWithin(action: Action): boolean {
    const flow = flowOf(action, this.#resource);
    const [giver, taker] = flow < 0 ? [action.to, action.from] : [action.from, action.to];
    const amount = Math.abs(flow);
    return (
      taker.load[this.#resource] + amount <= this.#most(taker) &&
      giver.load[this.#resource] - amount >= this.#least(giver)
    );
  }

  #bringsCloser(action: Action): boolean {
    const { from, to } = action;
    const flow = flowOf(action, this.#resource);
    const before = from.usage(this.#resource) - to.usage(this.#resource);
    const after = before - flow / from.capacity[this.#resource] - flow / to.capacity[this.#resource];
    return Math.abs(after) < Math.abs(before);
  }
}
