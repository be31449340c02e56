import type { Action, Goal } from './attempts.ts';
import type { GoalCluster, GoalNode } from './cluster.ts';
import type { GoalLimits } from './limits.ts';

/**
 * A node could serve all reads of what it holds, if it came to lead all of it.
 *
 * Source: `PotentialNwOutGoal`.
 */
export function potentialOut(cluster: GoalCluster, { maxReadBytesPerS }: GoalLimits): Goal {
  const limitOf = ({ capacity }: GoalNode) => (maxReadBytesPerS || Number.POSITIVE_INFINITY) * capacity.networkOut;
  const fits = (action: Action, limit: (member: GoalNode) => number) => {
    const { kind, replica, from, to } = action;
    const flow = replica.partition.out - (kind === 'swap' ? action.other.partition.out : 0);
    return to.potentialOut + flow <= limit(to) && (kind !== 'swap' || from.potentialOut - flow <= limit(from));
  };
  return {
    optimise(attempts) {
      const isOver = (member: GoalNode) => member.potentialOut > limitOf(member);
      const out = ({ load }: GoalNode) => load.networkOut;
      for (const member of cluster.members) {
        if (!isOver(member)) continue;
        const takers = cluster.members.filter((other) => other.potentialOut < limitOf(other));
        for (const replica of cluster.movable(member)) {
          const open = takers.filter((other) => !isOver(other)).sort((a, b) => out(b) - out(a) || a.order - b.order);
          attempts.move(replica, open);
          if (!isOver(member)) break;
        }
      }
    },
    wants: (action) => fits(action, limitOf),
    accepts(action) {
      const most = Math.max(action.from.potentialOut, action.to.potentialOut);
      return action.kind === 'lead' || fits(action, limitOf) || fits(action, () => most);
    },
  };
}

/**
 * No node leads partitions to which much more is written than to those of others. Only leadership is handed over.
 *
 * Source: `LeaderBytesInDistributionGoal`. As there, the mean knows no capacities, the margin is not applied, and
 * leaders are tried in the order of partitions, because the original looks up its sort key under a wrong name.
 */
export function leaderInflow(cluster: GoalCluster, { servedBalance }: GoalLimits): Goal {
  const most = cluster.mean(({ ledIn }) => ledIn) * servedBalance;
  const isOver = (member: GoalNode) => member.ledIn > most;
  return {
    optimise(attempts) {
      for (const member of cluster.members.filter(isOver)) {
        for (const leader of cluster.movable(member)) {
          if (!isOver(member)) break;
          const followers = leader.partition.followers().sort((a, b) => a.ledIn - b.ledIn);
          attempts.handOver(leader, followers);
        }
      }
    },
    /** A swap counts in full though only one of the two may lead. */
    accepts(action) {
      const { replica, from, to } = action;
      const other = action.kind === 'swap' ? action.other : undefined;
      if (!replica.leads && other?.leads !== true) return true;
      const flow = replica.load.networkIn - (other?.load.networkIn ?? 0);
      if (other !== undefined && from.ledIn - flow > most) return false;
      return to.ledIn + flow <= most;
    },
  };
}
