import { type Goal, GoalActions, type Rules } from './attempts.ts';
import type { GoalCluster, GoalResource, Replica } from './cluster.ts';
import { leaderDistribution, replicaDistribution, topicDistribution } from './count-goals.ts';
import { capacity, replicaCapacity, topicLeaders, zonesApart } from './hard-goals.ts';
import type { GoalLimits } from './limits.ts';
import { leaderInflow, potentialOut } from './network-goals.ts';
import { UsageDistribution } from './usage-distribution.ts';

interface Entry {
  readonly purpose: 'load' | 'heat';
  /** The goal applies only if clients read from leaders. */
  readonly ofLeaders?: true;
  create(cluster: GoalCluster, limits: GoalLimits): Goal;
}

/** A limit of 0 means no limit. */
function capacityOf(resource: GoalResource, limit: keyof GoalLimits): Entry['create'] {
  return (cluster, limits) => capacity(cluster, resource, limits[limit] || Number.POSITIVE_INFINITY);
}

function distributionOf(resource: GoalResource, factor: keyof GoalLimits): Entry['create'] {
  return (cluster, limits) => new UsageDistribution(cluster, resource, limits[factor]);
}

/** Cruise Control's default goals, in its order of priority (`AnalyzerConfig`, `default.goals`). */
export const goalsInOrder = {
  'zones-apart': { purpose: 'load', create: zonesApart },
  'topic-leaders': { purpose: 'heat', ofLeaders: true, create: topicLeaders },
  'replica-capacity': { purpose: 'load', create: replicaCapacity },
  'disk-capacity': { purpose: 'load', create: capacityOf('disk', 'diskCapacity') },
  'network-in-capacity': { purpose: 'heat', create: capacityOf('networkIn', 'maxWrittenBytesPerS') },
  'network-out-capacity': { purpose: 'heat', create: capacityOf('networkOut', 'maxReadBytesPerS') },
  'cpu-capacity': { purpose: 'heat', create: capacityOf('cpu', 'maxRequestsPerS') },
  'replica-distribution': { purpose: 'load', create: replicaDistribution },
  'potential-network-out': { purpose: 'heat', create: potentialOut },
  'disk-distribution': { purpose: 'load', create: distributionOf('disk', 'diskBalance') },
  'network-in-distribution': { purpose: 'heat', create: distributionOf('networkIn', 'servedBalance') },
  'network-out-distribution': { purpose: 'heat', create: distributionOf('networkOut', 'servedBalance') },
  'cpu-distribution': { purpose: 'heat', create: distributionOf('cpu', 'servedBalance') },
  'topic-distribution': { purpose: 'load', create: topicDistribution },
  'leader-distribution': { purpose: 'heat', ofLeaders: true, create: leaderDistribution },
  'leader-network-in': { purpose: 'heat', ofLeaders: true, create: leaderInflow },
} as const satisfies Record<string, Entry>;

export type GoalName = keyof typeof goalsInOrder;

/** The goals in order of priority, with their thresholds. */
export interface GoalSettings extends GoalLimits {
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
  cluster: GoalCluster,
  settings: GoalSettings,
  rules: Readonly<Record<'load' | 'heat', Rules>>,
): ReadonlyMap<Replica, GoalName> {
  const isBusy = cluster.total(({ load }) => load.cpu) >= settings.leastPerS * cluster.members.length;
  const changed = new Map<Replica, GoalName>();
  const kept: Goal[] = [];
  for (const name of settings.goals) {
    const { purpose, create, ...entry } = goalsInOrder[name];
    if ((purpose === 'heat' && !isBusy) || ('ofLeaders' in entry && !cluster.hasLeaders)) continue;
    const goal = create(cluster, settings);
    goal.optimise(new GoalActions(cluster, rules[purpose], goal, [...kept], (replica) => changed.set(replica, name)));
    kept.push(goal);
  }
  return changed;
}
