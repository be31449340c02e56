import type { Goal, GoalActions } from './attempts.ts';
import type { GoalCluster, GoalNode, Replica } from './cluster.ts';
import { countsAround, type GoalLimits } from './limits.ts';
import { type BalanceMetric, give, ranked, take } from './transfers.ts';

/**
 * Each node has about as many replicas as the others. The smallest ones move.
 *
 * Source: `ReplicaDistributionGoal`.
 */
export function replicaDistribution(cluster: GoalCluster, { replicaBalance }: GoalLimits): Goal {
  const count = ({ replicas }: GoalNode) => replicas.size;
  const counts = new Counts(cluster, count, countsAround(cluster.mean(count), replicaBalance));
  const smallest = (member: GoalNode) => ranked(cluster.movable(member), ({ load }) => load.disk);
  return {
    optimise(attempts) {
      for (const member of cluster.members) {
        if (counts.isOver(member)) counts.relieve(member, smallest(member), attempts);
        else if (counts.isUnder(member) && cluster.mayFill(member)) counts.fill(member, smallest, attempts);
      }
    },
    accepts: ({ kind, from, to }) => kind !== 'move' || counts.allows(from, to),
  };
}

/**
 * Each node leads about as many partitions as the others. Leadership is handed over, which copies nothing; leaders move
 * where that is not enough.
 *
 * Source: `LeaderReplicaDistributionGoal`.
 */
export function leaderDistribution(cluster: GoalCluster, { leaderBalance }: GoalLimits): Goal {
  const count = ({ leaders }: GoalNode) => leaders;
  const counts = new Counts(cluster, count, countsAround(cluster.mean(count), leaderBalance));
  const ledBy = (member: GoalNode) => cluster.movable(member).filter(({ leads }) => leads);
  return {
    optimise(attempts) {
      for (const member of cluster.members) {
        if (counts.isOver(member)) {
          for (const leader of ledBy(member)) {
            const followers = leader.partition.followers().sort((a, b) => a.order - b.order);
            if (counts.isOver(member)) attempts.handOver(leader, followers);
          }
          if (counts.isOver(member)) counts.relieve(member, ledBy(member), attempts);
        } else if (counts.isUnder(member)) {
          for (const { partition, leads } of cluster.movable(member)) {
            const [leader] = partition.replicas;
            if (counts.isUnder(member) && !leads && leader !== undefined) attempts.handOver(leader, [member]);
          }
          if (counts.isUnder(member)) counts.fill(member, ledBy, attempts);
        }
      }
    },
    accepts(action) {
      const back = action.kind === 'swap' && action.other.leads;
      if (action.replica.leads === back) return true;
      return back ? counts.allows(action.to, action.from) : counts.allows(action.from, action.to);
    },
  };
}

/** Bounds on the permitted gap between a node's replicas of a topic and the mean. */
const leastGap = 2;
const mostGap = 40;

/**
 * Each node has about as many replicas of a topic as the others.
 *
 * Source: `TopicReplicaDistributionGoal`. As there, a node that has never had any of a topic is not given any for being
 * under the limit.
 */
export function topicDistribution(cluster: GoalCluster, { topicBalance: factor }: GoalLimits): Goal {
  const topics = new Map<number, Counts>();
  for (const { topic } of cluster.partitions) {
    if (topics.has(topic)) continue;
    const count = (member: GoalNode) => member.ofTopic(topic).replicas;
    topics.set(topic, new Counts(cluster, count, topicBounds(cluster.mean(count), factor)));
  }
  const mayGo = (topic: number, from: GoalNode, to: GoalNode) => topics.get(topic)?.allows(from, to) ?? true;
  return {
    optimise(attempts) {
      for (const member of cluster.members) {
        for (const topic of [...member.topics.keys()].sort((a, b) => a - b)) {
          const counts = topics.get(topic);
          const replicasOf = (each: GoalNode) =>
            cluster.movable(each).filter(({ partition }) => partition.topic === topic);
          if (counts?.isOver(member)) counts.relieve(member, replicasOf(member), attempts);
          else if (counts?.isUnder(member) && cluster.mayFill(member)) counts.fill(member, replicasOf, attempts);
        }
      }
    },
    accepts(action) {
      const { kind, replica, from, to } = action;
      if (kind === 'lead') return true;
      const { topic } = replica.partition;
      if (kind === 'move') return mayGo(topic, from, to);
      const { topic: back } = action.other.partition;
      return topic === back || (mayGo(topic, from, to) && mayGo(back, to, from));
    },
  };
}

function topicBounds(mean: number, factor: number): readonly [number, number] {
  const [least, most] = countsAround(mean, factor);
  const below = Math.floor(mean);
  const above = Math.ceil(mean);
  return [
    Math.max(0, below - mostGap, Math.min(least, below - leastGap)),
    Math.max(above + leastGap, Math.min(most, above + mostGap)),
  ];
}

/** How many of something each node should have, and how to get there by moving replicas. */
class Counts implements BalanceMetric {
  readonly of: (member: GoalNode) => number;
  readonly #cluster: GoalCluster;
  readonly #least: number;
  readonly #most: number;

  constructor(cluster: GoalCluster, of: (member: GoalNode) => number, [least, most]: readonly [number, number]) {
    this.#cluster = cluster;
    this.of = of;
    this.#least = least;
    this.#most = most;
  }

  hasRoom(member: GoalNode): boolean {
    return this.of(member) < this.#most;
  }

  hasSpare(member: GoalNode): boolean {
    return this.of(member) > this.#least;
  }

  allows(from: GoalNode, to: GoalNode): boolean {
    return this.hasRoom(to) && this.hasSpare(from);
  }

  isOver(member: GoalNode): boolean {
    return this.of(member) > this.#most;
  }

  isUnder(member: GoalNode): boolean {
    return this.of(member) < this.#least;
  }

  /** Moves replicas off a node that has too many, as far as others have room. */
  relieve(member: GoalNode, replicas: readonly Replica[], attempts: GoalActions): void {
    const attempt = (replica: Replica, to: readonly GoalNode[]) => attempts.move(replica, to);
    give(this.#cluster, this, replicas, attempt, () => !this.isOver(member));
  }

  /** Moves replicas of others to a node that has too few, as far as they can spare them. */
  fill(member: GoalNode, replicasOf: (giver: GoalNode) => readonly Replica[], attempts: GoalActions): void {
    take(
      this.#cluster,
      this,
      replicasOf,
      (replica) => attempts.move(replica, [member]),
      () => !this.isUnder(member),
    );
  }
}
