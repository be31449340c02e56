import { groupBy } from '../../../sim/base/collections.ts';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { naturalOrder, zoneName } from './names.ts';

/** The bytes moved for one cause in one cell of the transfer matrix. `from` is its row and `to` its column. */
export interface TransferMatrixCell {
  readonly from: number;
  readonly to: number;
  readonly cause: string;
  readonly bytes: number;
}

/**
 * With more nodes than this, the transfer matrix shows only the busiest nodes singly, and sums up the others by zone.
 */
const MAX_LINES = 24;
const MAX_SINGLE_NODES = 16;
/**
 * In a large cluster, a node that moved less than this share of the busiest node's bytes gets no row or column of its
 * own.
 */
const MIN_SHARE = 0.1;

/** The rows or the columns of the transfer matrix, and the index of each node among them. */
export type MatrixAxis = ReturnType<typeof matrixAxis>;

/**
 * The rows (`from`) or columns (`to`) of the transfer matrix over all variants, sorted by name. In a large cluster only
 * the busiest nodes appear singly, and the others are grouped by zone.
 */
export function matrixAxis(records: readonly RunRecord[], side: 'from' | 'to') {
  const bytes = new Map<string, number>();
  for (const { ledger } of records) {
    const here = new Map<string, number>();
    for (const flow of ledger.flows) here.set(flow[side], (here.get(flow[side]) ?? 0) + flow.bytes);
    for (const [id, sum] of here) bytes.set(id, Math.max(bytes.get(id) ?? 0, sum));
  }
  const zones = new Map(records.flatMap((record) => record.nodes.map(({ id, zone }) => [id, zone] as const)));
  const zone = (id: string): string => zones.get(id) ?? '';
  const busiest = [...bytes].sort((a, b) => b[1] - a[1] || naturalOrder(a[0], b[0])).map(([id]) => id);
  const threshold = MIN_SHARE * (bytes.get(busiest[0] ?? '') ?? 0);
  const own = new Set(
    busiest.length <= MAX_LINES
      ? busiest
      : busiest.slice(0, MAX_SINGLE_NODES).filter((id) => (bytes.get(id) ?? 0) > threshold),
  );
  const rest = busiest.filter((id) => !own.has(id));
  const byZone = new Set(rest.map(zone)).size <= MAX_LINES - MAX_SINGLE_NODES;
  const groups = groupBy(rest, zone);
  const nameOf = (id: string): string => {
    if (own.has(id)) return id;
    return byZone ? `${groups.get(zone(id))?.length} in ${zoneName(zone(id))}` : `${rest.length} others`;
  };
  const placed = [...busiest].sort((a, b) => Number(own.has(b)) - Number(own.has(a)) || naturalOrder(a, b));
  const names = [...new Set(placed.map(nameOf))];
  return { names, of: new Map(placed.map((id) => [id, names.indexOf(nameOf(id))])) };
}

/** The bytes that one run moved, summed by cell of the transfer matrix and by cause. */
export function transferMatrixCells(
  record: RunRecord,
  senders: MatrixAxis,
  receivers: MatrixAxis,
): TransferMatrixCell[] {
  const sums = new Map<string, TransferMatrixCell>();
  for (const { cause, ...flow } of record.ledger.flows) {
    const from = senders.of.get(flow.from);
    const to = receivers.of.get(flow.to);
    if (from === undefined || to === undefined) throw new Error(`the matrix lacks ${flow.from} or ${flow.to}`);
    const key = `${from} ${to} ${cause}`;
    sums.set(key, { from, to, cause, bytes: (sums.get(key)?.bytes ?? 0) + flow.bytes });
  }
  return [...sums.values()];
}
