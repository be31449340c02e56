import type { Action } from './action.ts';
import type { Attempts, Goal } from './attempts.ts';
import type { Cluster, Member, Replica } from './cluster.ts';

/**
 * Each node leads some partitions of every topic.
 *
 * Source: `MinTopicLeadersPerBrokerGoal`, with all topics.
 */
export class TopicLeaders implements Goal {
  readonly #cluster: Cluster;
  readonly #least: number;

  constructor(cluster: Cluster, least: number) {
    this.#cluster = cluster;
    this.#least = least;
  }

  optimise(attempts: Attempts): void {
    const topics = new Set(this.#cluster.partitions.map(({ topic }) => topic));
    for (const member of this.#cluster.members)
      for (const topic of topics) if (member.ofTopic(topic).leaders < this.#least) this.#fill(member, topic, attempts);
  }

  wants({ replica, from }: Action): boolean {
    return from.ofTopic(replica.partition.topic).leaders > this.#least;
  }

  accepts(action: Action): boolean {
    const { replica } = action;
    if (action.kind !== 'swap') return this.#maySpare(replica);
    const { other } = action;
    const areAlike = replica.leads && other.leads && replica.partition.topic === other.partition.topic;
    return areAlike || (this.#maySpare(replica) && this.#maySpare(other));
  }

  /** Promotes the node's own replicas first, then moves leaders from the nodes with the most. */
  #fill(member: Member, topic: number, attempts: Attempts): void {
    const leaders = (of: Member) => of.ofTopic(topic).leaders;
    const replicasOf = (of: Member) => this.#cluster.movable(of).filter(({ partition }) => partition.topic === topic);
    for (const { partition, leads } of replicasOf(member)) {
      const [leader] = partition.replicas;
      if (!leads && leader !== undefined) attempts.handOver(leader, [member]);
      if (leaders(member) >= this.#least) return;
    }
    for (;;) {
      const givers = this.#cluster.members.filter((giver) => leaders(giver) > this.#least);
      givers.sort((a, b) => leaders(b) - leaders(a) || a.order - b.order);
      const isGiven = givers.some((giver) =>
        replicasOf(giver).some((replica) => replica.leads && attempts.move(replica, [member]) !== undefined),
      );
      if (!isGiven || leaders(member) >= this.#least) return;
    }
  }

  #maySpare({ leads, member, partition }: Replica): boolean {
    return !leads || member.ofTopic(partition.topic).leaders > this.#least;
  }
}
