import { blockName, partitionOf } from '../../../algorithms/hashes/hash.ts';
import { Kernel } from '../../../simulator/kernel/kernel.ts';
import type { TrafficPlan } from '../../../traffic/plan.ts';

/** The mean client load on a partition or a disk, per second. */
export interface ClientLoad {
  reads: number;
  readBytes: number;
  writes: number;
  writtenBytes: number;
  topKeyReads: number;
}

const MAX_SAMPLED_REQUESTS = 200_000;

export function noLoad(): ClientLoad {
  return { reads: 0, readBytes: 0, writes: 0, writtenBytes: 0, topKeyReads: 0 };
}

/** A request, and the blocks that it reads or writes. */
export interface RequestWithBlocks {
  readonly load: string | undefined;
  readonly atMs: number;
  readonly op: string;
  readonly blocks: readonly { readonly name: string; readonly partition: number; readonly bytes: number }[];
}

export interface TrafficSample {
  readonly requests: readonly RequestWithBlocks[];
  readonly sampledMs: number;
}

/** Samples the first requests of the traffic. A long run assumes that their mix stays constant. */
export function sampleRequests(plan: TrafficPlan, seed: number, partitions: number, blockBytes: number): TrafficSample {
  const kernel = new Kernel(String(seed));
  const sampledMs = plan.durationMs * Math.min(1, MAX_SAMPLED_REQUESTS / plan.expectedRequests);
  const requests: RequestWithBlocks[] = [];
  for (const { name: load, source } of plan.loads((purpose) => kernel.stream(purpose))) {
    for (let next = source.next(); next !== undefined && next.atMs < sampledMs; next = source.next()) {
      const { atMs, op, key, sizeBytes, detail } = next;
      const { startBytes = 0, lengthBytes = sizeBytes } = detail?.range ?? {};
      const length = op === 'get' || op === 'put' ? Math.ceil(lengthBytes / blockBytes) : 0;
      const blocks = Array.from({ length }, (_, i) => {
        const name = blockName(key, Math.floor(startBytes / blockBytes) + i);
        const bytes = Math.min(blockBytes, lengthBytes - i * blockBytes);
        return { name, partition: partitionOf(name, partitions), bytes };
      });
      requests.push({ load, atMs, op, blocks });
    }
  }
  return { requests, sampledMs };
}

/** The mean client load of each partition that gets requests. */
export function loadByPartition({ requests, sampledMs }: TrafficSample): ReadonlyMap<number, ClientLoad> {
  const perS = 1_000 / sampledMs;
  const loads = new Map<number, ClientLoad>();
  const readsByBlock = new Map<string, number>();
  for (const { op, blocks } of requests) {
    for (const { name, partition, bytes } of blocks) {
      const load = loads.get(partition) ?? noLoad();
      loads.set(partition, load);
      load[op === 'get' ? 'reads' : 'writes'] += perS;
      load[op === 'get' ? 'readBytes' : 'writtenBytes'] += perS * bytes;
      if (op === 'put') continue;
      const reads = (readsByBlock.get(name) ?? 0) + perS;
      readsByBlock.set(name, reads);
      load.topKeyReads = Math.max(load.topKeyReads, reads);
    }
  }
  return loads;
}
