import { formatBytes, formatNumber, formatPercent } from '../../../reports/answer/format.ts';
import { MAX_VARIANTS_SIDE_BY_SIDE } from '../../../reports/compare/statistics/scorecard.ts';
import { compactTable, ruledTable } from '../../../reports/export/terminal.ts';
import { NODE_STATES, type RunRecord } from '../../record/schema.ts';

/** Above these numbers of nodes or variants, the table shows only each variant's least and most loaded node. */
const MAX_NODES = 12;
const MAX_VARIANTS = 3;
/** With up to this many nodes, a second table lists the requests of each node. */
const MAX_LISTED = 100;

type Loads = ReturnType<typeof dataNodeLoads>;

type NodeLoad = Loads['nodes'][number];

/**
 * A table of each data node's load on the first seed, after warm-up. A mean over seeds would hide the imbalance, since
 * each seed has a different busiest node. Empty for records without totals.
 */
export function nodeLoadTable(records: readonly RunRecord[]): string {
  const seed = records[0]?.seed;
  const all = records.filter((record) => record.seed === seed).map(dataNodeLoads);
  const ids = [...new Set(all.flatMap(({ nodes }) => nodes.map(({ id }) => id)))];
  if (ids.length === 0) return '';
  const title = `Data nodes, seed ${seed}, after warm-up:`;
  const variants = all.map(({ variant }) => variant);
  const byNode = (show: (node: NodeLoad) => string | number) =>
    ids.map((id) => [id, ...all.map(({ nodes }) => nodes.filter((node) => node.id === id).map(show)[0] ?? '')]);
  if (ids.length <= MAX_NODES && all.length <= MAX_VARIANTS)
    return `${title}\n${compactTable(['requests, bytes, busy while up', ...variants], byNode(describeLoad))}\n`;
  const ranges = all.map(({ variant, nodes }) => [
    variant,
    formatLoadRange(nodes, 'requests', (value) => formatNumber(value, 9)),
    formatLoadRange(nodes, 'busyShare', formatPercent),
  ]);
  const summary = `${title}\n${compactTable(['least and most', 'requests', 'busy while up'], ranges)}\n`;
  if (ids.length > MAX_LISTED || all.length > MAX_VARIANTS_SIDE_BY_SIDE) return summary;
  const rows = byNode(({ requests }) => requests);
  return `${summary}${ruledTable(['requests', ...variants], rows, { style: { compact: true, 'padding-left': 0 } })}\n`;
}

function describeLoad({ requests, bytes, busyShare }: NodeLoad): string {
  return `${formatNumber(requests, 9)}, ${formatBytes(bytes)}, ${formatPercent(busyShare)}`;
}

function dataNodeLoads({ variant, nodes }: RunRecord) {
  const absent = NODE_STATES.indexOf('absent');
  const present = nodes.filter(({ role, series }) => role === 'data' && series.state.some((state) => state !== absent));
  return {
    variant: variant.name,
    nodes: present.flatMap(({ id, name = id, total }) => (total === undefined ? [] : [{ id: name, ...total }])),
  };
}

function formatLoadRange(
  nodes: readonly NodeLoad[],
  figure: 'requests' | 'busyShare',
  format: (value: number) => string,
): string {
  const sorted = [...nodes].sort((a, b) => a[figure] - b[figure]);
  const least = sorted[0];
  const most = sorted.at(-1);
  if (least === undefined || most === undefined) return '';
  return `${format(least[figure])} (${least.id}) to ${format(most[figure])} (${most.id})`;
}
