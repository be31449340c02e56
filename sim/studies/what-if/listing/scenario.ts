import { sumSimple } from 'simple-statistics';
import { parseCode } from '../../../algorithms/codes/code.ts';
import { layOutDevices } from '../../../experiment/cluster/layout.ts';
import { disksOf } from '../../../experiment/long-run/start/disks.ts';
import { replicaBytesOf } from '../../../experiment/long-run/start/start.ts';
import { partitionsFor } from '../../../experiment/real-size.ts';
import type { ClusterSpec } from '../../../experiment/scenario.ts';
import type { Trial } from '../../../experiment/trial-input.ts';
import type { Topology } from '../../../topology/read.ts';
import type { Question, Rates } from '../question.ts';
import { storeTrial, UNLIMITED } from '../store-trial.ts';
import type { changesOn } from './changes.ts';

type Changes = ReturnType<typeof changesOn>;

/** A long run in which only the given rates limit the transfers. */
export function longTrial(topology: Topology, changes: Changes, question: Question, rates: Rates, root: string): Trial {
  const { zones, data } = layOutDevices(changes.devices, { each: 'disk' });
  const { length: count } = topology.devices;
  const { partitions, ...listed } = topology.settings;
  const code = question.code ?? listed.code ?? listed.replication ?? 3;
  const transfers = {
    repairs: UNLIMITED,
    moves: UNLIMITED,
    perNode: rates.backfillsPerDisk,
    bytesPerSecond: rates.diskBytesPerS,
  };
  const cluster = {
    zones,
    code,
    partitions: partitions ?? partitionsFor(count, parseCode(code)?.width ?? 1),
    stored: question.stored ?? 'imported',
    data: {
      ...data,
      count,
      standby: data.count - count,
      disk: { bandwidthPerS: rates.diskBytesPerS, seek: 0, sync: 0 },
    },
    network: { bandwidthPerS: rates.hostBytesPerS },
    settings: { metadata: { transfers } },
  };
  // A scenario needs some traffic. The rates are what the real clients leave.
  const traffic = { rate: 1, keys: { count: 1 }, sizes: { kind: 'fixed', bytes: 1 }, mix: { get: 1 } };
  const fields = { duration: '60s', traffic, faults: changes.faults };
  const trial = storeTrial(root, { ...fields, cluster });
  if (question.balance === undefined) return trial;
  const rebalancer = balancerFor(trial.variant.scenario.cluster, changes, question.balance);
  return storeTrial(root, { ...fields, cluster: { ...cluster, rebalancer } });
}

/** Keeps disks as near to the mean as the goal is. Nearer than one shard, it would find no move. */
function balancerFor(cluster: ClusterSpec, { remaining }: Changes, goal: number | true) {
  const capacities = disksOf(cluster).flatMap(({ id, spec }) => (remaining.has(id) ? spec.capacityBytes : []));
  const shardBytes = replicaBytesOf(cluster);
  const storedBytes = shardBytes * cluster.partitions * cluster.replication;
  const aboveMean = goal === true ? 0 : goal - storedBytes / sumSimple(capacities);
  const thresholdPercent = 100 * Math.max(aboveMean, shardBytes / Math.min(...capacities));
  return { name: 'container-balancer', options: { thresholdPercent, maxInvolvedPercent: 100, maxBytes: storedBytes } };
}
