import type { Action } from './action.ts';
import type { Attempts, Goal } from './attempts.ts';
import type { Cluster, Member } from './cluster.ts';
import { Counts } from './counts.ts';
import { countsAround } from './limits.ts';
import { ranked } from './transfers.ts';

/**
 * Each node has about as many replicas as the others. The smallest ones move.
 *
 * Source: `ReplicaDistributionGoal`.
 */
export class ReplicaDistribution implements Goal {
  readonly #cluster: Cluster;
  readonly #counts: Counts;

  constructor(cluster: Cluster, factor: number) {
    const count = ({ replicas }: Member) => replicas.size;
    this.#cluster = cluster;
    this.#counts = new Counts(cluster, count, countsAround(cluster.mean(count), factor));
  }

  optimise(attempts: Attempts): void {
    const smallest = (member: Member) => ranked(this.#cluster.movable(member), ({ load }) => load.disk);
    for (const member of this.#cluster.members) {
      if (this.#counts.isOver(member)) this.#counts.relieve(member, smallest(member), attempts);
      else if (this.#counts.isUnder(member) && this.#cluster.mayFill(member))
        this.#counts.fill(member, smallest, attempts);
    }
  }

  wants(action: Action): boolean {
    return this.accepts(action);
  }

  accepts({ kind, from, to }: Action): boolean {
    return kind !== 'move' || (this.#counts.hasRoom(to) && this.#counts.hasSpare(from));
  }
}
