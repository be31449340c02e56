import { blockName, partitionOf } from '../../../algorithms/hashes/hash.ts';
import { Kernel } from '../../../simulator/kernel/kernel.ts';
import type { Load, TrafficPlan } from '../../../traffic/plan.ts';

/** The mean client load on a partition or a disk, per second. */
export interface ClientLoad {
  reads: number;
  readBytes: number;
  writes: number;
  writtenBytes: number;
  topKeyReads: number;
}

const MAX_SAMPLED_BLOCKS = 200_000;

export function noLoad(): ClientLoad {
  return { reads: 0, readBytes: 0, writes: 0, writtenBytes: 0, topKeyReads: 0 };
}

/** A request, and the blocks that it reads or writes. */
export interface RequestWithBlocks {
  readonly atMs: number;
  readonly op: string;
  readonly key: string;
  readonly sizeBytes: number;
  readonly blocks: readonly { readonly name: string; readonly partition: number; readonly bytes: number }[];
}

/** How keys map to blocks and partitions, and the seed from which a trial draws its requests. */
export interface Sampling {
  readonly seed: number;
  readonly partitions: number;
  readonly blockBytes: number;
}

/** The first requests of each load: the very ones that a window with this plan sends. */
export function sampleRequests(plan: TrafficPlan, sampling: Sampling): RequestWithBlocks[][] {
  const kernel = new Kernel(String(sampling.seed));
  return plan.loads((purpose) => kernel.stream(purpose)).map((load) => requestsOf(load, sampling));
}

function requestsOf({ source }: Load, { partitions, blockBytes }: Sampling): RequestWithBlocks[] {
  const requests: RequestWithBlocks[] = [];
  let sampled = 0;
  for (let next = source.next(); next !== undefined && sampled < MAX_SAMPLED_BLOCKS; next = source.next()) {
    const { atMs, op, key, sizeBytes, detail } = next;
    const { startBytes = 0, lengthBytes = sizeBytes } = detail?.range ?? {};
    const length = op === 'get' || op === 'put' ? Math.ceil(lengthBytes / blockBytes) : 0;
    const blocks = Array.from({ length }, (_, i) => {
      const name = blockName(key, Math.floor(startBytes / blockBytes) + i);
      const bytes = Math.min(blockBytes, lengthBytes - i * blockBytes);
      return { name, partition: partitionOf(name, partitions), bytes };
    });
    requests.push({ atMs, op, key, sizeBytes, blocks });
    sampled += Math.max(1, length);
  }
  return requests;
}

/** Whether a sample ended before its load did. */
export function isCutShort(sample: readonly RequestWithBlocks[]): boolean {
  return sample.reduce((sum, { blocks }) => sum + Math.max(1, blocks.length), 0) >= MAX_SAMPLED_BLOCKS;
}

/** The client load of each partition that gets requests, if each request comes `perS` times a second. */
export function loadByPartition(requests: readonly RequestWithBlocks[], perS: number): ReadonlyMap<number, ClientLoad> {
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
