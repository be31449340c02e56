import type { Goal } from './attempts.ts';
import { Capacity } from './capacity.ts';
import type { Cluster } from './cluster.ts';
import { LeaderDistribution } from './leader-distribution.ts';
import { LeaderInflow } from './leader-inflow.ts';
import type { Limits } from './limits.ts';
import { PotentialOut } from './potential-out.ts';
import { ReplicaCapacity } from './replica-capacity.ts';
import { ReplicaDistribution } from './replica-distribution.ts';
import { TopicDistribution } from './topic-distribution.ts';
import { TopicLeaders } from './topic-leaders.ts';
import { UsageDistribution } from './usage-distribution.ts';
import { ZonesApart } from './zones-apart.ts';

interface Entry {
  readonly purpose: 'load' | 'heat';
  /** The goal applies only if clients read from leaders. */
  readonly ofLeaders?: true;
  create(cluster: Cluster, limits: Limits): Goal;
}

const none = Number.POSITIVE_INFINITY;

/** Cruise Control's default goals, in its order of priority (`AnalyzerConfig`, `default.goals`). */
export const goalsInOrder = {
  'zones-apart': { purpose: 'load', create: (cluster) => new ZonesApart(cluster) },
  'topic-leaders': {
    purpose: 'heat',
    ofLeaders: true,
    create: (cluster, { minTopicLeaders }) => new TopicLeaders(cluster, minTopicLeaders),
  },
  'replica-capacity': {
    purpose: 'load',
    create: (cluster, { maxReplicasPerNode }) => new ReplicaCapacity(cluster, maxReplicasPerNode),
  },
  'disk-capacity': {
    purpose: 'load',
    create: (cluster, { diskCapacity }) => new Capacity(cluster, 'disk', diskCapacity),
  },
  'network-in-capacity': {
    purpose: 'heat',
    create: (cluster, { maxWrittenBytesPerS }) => new Capacity(cluster, 'networkIn', maxWrittenBytesPerS || none),
  },
  'network-out-capacity': {
    purpose: 'heat',
    create: (cluster, { maxReadBytesPerS }) => new Capacity(cluster, 'networkOut', maxReadBytesPerS || none),
  },
  'cpu-capacity': {
    purpose: 'heat',
    create: (cluster, { maxRequestsPerS }) => new Capacity(cluster, 'cpu', maxRequestsPerS || none),
  },
  'replica-distribution': {
    purpose: 'load',
    create: (cluster, { replicaBalance }) => new ReplicaDistribution(cluster, replicaBalance),
  },
  'potential-network-out': {
    purpose: 'heat',
    create: (cluster, { maxReadBytesPerS }) => new PotentialOut(cluster, maxReadBytesPerS || none),
  },
  'disk-distribution': {
    purpose: 'load',
    create: (cluster, { diskBalance }) => new UsageDistribution(cluster, 'disk', diskBalance),
  },
  'network-in-distribution': {
    purpose: 'heat',
    create: (cluster, { servedBalance }) => new UsageDistribution(cluster, 'networkIn', servedBalance),
  },
  'network-out-distribution': {
    purpose: 'heat',
    create: (cluster, { servedBalance }) => new UsageDistribution(cluster, 'networkOut', servedBalance),
  },
  'cpu-distribution': {
    purpose: 'heat',
    create: (cluster, { servedBalance }) => new UsageDistribution(cluster, 'cpu', servedBalance),
  },
  'topic-distribution': {
    purpose: 'load',
    create: (cluster, { topicBalance }) => new TopicDistribution(cluster, topicBalance),
  },
  'leader-distribution': {
    purpose: 'heat',
    ofLeaders: true,
    create: (cluster, { leaderBalance }) => new LeaderDistribution(cluster, leaderBalance),
  },
  'leader-network-in': {
    purpose: 'heat',
    ofLeaders: true,
    create: (cluster, { servedBalance }) => new LeaderInflow(cluster, servedBalance),
  },
} as const satisfies Record<string, Entry>;

export type GoalName = keyof typeof goalsInOrder;
