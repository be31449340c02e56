import type { Action } from './action.ts';
import type { Attempts, Goal } from './attempts.ts';
import type { Cluster, Member } from './cluster.ts';
import { Counts } from './counts.ts';
import { countsAround } from './limits.ts';

/** Bounds on the permitted gap between a node's replicas of a topic and the mean. */
const leastGap = 2;
const mostGap = 40;

/**
 * Each node has about as many replicas of a topic as the others.
 *
 * Source: `TopicReplicaDistributionGoal`. As there, a node that has never had any of a topic is not given any for being under the limit.
 */
export class TopicDistribution implements Goal {
  readonly #cluster: Cluster;
  readonly #topics = new Map<number, Counts>();

  constructor(cluster: Cluster, factor: number) {
    this.#cluster = cluster;
    for (const { topic } of cluster.partitions) {
      if (this.#topics.has(topic)) continue;
      const count = (member: Member) => member.ofTopic(topic).replicas;
      this.#topics.set(topic, new Counts(cluster, count, limits(cluster.mean(count), factor)));
    }
  }

  optimise(attempts: Attempts): void {
    for (const member of this.#cluster.members) {
      for (const topic of [...member.topics.keys()].sort((a, b) => a - b)) {
        const counts = this.#topics.get(topic);
        const replicasOf = (each: Member) =>
          this.#cluster.movable(each).filter(({ partition }) => partition.topic === topic);
        if (counts?.isOver(member)) counts.relieve(member, replicasOf(member), attempts);
        else if (counts?.isUnder(member) && this.#cluster.mayFill(member)) counts.fill(member, replicasOf, attempts);
      }
    }
  }

  wants(action: Action): boolean {
    return this.accepts(action);
  }

  accepts(action: Action): boolean {
    const { kind, replica, from, to } = action;
    if (kind === 'lead') return true;
    const { topic } = replica.partition;
    if (kind === 'move') return this.#mayGo(topic, from, to);
    const { topic: back } = action.other.partition;
    return topic === back || (this.#mayGo(topic, from, to) && this.#mayGo(back, to, from));
  }

  #mayGo(topic: number, from: Member, to: Member): boolean {
    const counts = this.#topics.get(topic);
    return counts === undefined || (counts.hasRoom(to) && counts.hasSpare(from));
  }
}

function limits(mean: number, factor: number): readonly [number, number] {
  const [least, most] = countsAround(mean, factor);
  const [below, above] = [Math.floor(mean), Math.ceil(mean)];
  return [
    Math.max(0, below - mostGap, Math.min(least, below - leastGap)),
    Math.max(above + leastGap, Math.min(most, above + mostGap)),
  ];
}
