import Table from 'cli-table3';
import { formatBytes, formatNumber, formatPercent } from '../../reports/compare/format.ts';
import { MOST_SIDE_BY_SIDE } from '../../reports/compare/scorecard.ts';
import { NODE_STATES, type NodeRecord, type RunRecord } from '../record/schema.ts';

/** With more nodes or variants, only the minimum and maximum of each variant are shown. */
const MOST_NODES = 12;
const MOST_VARIANTS = 3;
/** Up to this many nodes, their requests are listed below that. */
const MOST_LISTED = 100;

const style = { head: [], border: [], compact: true };

interface Loads {
  readonly variant: string;
  readonly nodes: readonly NodeLoad[];
}

interface NodeLoad extends NonNullable<NodeRecord['total']> {
  readonly id: string;
}

/**
 * The load of each data node on the first seed, after warm-up; a mean over seeds would hide that another node is ahead on each. Empty
 * for records without totals.
 */
export function nodeLoads(records: readonly RunRecord[]): string {
  const seed = records[0]?.seed;
  const all = records.filter((record) => record.seed === seed).map(loadsOf);
  const ids = [...new Set(all.flatMap(({ nodes }) => nodes.map(({ id }) => id)))];
  if (ids.length === 0) return '';
  const isShort = ids.length <= MOST_NODES && all.length <= MOST_VARIANTS;
  const table = isShort ? eachNode(all, ids) : extremes(all);
  return `Data nodes, seed ${seed}, after warm-up:\n${table}\n${isShort || ids.length > MOST_LISTED || all.length > MOST_SIDE_BY_SIDE ? '' : requestsByNode(all, ids)}`;
}

function loadsOf({ variant, nodes }: RunRecord): Loads {
  const absent = NODE_STATES.indexOf('absent');
  const present = nodes.filter(({ role, series }) => role === 'data' && series.state.some((state) => state !== absent));
  return {
    variant: variant.name,
    nodes: present.flatMap(({ id, total }) => (total === undefined ? [] : [{ id, ...total }])),
  };
}

function eachNode(all: readonly Loads[], ids: readonly string[]): string {
  const table = new Table({ head: ['requests, bytes, busy', ...all.map(({ variant }) => variant)], style });
  for (const id of ids) {
    const cells = all.map(({ nodes }) => {
      const node = nodes.find((one) => one.id === id);
      return node === undefined
        ? ''
        : `${formatNumber(node.requests, 9)}, ${formatBytes(node.bytes)}, ${formatPercent(node.busyShare)}`;
    });
    table.push([id, ...cells]);
  }
  return table.toString();
}

function requestsByNode(all: readonly Loads[], ids: readonly string[]): string {
  const table = new Table({
    head: ['requests', ...all.map(({ variant }) => variant)],
    style: { ...style, 'padding-left': 0 },
  });
  for (const id of ids)
    table.push([id, ...all.map(({ nodes }) => nodes.find((node) => node.id === id)?.requests ?? '')]);
  return `${table}\n`;
}

function extremes(all: readonly Loads[]): string {
  const table = new Table({ head: ['least and most', 'requests', 'busy'], style });
  for (const { variant, nodes } of all) {
    const requests = range(nodes, 'requests', (value) => formatNumber(value, 9));
    table.push([variant, requests, range(nodes, 'busyShare', formatPercent)]);
  }
  return table.toString();
}

function range(
  nodes: readonly NodeLoad[],
  figure: 'requests' | 'busyShare',
  format: (value: number) => string,
): string {
  const sorted = [...nodes].sort((a, b) => a[figure] - b[figure]);
  const [least, most] = [sorted[0], sorted.at(-1)];
  if (least === undefined || most === undefined) return '';
  return `${format(least[figure])} (${least.id}) to ${format(most[figure])} (${most.id})`;
}
