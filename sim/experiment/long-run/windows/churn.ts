import { blockName, partitionOf } from '../../../algorithms/hashes/hash.ts';
import { itemAt, sumOf } from '../../../base/collections.ts';
import { Kernel } from '../../../simulator/kernel/kernel.ts';
import { TrafficPart } from '../../../traffic/course/traffic-course.ts';
import type { TrafficPlan } from '../../../traffic/plan.ts';
import type { TrafficRequest } from '../../../traffic/request.ts';
import type { Sampling } from '../model/client-load.ts';

/** The upper bound of a closed loop may have far more requests than its window sends. */
const MAX_SAMPLED_REQUESTS = 200_000;

/** What a window's traffic does to the stored data if it goes on for long. Bytes are the users', without redundancy. */
export interface Churn {
  /** The bytes that die in each partition. */
  readonly garbagePerMs: readonly number[];
  /** The new bytes that stay. */
  readonly growthPerMs: number;
  /** The sizes of the blocks that die. */
  readonly blockSizes: readonly number[];
}

interface Write extends TrafficRequest {
  /** How often it is sent. */
  readonly perMs: number;
}

/** Undefined if the traffic leaves no garbage. */
export function churnOf(plan: TrafficPlan, { seed, partitions, blockBytes }: Sampling): Churn | undefined {
  const writes = writesOf(plan, seed);
  if (writes.length === 0) return undefined;
  const stored = [...plan.overwritten, ...plan.selectObjects(new Set(writes.map(({ key }) => key)), 0)];
  const sizes = new Map(stored.map(({ key, sizeBytes }) => [key, sizeBytes]));
  const gone = new Set<string>();
  const perMsOf = { inserted: 0, replaced: 0, deleted: 0 };
  const dying = new Array<number>(partitions).fill(0);
  const blockSizes: number[] = [];
  for (const { op, key, sizeBytes, detail, perMs } of writes) {
    const oldBytes = sizes.get(key);
    if (op === 'delete' && (oldBytes === undefined || gone.has(key))) continue;
    if (op === 'delete') gone.add(key);
    else {
      gone.delete(key);
      sizes.set(key, sizeBytes);
    }
    if (oldBytes === undefined) {
      perMsOf.inserted += sizeBytes * perMs;
      continue;
    }
    // A put of a range replaces each block that it touches.
    const { startBytes = 0, lengthBytes = oldBytes } = detail?.range ?? {};
    const endBytes = Math.min(oldBytes, startBytes + lengthBytes);
    for (let i = Math.floor(startBytes / blockBytes); i * blockBytes < endBytes; i++) {
      const bytes = Math.min(blockBytes, oldBytes - i * blockBytes);
      const partition = partitionOf(blockName(key, i), partitions);
      dying[partition] = itemAt(dying, partition) + bytes * perMs;
      perMsOf[op === 'delete' ? 'deleted' : 'replaced'] += bytes * perMs;
      blockSizes.push(bytes);
    }
  }
  if (blockSizes.length === 0) return undefined;
  const { inserted, replaced, deleted } = perMsOf;
  // A window starts with all its keys. In time, the deletes that no inserts make up for leave gaps, which puts refill.
  const refilled = Math.min(replaced, Math.max(0, deleted - inserted));
  const share = (replaced + deleted - refilled) / sumOf(dying, (perMs) => perMs);
  return {
    garbagePerMs: dying.map((perMs) => share * perMs),
    growthPerMs: Math.max(0, inserted - deleted),
    blockSizes,
  };
}

/** The puts and deletes that a window with this seed sends. A copy shares its source's blocks, and writes none. */
function writesOf(plan: TrafficPlan, seed: number): Write[] {
  const kernel = new Kernel(String(seed));
  const writes: Write[] = [];
  for (const [i, { source, closedLoop }] of plan.loads((purpose) => kernel.stream(purpose)).entries()) {
    const sentShare = plan instanceof TrafficPart ? itemAt(plan.course.loads, i).sentShare : 1;
    // The source of a closed loop gives only an upper bound, until a window has measured the share that is sent.
    if (closedLoop !== undefined && sentShare === 1) continue;
    const own: TrafficRequest[] = [];
    let next = source.next();
    for (let count = 0; next !== undefined && count < MAX_SAMPLED_REQUESTS; count++, next = source.next())
      if (next.op === 'put' || next.op === 'delete') own.push({ ...next });
    const perMs = sentShare / (next?.atMs || plan.durationMs);
    for (const request of own) writes.push({ ...request, perMs });
  }
  return writes.sort((a, b) => a.atMs - b.atMs);
}
