import type { Layout, LayoutNode, LayoutPartition } from './layout.ts';

/**
 * Neighbouring partitions with the same owners: what other stores keep as one range, slice or tablet. The number of
 * partitions is fixed, so a range is split by moving a part of a run away, and merged by bringing neighbours together
 * again.
 */
export type PartitionRun = readonly LayoutPartition[];

/** Cuts all partitions into runs as long as can be, in the order of numbers. */
export function runsOf({ partitions }: Layout): PartitionRun[] {
  const runs: LayoutPartition[][] = [];
  let last: LayoutPartition | undefined;
  for (const partition of partitions) {
    if (haveSameOwners(last, partition)) runs.at(-1)?.push(partition);
    else runs.push([partition]);
    last = partition;
  }
  return runs;
}

/** The movable parts of the runs of one node. */
export function runsOn(layout: Layout, node: LayoutNode): PartitionRun[] {
  const runs: LayoutPartition[][] = [];
  let end = 0;
  for (const partition of layout.openOn(node)) {
    if (partition.number >= end) {
      runs.push([]);
      end = partition.number + 1;
      while (haveSameOwners(layout.partitions[end], partition)) end++;
    }
    runs.at(-1)?.push(partition);
  }
  return runs;
}

/** Requests per second that `node` serves of the run; all of its owners together if none is named. */
export function heatOf(run: PartitionRun, node?: LayoutNode): number {
  let sum = 0;
  for (const { owners, heat } of run) {
    if (node !== undefined) sum += heat[owners.indexOf(node)] ?? 0;
    else for (const served of heat) sum += served;
  }
  return sum;
}

function haveSameOwners(a: LayoutPartition | undefined, b: LayoutPartition): boolean {
  return a?.owners.length === b.owners.length && a.owners.every((owner) => b.owners.includes(owner));
}
