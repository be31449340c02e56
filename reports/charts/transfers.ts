import type { RunRecord } from '../../sim/record/schema.ts';
import type { Transfer } from './model.ts';
import { naturalOrder, zoneName } from './names.ts';

/** With more nodes than this, the busiest are shown singly, and the others are summed by zone, or over all zones. */
const MOST_LINES = 24;
const OWN_LINES = 16;
const MUCH = 0.1;

/** Lines of the matrix, and on which of them a node is. */
export interface TransferEnds {
  readonly names: readonly string[];
  readonly of: ReadonlyMap<string, number>;
}

/** The senders (`from`) or receivers (`to`) of any variant, sorted by name. If there are many: the busiest, and the others by zone. */
export function transferEnds(records: readonly RunRecord[], side: 'from' | 'to'): TransferEnds {
  const bytes = new Map<string, number>();
  for (const { ledger } of records) {
    const here = new Map<string, number>();
    for (const flow of ledger.flows) here.set(flow[side], (here.get(flow[side]) ?? 0) + flow.bytes);
    for (const [id, sum] of here) bytes.set(id, Math.max(bytes.get(id) ?? 0, sum));
  }
  const zones = new Map(records.flatMap((record) => record.nodes.map(({ id, zone }) => [id, zone] as const)));
  const zone = (id: string): string => zones.get(id) ?? '';
  const busiest = [...bytes].sort((a, b) => b[1] - a[1] || naturalOrder(a[0], b[0])).map(([id]) => id);
  const much = MUCH * (bytes.get(busiest[0] ?? '') ?? 0);
  const own = new Set(
    busiest.length <= MOST_LINES ? busiest : busiest.slice(0, OWN_LINES).filter((id) => (bytes.get(id) ?? 0) > much),
  );
  const rest = busiest.filter((id) => !own.has(id));
  const byZone = new Set(rest.map(zone)).size <= MOST_LINES - OWN_LINES;
  const others = new Map<string, number>();
  for (const id of rest) others.set(byZone ? zone(id) : '', (others.get(byZone ? zone(id) : '') ?? 0) + 1);
  const nameOf = (id: string): string => {
    if (own.has(id)) return id;
    return byZone ? `${others.get(zone(id))} in ${zoneName(zone(id))}` : `${others.get('')} others`;
  };
  const placed = [...busiest].sort((a, b) => Number(own.has(b)) - Number(own.has(a)) || naturalOrder(a, b));
  const names = [...new Set(placed.map(nameOf))];
  return { names, of: new Map(placed.map((id) => [id, names.indexOf(nameOf(id))])) };
}

/** What one run moved, between lines of the matrix. */
export function transfersOf(record: RunRecord, senders: TransferEnds, receivers: TransferEnds): Transfer[] {
  const sums = new Map<string, Transfer>();
  for (const { cause, ...flow } of record.ledger.flows) {
    const [from, to] = [senders.of.get(flow.from) ?? 0, receivers.of.get(flow.to) ?? 0];
    const key = `${from} ${to} ${cause}`;
    sums.set(key, { from, to, cause, bytes: (sums.get(key)?.bytes ?? 0) + flow.bytes });
  }
  return [...sums.values()];
}
