import { type Action, flowOf } from './action.ts';
import type { Attempts, Goal } from './attempts.ts';
import { type Cluster, type Member, ofLeaders, type Replica, type Resource } from './cluster.ts';
import { ranked } from './transfers.ts';

/**
 * No node uses more of a resource than it may. One that does hands over leaders, then gives away replicas, the largest first.
 *
 * Source: `CapacityGoal`, for each of its four resources.
 */
export class Capacity implements Goal {
  readonly #cluster: Cluster;
  readonly #resource: Resource;
  readonly #most: number;

  /** @param most - Share of the disk, or the load of a node of weight 1. */
  constructor(cluster: Cluster, resource: Resource, most: number) {
    this.#cluster = cluster;
    this.#resource = resource;
    this.#most = most;
  }

  optimise(attempts: Attempts): void {
    for (const member of this.#cluster.members) {
      if (this.#isOver(member) && ofLeaders.has(this.#resource)) this.#handOver(member, attempts);
      if (this.#isOver(member)) this.#give(member, attempts);
    }
  }

  wants(action: Action): boolean {
    return this.accepts(action);
  }

  accepts(action: Action): boolean {
    if (action.kind === 'lead' && !ofLeaders.has(this.#resource)) return true;
    const flow = flowOf(action, this.#resource);
    const taker = flow < 0 ? action.from : action.to;
    return taker.load[this.#resource] + Math.abs(flow) < this.#limitOf(taker);
  }

  #handOver(member: Member, attempts: Attempts): void {
    for (const leader of this.#largestOf(member).filter(({ leads }) => leads)) {
      const followers = leader.partition.replicas.slice(1).map((each) => each.member);
      attempts.handOver(leader, this.#emptiestFirst(followers));
      if (!this.#isOver(member)) return;
    }
  }

  #give(member: Member, attempts: Attempts): void {
    const hasRoom = (other: Member) => other.load[this.#resource] < this.#limitOf(other);
    const takers = this.#emptiestFirst(this.#cluster.members.filter(hasRoom));
    for (const replica of this.#largestOf(member)) {
      attempts.move(replica, takers);
      if (!this.#isOver(member)) return;
    }
  }

  #largestOf(member: Member): Replica[] {
    return ranked(this.#cluster.movable(member), ({ load }) => -load[this.#resource]);
  }

  #emptiestFirst(members: Member[]): Member[] {
    return members.sort((a, b) => a.load[this.#resource] - b.load[this.#resource] || a.order - b.order);
  }

  #isOver(member: Member): boolean {
    return member.load[this.#resource] > this.#limitOf(member);
  }

  #limitOf({ capacity }: Member): number {
    return this.#most * capacity[this.#resource];
  }
}
