import type { RebalancerDefinition, RebalanceView, Standstill } from '../rebalancer.ts';
import { evacuate, fullPercent, Layout, type LayoutNode, meanPercent, sized } from './layout.ts';

type Finding = (node: LayoutNode, layout: Layout) => string;

/** Explains an empty plan by its rule and a finding for each member, in the order of the view. */
export function standstill(view: RebalanceView, rule: (layout: Layout) => string, finding: Finding): Standstill {
  const layout = new Layout(view, 0);
  const nodes = layout.members().map((node) => {
    const closed = node.accepts ? '' : '; takes no new replicas now, because it is unhealthy or too full';
    return { node: node.id, why: `${finding(node, layout)}${closed}` };
  });
  return { rule: rule(layout), nodes };
}

/** A rebalancer that first empties leaving nodes, then adds its own moves to the layout. */
export function layoutRebalancer<Options extends { readonly holdMs?: number | undefined }>(
  balance: (layout: Layout, options: Options, view: RebalanceView) => void,
  whyNone: (layout: Layout, options: Options) => string,
  finding: Finding,
): RebalancerDefinition<Options>['create'] {
  return (_context, options) => ({
    plan(view) {
      const layout = new Layout(view, options.holdMs);
      evacuate(layout);
      balance(layout, options, view);
      return layout.moves;
    },
    whyNone: (view) => standstill(view, (layout) => whyNone(layout, options), finding),
  });
}

/** Formats a node's replicas relative to its share: `62 replicas, 1.3 fewer than its share`. */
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

function ofShare(node: LayoutNode, nodes: readonly LayoutNode[], what: 'bytes' | 'heat'): string {
  const total = nodes.reduce((sum, other) => sum + other[what], 0);
  return (total === 0 || node.share === 0 ? 0 : node[what] / (node.share * total)).toFixed(2);
}

/** Describes a node's distance from the mean. */
export function fullBesideMean(node: LayoutNode, layout: Layout): string {
  if (node.capacityBytes === 0) return 'its capacity is not known yet';
  const beyond = fullPercent(node) - meanPercent(sized(layout));
  return `partitions fill ${fullPercent(node).toFixed(1)} % of it, ${Math.abs(beyond).toFixed(1)} points ${beyond < 0 ? 'below' : 'above'} the mean`;
}

/** Why a threshold in points of capacity cannot act on disks this empty; undefined if it can. */
export function whyTooEmpty(layout: Layout, thresholdPercent: number): string | undefined {
  const nodes = sized(layout);
  const mean = meanPercent(nodes);
  if (mean > thresholdPercent || nodes.some((node) => fullPercent(node) - mean > thresholdPercent)) return undefined;
  return (
    `the disks are only ${Number(mean.toPrecision(2))} % full (cluster.stored), so even an empty one is within ` +
    `${thresholdPercent} points of the mean (thresholdPercent)`
  );
}
