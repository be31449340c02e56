import type { Layout, LayoutNode } from './layout.ts';

/** Members whose capacity is known. */
export function sized(layout: Layout): LayoutNode[] {
  return layout.members().filter((node) => node.capacityBytes > 0);
}

/** How much of its capacity a node's partitions fill, in percent; `plusBytes` if it had this many more. */
export function fullPercent({ bytes, capacityBytes }: LayoutNode, plusBytes = 0): number {
  return (100 * (bytes + plusBytes)) / capacityBytes;
}

/** The same percentage over all nodes. */
export function meanPercent(nodes: readonly LayoutNode[]): number {
  const capacity = nodes.reduce((sum, node) => sum + node.capacityBytes, 0);
  return (100 * nodes.reduce((sum, node) => sum + node.bytes, 0)) / capacity;
}

/** Describes a node's distance from the mean. */
export function fullBesideMean(node: LayoutNode, layout: Layout): string {
  if (node.capacityBytes === 0) return 'its capacity is not known yet';
  const beyond = fullPercent(node) - meanPercent(sized(layout));
  return `partitions fill ${fullPercent(node).toFixed(1)} % of it, ${Math.abs(beyond).toFixed(1)} points ${beyond < 0 ? 'below' : 'above'} the mean`;
}
