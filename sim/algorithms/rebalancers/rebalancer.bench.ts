import { Bench } from 'tinybench';
import { seededStream } from '../balancers/shared/seeded-stream.ts';
import { createPlacement } from '../placements/registry.ts';
import type { RebalanceNode, RebalanceView } from './rebalancer.ts';
import { createRebalancer, isTooSlow, rebalancers } from './registry.ts';

export const CHANGES = [
  { event: 'join', zones: 1 },
  { event: 'join', zones: 3 },
  { event: 'drain', zones: 1 },
  { event: 'drain', zones: 3 },
] as const;

export interface RebalancerBenchRow {
  readonly rebalancer: string;
  /** For each of {@link CHANGES}: the processor time of one plan, and its moves; undefined if it is too slow. */
  readonly plans: readonly ({ readonly ms: number; readonly moves: number } | undefined)[];
}

const REPLICATION = 3;
const DISK = { usedBytes: 5e12, capacityBytes: 8e12, requestsPerS: 20 };

export function runRebalancerBench(disks = 1_000, partitions = 32_768): readonly RebalancerBenchRow[] {
  const cases = CHANGES.map((change) => ({
    ...change,
    nodes: disks,
    partitions,
    view: viewAfter(change, disks, partitions),
  }));
  return Array.from(rebalancers.keys(), (rebalancer) => ({
    rebalancer,
    plans: cases.map((each) => (isTooSlow(rebalancer, each) ? undefined : measure(rebalancer, each.view))),
  }));
}

function measure(name: string, view: RebalanceView) {
  const now = () => (process.cpuUsage().user + process.cpuUsage().system) / 1_000;
  const bench = new Bench({ time: 0, iterations: 1, warmup: false, throws: true, now });
  let moves = 0;
  const plan = () => {
    moves = createRebalancer(name, undefined).plan(view).length;
  };
  const result = bench.add(name, plan, { async: false }).runSync()[0]?.result;
  if (result?.state !== 'completed') throw new Error(`benchmark ${name} did not complete`);
  return { ms: result.latency.mean, moves };
}

/** Ten disks a host and 20 racks, under CRUSH. A tenth more disks have joined, or a twentieth are draining. */
function viewAfter({ event, zones }: (typeof CHANGES)[number], disks: number, count: number): RebalanceView {
  const nodes = Array.from({ length: event === 'join' ? disks + disks / 10 : disks }, (_, i): RebalanceNode => {
    const host = Math.floor(i / 10);
    const isDraining = event === 'drain' && i < disks / 20;
    return {
      id: `data-${i + 1}`,
      host: `host-${host}`,
      rack: `rack-${host % 20}`,
      zone: `zone-${(host % 20) % zones}`,
      weight: 1,
      accepts: !isDraining,
      usedBytes: i < disks ? DISK.usedBytes : 0,
      capacityBytes: DISK.capacityBytes,
      membership: isDraining ? 'draining' : i < disks ? 'active' : 'joining',
    };
  });
  const before = createPlacement('crush', undefined, nodes.slice(0, disks));
  const after = createPlacement(
    'crush',
    undefined,
    nodes.filter(({ accepts }) => accepts),
  );
  const random = seededStream(1);
  const about = (perDisk: number) => ((0.9 + 0.2 * random.next()) * perDisk * disks) / (count * REPLICATION);
  const partitions = Array.from({ length: count }, (_, number) => {
    const replicas = before.replicas(number, REPLICATION).nodes;
    const traffic = replicas.map(() => ({
      requestsPerS: about(DISK.requestsPerS),
      bytesPerS: 0,
      writtenBytesPerS: 0,
      topKeyPerS: 0,
    }));
    const target = after.replicas(number, REPLICATION).nodes;
    return {
      number,
      replicas,
      joining: [],
      target,
      traffic,
      bytes: Math.round(about(DISK.usedBytes)),
      movedMs: Number.NEGATIVE_INFINITY,
    };
  });
  return { nowMs: 0, replication: REPLICATION, nodes, partitions };
}
