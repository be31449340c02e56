import type { Goal } from './attempts.ts';
import { Attempts, type Rules } from './attempts.ts';
import type { Cluster, Replica } from './cluster.ts';
import { type GoalName, goalsInOrder } from './in-order.ts';
import type { Limits } from './limits.ts';

/** The goals in order of priority, with their thresholds. */
export interface GoalSettings extends Limits {
  readonly goals: readonly GoalName[];
  readonly leastPerS: number;
}

/**
 * Lets each goal in turn change the cluster, as far as the goals before it accept the change.
 *
 * @param rules - Further conditions on every change, by what the goal evens out.
 * @returns the replicas that were moved or made leaders, in order, each with the last goal that did so.
 */
export function optimise(
  cluster: Cluster,
  aims: GoalSettings,
  rules: Readonly<Record<'load' | 'heat', Rules>>,
): ReadonlyMap<Replica, GoalName> {
  const isBusy = cluster.total(({ load }) => load.cpu) >= aims.leastPerS * cluster.members.length;
  const changed = new Map<Replica, GoalName>();
  const kept: Goal[] = [];
  for (const name of aims.goals) {
    const { purpose, create, ...entry } = goalsInOrder[name];
    if ((purpose === 'heat' && !isBusy) || ('ofLeaders' in entry && !cluster.hasLeaders)) continue;
    const goal = create(cluster, aims);
    goal.optimise(new Attempts(cluster, rules[purpose], goal, [...kept], (replica) => changed.set(replica, name)));
    kept.push(goal);
  }
  return changed;
}
