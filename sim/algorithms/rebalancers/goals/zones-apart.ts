import type { Attempts, Goal } from './attempts.ts';
import type { Cluster } from './cluster.ts';

/**
 * The replicas of a partition must be in distinct zones. A replica that shares its zone moves to a zone without one.
 *
 * Source: `RackAwareGoal`.
 */
export class ZonesApart implements Goal {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  optimise(attempts: Attempts): void {
    for (const member of this.#cluster.members) {
      for (const replica of this.#cluster.movable(member)) {
        if (!replica.sharesZone(member)) continue;
        attempts.move(
          replica,
          this.#cluster.members.filter((to) => !replica.sharesZone(to)),
        );
      }
    }
  }

  wants(): boolean {
    return true;
  }

  /** Nothing may go to another zone that has the partition already, whatever the goals. */
  accepts(): boolean {
    return true;
  }
}
