import { flowOf, type Goal, type GoalActions } from './attempts.ts';
import { type GoalCluster, type GoalNode, type GoalResource, ofLeaders, type Replica } from './cluster.ts';
import type { GoalLimits } from './limits.ts';
import { ranked } from './transfers.ts';

/**
 * The replicas of a partition must be in distinct zones. A replica that shares its zone moves to a zone without one.
 *
 * Source: `RackAwareGoal`.
 */
export function zonesApart(cluster: GoalCluster): Goal {
  const oneOfEachZone = [...new Map(cluster.members.map((member) => [member.node.zone, member])).values()];
  return {
    optimise(attempts) {
      for (const member of cluster.members) {
        for (const replica of cluster.movable(member)) {
          if (!replica.sharesZone(member) || oneOfEachZone.every((other) => replica.sharesZone(other))) continue;
          const takers = cluster.members.filter((to) => !replica.sharesZone(to));
          attempts.move(replica, takers);
        }
      }
    },
    // `GoalActions` already refuses moves into a zone that has the partition.
    accepts: () => true,
  };
}

/**
 * Each node leads some partitions of every topic.
 *
 * Source: `MinTopicLeadersPerBrokerGoal`, with all topics.
 */
export function topicLeaders(cluster: GoalCluster, { minTopicLeaders: least }: GoalLimits): Goal {
  const maySpare = ({ leads, member, partition }: Replica) => !leads || member.ofTopic(partition.topic).leaders > least;

  /** Promotes the node's own replicas first, then moves leaders from the nodes with the most. */
  function fill(member: GoalNode, topic: number, attempts: GoalActions): void {
    const leaders = (of: GoalNode) => of.ofTopic(topic).leaders;
    const replicasOf = (of: GoalNode) => cluster.movable(of).filter(({ partition }) => partition.topic === topic);
    for (const { partition, leads } of replicasOf(member)) {
      const [leader] = partition.replicas;
      if (!leads && leader !== undefined) attempts.handOver(leader, [member]);
      if (leaders(member) >= least) return;
    }
    for (;;) {
      const givers = cluster.members.filter((giver) => leaders(giver) > least);
      givers.sort((a, b) => leaders(b) - leaders(a) || a.order - b.order);
      const isGiven = givers.some((giver) =>
        replicasOf(giver).some((replica) => replica.leads && attempts.move(replica, [member]) !== undefined),
      );
      if (!isGiven || leaders(member) >= least) return;
    }
  }

  return {
    optimise(attempts) {
      const topics = new Set(cluster.partitions.map(({ topic }) => topic));
      for (const member of cluster.members)
        for (const topic of topics) if (member.ofTopic(topic).leaders < least) fill(member, topic, attempts);
    },
    wants: ({ replica, from }) => from.ofTopic(replica.partition.topic).leaders > least,
    accepts(action) {
      const { replica } = action;
      if (action.kind !== 'swap') return maySpare(replica);
      const { other } = action;
      const areAlike = replica.leads && other.leads && replica.partition.topic === other.partition.topic;
      return areAlike || (maySpare(replica) && maySpare(other));
    },
  };
}

/**
 * No node has more replicas than it may.
 *
 * Source: `ReplicaCapacityGoal`.
 */
export function replicaCapacity(cluster: GoalCluster, { maxReplicasPerNode }: GoalLimits): Goal {
  const emptiestFirst = (a: GoalNode, b: GoalNode) => a.replicas.size - b.replicas.size || a.order - b.order;
  const isOver = ({ replicas }: GoalNode) => replicas.size > maxReplicasPerNode;
  return {
    optimise(attempts) {
      for (const member of cluster.members.filter(isOver))
        for (const replica of cluster.movable(member))
          if (isOver(member)) attempts.move(replica, cluster.members.toSorted(emptiestFirst));
    },
    accepts: ({ kind, to }) => kind !== 'move' || to.replicas.size < maxReplicasPerNode,
  };
}

/**
 * No node uses more of a resource than it may. One that does hands over leaders, then gives away replicas, the largest
 * first.
 *
 * Source: `CapacityGoal`, for each of its four resources.
 *
 * @param limit - Share of the disk, or the load of a node of weight 1.
 */
export function capacity(cluster: GoalCluster, resource: GoalResource, limit: number): Goal {
  const limitOf = (member: GoalNode) => limit * member.capacity[resource];
  const isOver = (member: GoalNode) => member.load[resource] > limitOf(member);
  const largestOf = (member: GoalNode) => ranked(cluster.movable(member), ({ load }) => -load[resource]);
  const emptiestFirst = (a: GoalNode, b: GoalNode) => a.load[resource] - b.load[resource] || a.order - b.order;
  return {
    optimise(attempts) {
      for (const member of cluster.members) {
        if (!isOver(member)) continue;
        const leaders = ofLeaders.has(resource) ? largestOf(member).filter(({ leads }) => leads) : [];
        for (const leader of leaders)
          if (isOver(member)) attempts.handOver(leader, leader.partition.followers().sort(emptiestFirst));
        const takers = cluster.members.filter((other) => other.load[resource] < limitOf(other)).sort(emptiestFirst);
        for (const replica of largestOf(member)) if (isOver(member)) attempts.move(replica, takers);
      }
    },
    accepts(action) {
      if (action.kind === 'lead' && !ofLeaders.has(resource)) return true;
      const flow = flowOf(action, resource);
      const taker = flow < 0 ? action.from : action.to;
      return taker.load[resource] + Math.abs(flow) < limitOf(taker);
    },
  };
}
