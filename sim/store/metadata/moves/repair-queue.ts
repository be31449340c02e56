import type { NodeId } from '../../../host.ts';
import { byName } from '../../../names.ts';
import type { Leader } from '../leader/leader.ts';

/** Something that lowers the redundancy of a partition. */
export interface RepairTask {
  /** `refill`: a live owner lacks blocks, or cannot read them. `replace`: an owner was given up. */
  readonly kind: 'refill' | 'replace';
  readonly partition: number;
  readonly node: NodeId;
  /** Live owners that have every block. */
  readonly remaining: number;
  readonly sinceMs: number;
}

/** All needed repairs: fewest good copies first, then the oldest. */
export function repairTasks({ state, unreadable }: Pick<Leader, 'state' | 'unreadable'>, nowMs: number): RepairTask[] {
  const tasks: RepairTask[] = [];
  const isAnyReplaced = state.nodes.all().some(({ replaced }) => replaced);
  const unsettled = state.unsettled().filter(({ missing }) => missing.size > 0 || isAnyReplaced);
  for (const partition of new Set([...unsettled, ...unreadable.partitions()])) {
    let remaining = 0;
    const found: { readonly kind: RepairTask['kind']; readonly node: NodeId; readonly sinceMs: number }[] = [];
    for (const node of partition.replicas) {
      const record = state.nodes.get(node);
      if (record === undefined) continue;
      if (record.liveness === 'up') {
        const sinceMs = partition.incompleteSince(node, nowMs) ?? unreadable.sinceMs(partition, node);
        if (sinceMs === undefined) remaining += 1;
        else found.push({ kind: 'refill', node, sinceMs });
      } else if (record.replaced && partition.joining.length === 0) {
        found.push({ kind: 'replace', node, sinceMs: record.downSinceMs });
      }
    }
    for (const { kind, node, sinceMs } of found)
      tasks.push({ kind, partition: partition.number, node, remaining, sinceMs });
  }
  return tasks.sort(
    (a, b) => a.remaining - b.remaining || a.sinceMs - b.sinceMs || a.partition - b.partition || byName(a.node, b.node),
  );
}
