import type { Action } from './action.ts';
import type { Attempts, Goal } from './attempts.ts';
import type { Cluster } from './cluster.ts';

/**
 * No node has more replicas than it may.
 *
 * Source: `ReplicaCapacityGoal`.
 */
export class ReplicaCapacity implements Goal {
  readonly #cluster: Cluster;
  readonly #most: number;

  constructor(cluster: Cluster, most: number) {
    this.#cluster = cluster;
    this.#most = most;
  }

  optimise(attempts: Attempts): void {
    const { members } = this.#cluster;
    for (const member of members) {
      if (member.replicas.size <= this.#most) continue;
      for (const replica of this.#cluster.movable(member)) {
        const takers = [...members].sort((a, b) => a.replicas.size - b.replicas.size || a.order - b.order);
        attempts.move(replica, takers);
        if (member.replicas.size <= this.#most) break;
      }
    }
  }

  wants(action: Action): boolean {
    return this.accepts(action);
  }

  accepts({ kind, to }: Action): boolean {
    return kind !== 'move' || to.replicas.size < this.#most;
  }
}
