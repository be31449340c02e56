import type { RebalanceView, Standstill } from '../rebalancer.ts';
import { Layout, type LayoutNode } from './layout.ts';

type Finding = (node: LayoutNode, layout: Layout) => string;

/** A verdict with a finding for each node that belongs, in the order of the view. */
export function standstill(view: RebalanceView, rule: (layout: Layout) => string, finding: Finding): Standstill {
  const layout = new Layout(view, 0);
  const nodes = layout.members().map((node) => {
    const closed = node.accepts ? '' : '; closed to new replicas now, for its health or its fullness';
    return { node: node.id, why: `${finding(node, layout)}${closed}` };
  });
  return { rule: rule(layout), nodes };
}

/** How many replicas a node has beside its share of them: `62 replicas, 1.3 fewer than its share`. */
export function replicasBesideShare(replicas: number, beyond: number): string {
  const count = `${replicas} replica${replicas === 1 ? '' : 's'}`;
  if (Math.abs(beyond) < 0.05) return `${count}, just its share`;
  return `${count}, ${Math.abs(beyond).toFixed(1)} ${beyond > 0 ? 'more' : 'fewer'} than its share`;
}

/** Formats a node's data relative to its share: `1.23 × its share of the data`. */
export function dataBesideShare(node: LayoutNode, { nodes }: Layout): string {
  return `${ofShare(node, nodes, 'bytes')} × its share of the data`;
}

/** Formats a node's requests, relative to its share and per second. */
export function requestsBesideShare(node: LayoutNode, { nodes }: Layout): string {
  return `${ofShare(node, nodes, 'heat')} × its share of the requests, ${node.heat.toFixed(0)} a second`;
}

export function percent(share: number): string {
  return `${(100 * share).toFixed(1)} %`;
}

function ofShare(node: LayoutNode, nodes: readonly LayoutNode[], what: 'bytes' | 'heat'): string {
  const total = nodes.reduce((sum, other) => sum + other[what], 0);
  return (total === 0 || node.share === 0 ? 0 : node[what] / (node.share * total)).toFixed(2);
}
