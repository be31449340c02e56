import type { NodeId } from '../../../host.ts';
import type { RunRecord } from '../../../record/schema.ts';
import type { LongRunSnapshot } from '../moment.ts';

/** Removes a window's artefacts from its record: its artificial moves and epochs, and the few bytes that it stored. */
export function withoutWindowArtefacts(
  record: RunRecord,
  { owners }: LongRunSnapshot,
  replicaBytesOf: (partition: number) => number,
): RunRecord {
  const { workLeft, crowding, forcedSpread, refusals, holdings, moveSteps, moveTime, ...rest } = record;
  const { nodes, buckets, imbalance, ledger } = record;
  const constant = <T>(value: T) => new Array<T>(buckets.count).fill(value);
  const owned = new Map<NodeId, number>();
  for (const [partition, ids] of owners.entries())
    for (const id of ids) owned.set(id, (owned.get(id) ?? 0) + replicaBytesOf(partition));
  return {
    ...rest,
    ...(rest.notices && { notices: rest.notices.filter(({ kind }) => kind !== 'copies-together') }),
    nodes: nodes.map((node) => ({
      ...node,
      series: { ...node.series, storedBytes: constant(owned.get(node.id) ?? 0) },
    })),
    imbalance: { ...imbalance, storedPeakToMean: constant(null) },
    durability: { underReplicated: constant(0), unavailable: constant(0), lost: constant(0), spans: [] },
    ledger: { ...ledger, entries: [], omitted: 0, movedBytes: {}, flows: [], movedBackBytes: 0, toAndFroBytes: 0 },
    epochs: [],
  };
}
