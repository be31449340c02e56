import type { Action } from './action.ts';
import type { Attempts, Goal } from './attempts.ts';
import type { Cluster, Member } from './cluster.ts';
import { Counts } from './counts.ts';
import { countsAround } from './limits.ts';

/**
 * Each node leads about as many partitions as the others. Leadership is handed over, which copies nothing; leaders move where that is
 * not enough.
 *
 * Source: `LeaderReplicaDistributionGoal`.
 */
export class LeaderDistribution implements Goal {
  readonly #cluster: Cluster;
  readonly #counts: Counts;

  constructor(cluster: Cluster, factor: number) {
    const count = ({ leaders }: Member) => leaders;
    this.#cluster = cluster;
    this.#counts = new Counts(cluster, count, countsAround(cluster.mean(count), factor));
  }

  optimise(attempts: Attempts): void {
    for (const member of this.#cluster.members) {
      if (this.#counts.isOver(member)) {
        if (!this.#handOver(member, attempts)) this.#counts.relieve(member, this.#ledBy(member), attempts);
      } else if (this.#counts.isUnder(member) && !this.#takeOver(member, attempts))
        this.#counts.fill(member, (giver) => this.#ledBy(giver), attempts);
    }
  }

  wants(action: Action): boolean {
    return this.accepts(action);
  }

  accepts(action: Action): boolean {
    const back = action.kind === 'swap' && action.other.leads;
    if (action.replica.leads === back) return true;
    const [giver, taker] = back ? [action.to, action.from] : [action.from, action.to];
    return this.#counts.hasRoom(taker) && this.#counts.hasSpare(giver);
  }

  #ledBy(member: Member) {
    return this.#cluster.movable(member).filter(({ leads }) => leads);
  }

  /** @returns whether that was enough. */
  #handOver(member: Member, attempts: Attempts): boolean {
    for (const leader of this.#ledBy(member)) {
      const followers = leader.partition.replicas.slice(1).map((each) => each.member);
      attempts.handOver(
        leader,
        followers.sort((a, b) => a.order - b.order),
      );
      if (!this.#counts.isOver(member)) return true;
    }
    return false;
  }

  /** @returns whether that was enough. */
  #takeOver(member: Member, attempts: Attempts): boolean {
    for (const { partition, leads } of this.#cluster.movable(member)) {
      const [leader] = partition.replicas;
      if (!leads && leader !== undefined) attempts.handOver(leader, [member]);
      if (!this.#counts.isUnder(member)) return true;
    }
    return false;
  }
}
