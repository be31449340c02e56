import { blockName, partitionOf } from '../../../algorithms/hashes/hash.ts';
import { Kernel } from '../../../simulator/kernel/kernel.ts';
import type { TrafficPlan } from '../../../traffic/plan.ts';

/** What clients ask of a partition or a disk in a mean second. */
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

/** The mean load of each partition that has any. A long run takes it as constant. */
export function loadByPartition(
  plan: TrafficPlan,
  seed: number,
  partitions: number,
  blockBytes: number,
): ReadonlyMap<number, ClientLoad> {
  const kernel = new Kernel(String(seed));
  const sampledMs = plan.durationMs * Math.min(1, MAX_SAMPLED_REQUESTS / plan.expectedRequests);
  const perS = 1_000 / sampledMs;
  const loads = new Map<number, ClientLoad>();
  const readsByBlock = new Map<string, number>();
  const count = (op: 'get' | 'put', block: string, bytes: number) => {
    const partition = partitionOf(block, partitions);
    const load = loads.get(partition) ?? noLoad();
    loads.set(partition, load);
    load[op === 'get' ? 'reads' : 'writes'] += perS;
    load[op === 'get' ? 'readBytes' : 'writtenBytes'] += perS * bytes;
    if (op === 'put') return;
    const reads = (readsByBlock.get(block) ?? 0) + perS;
    readsByBlock.set(block, reads);
    load.topKeyReads = Math.max(load.topKeyReads, reads);
  };
  for (const { source } of plan.loads((purpose) => kernel.stream(purpose))) {
    for (let next = source.next(); next !== undefined && next.atMs < sampledMs; next = source.next()) {
      const { op, key, sizeBytes, detail } = next;
      if (op !== 'get' && op !== 'put') continue;
      const { startBytes = 0, lengthBytes = sizeBytes } = detail?.range ?? {};
      for (let done = 0; done < lengthBytes; done += blockBytes) {
        const block = blockName(key, Math.floor((startBytes + done) / blockBytes));
        count(op, block, Math.min(blockBytes, lengthBytes - done));
      }
    }
  }
  return loads;
}
