import type { Action } from './action.ts';
import type { Attempts, Goal } from './attempts.ts';
import type { Cluster, Member } from './cluster.ts';

/**
 * No node leads partitions to which much more is written than to those of others. Only leadership is handed over.
 *
 * Source: `LeaderBytesInDistributionGoal`. As there, the mean knows no capacities, the margin is not applied, and leaders are tried in
 * the order of partitions, because the original looks up its sort key under a wrong name.
 */
export class LeaderInflow implements Goal {
  readonly #cluster: Cluster;
  readonly #most: number;

  constructor(cluster: Cluster, factor: number) {
    this.#cluster = cluster;
    this.#most = cluster.mean(({ ledIn }) => ledIn) * factor;
  }

  optimise(attempts: Attempts): void {
    const isOver = (member: Member) => member.ledIn > this.#most;
    for (const member of this.#cluster.members.filter(isOver)) {
      for (const leader of this.#cluster.movable(member)) {
        if (!isOver(member)) break;
        const followers = leader.partition.replicas.slice(1).map((each) => each.member);
        if (leader.leads)
          attempts.handOver(
            leader,
            followers.sort((a, b) => a.ledIn - b.ledIn),
          );
      }
    }
  }

  wants(action: Action): boolean {
    return this.accepts(action);
  }

  /** A swap counts in full though only one of the two may lead. */
  accepts(action: Action): boolean {
    const { replica, from, to } = action;
    const other = action.kind === 'swap' ? action.other : undefined;
    if (!replica.leads && other?.leads !== true) return true;
    const flow = replica.load.networkIn - (other?.load.networkIn ?? 0);
    if (other !== undefined && from.ledIn - flow > this.#most) return false;
    return to.ledIn + flow <= this.#most;
  }
}
