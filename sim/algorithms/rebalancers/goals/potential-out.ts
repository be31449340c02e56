import type { Action } from './action.ts';
import type { Attempts, Goal } from './attempts.ts';
import type { Cluster, Member } from './cluster.ts';

/**
 * A node could serve all reads of what it holds, if it came to lead all of it.
 *
 * Source: `PotentialNwOutGoal`.
 */
export class PotentialOut implements Goal {
  readonly #cluster: Cluster;
  readonly #most: number;

  /** @param most - Bytes per second of a node of weight 1. */
  constructor(cluster: Cluster, most: number) {
    this.#cluster = cluster;
    this.#most = most;
  }

  optimise(attempts: Attempts): void {
    const isOver = (member: Member) => member.potentialOut > this.#limitOf(member);
    const out = ({ load }: Member) => load.networkOut;
    for (const member of this.#cluster.members) {
      if (!isOver(member)) continue;
      const takers = this.#cluster.members.filter((other) => other.potentialOut < this.#limitOf(other));
      for (const replica of this.#cluster.movable(member)) {
        const open = takers.filter((other) => !isOver(other)).sort((a, b) => out(b) - out(a) || a.order - b.order);
        attempts.move(replica, open);
        if (!isOver(member)) break;
      }
    }
  }

  wants(action: Action): boolean {
    const { from, to, kind } = action;
    const flow = flowOf(action);
    const fits = to.potentialOut + flow <= this.#limitOf(to);
    return fits && (kind !== 'swap' || from.potentialOut - flow <= this.#limitOf(from));
  }

  accepts(action: Action): boolean {
    if (action.kind === 'lead' || this.wants(action)) return true;
    const { from, to, kind } = action;
    const flow = flowOf(action);
    const most = Math.max(from.potentialOut, to.potentialOut);
    return to.potentialOut + flow <= most && (kind !== 'swap' || from.potentialOut - flow <= most);
  }

  #limitOf({ capacity }: Member): number {
    return this.#most * capacity.networkOut;
  }
}

/** The net potential outbound traffic that the action moves. */
function flowOf(action: Action): number {
  const { out } = action.replica.partition;
  return action.kind === 'swap' ? out - action.other.partition.out : out;
}
