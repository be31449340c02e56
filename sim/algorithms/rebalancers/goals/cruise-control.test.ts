import { expect, it } from 'vitest';
import recorded from '../../testdata/cruise-control.json' with { type: 'json' };
import type { RebalanceNode, RebalanceView } from '../rebalancer.ts';
import { Layout } from '../shared/layout.ts';
import type { Rules } from './attempts.ts';
import { GoalCluster } from './cluster.ts';
import { goals } from './goals.ts';
import { goalsInOrder, optimise } from './optimise.ts';

type Recorded = (typeof recorded.cases)[number];

/** Cruise Control has no constraints beyond its goals. */
const freeHand: Rules = { mayMove: () => true, mayHandOver: () => true, accepts: () => true };

const idOf = (node: number) => `node-${node}`;

function viewOf({ zones, weights, joining = 0, diskBytes, partitions }: Recorded): RebalanceView {
  const nodes = zones.map((zone, node): RebalanceNode => {
    const weight = weights?.[node] ?? 1;
    const membership = node < zones.length - joining ? 'active' : 'joining';
    const place = { id: idOf(node), zone: `${zone}`, rack: '', host: idOf(node) };
    return { ...place, weight, membership, accepts: true, usedBytes: 0, capacityBytes: weight * diskBytes };
  });
  return {
    nowMs: 0,
    replication: (partitions[0]?.length ?? 0) - 4,
    nodes,
    partitions: partitions.map(([number = 0, bytes = 0, written = 0, read = 0, ...owners]) => {
      const follower = { requestsPerS: 1.5 * written, bytesPerS: written, writtenBytesPerS: written, topKeyPerS: 0 };
      const leader = { ...follower, requestsPerS: 7 * written + 1.5 * read, bytesPerS: written + read };
      const traffic = owners.map((_, place) => (place === 0 ? leader : follower));
      const movedMs = Number.NEGATIVE_INFINITY;
      return { number, replicas: owners.map(idOf), joining: [], target: [], bytes, movedMs, traffic };
    }),
  };
}

it.each(recorded.cases)('goals leave the cluster as Cruise Control does: $name', (each) => {
  const view = viewOf(each);
  const options = goals.options.parse({ goals: Object.keys(goalsInOrder), ...each.options });
  const cluster = new GoalCluster(view, new Layout(view, options.holdMs), options.topicPartitions);
  optimise(cluster, options, { load: freeHand, heat: freeHand });
  const end = cluster.partitions.map(({ replicas }) => {
    const [leader, ...followers] = replicas.map(({ member }) => member.order);
    return [leader, ...followers.sort((a = 0, b = 0) => a - b)];
  });
  expect(end).toEqual(each.end);
});
