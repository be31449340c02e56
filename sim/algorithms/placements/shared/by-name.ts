import { byName } from '../../../base/names.ts';
import type { PlacementNode } from '../placement.ts';
import { compareIds } from './hash-ring.ts';

/** Splits a node's id into its trailing number and the text before it. */
function named(node: PlacementNode) {
  const start = node.id.search(/\d*$/);
  return { node, text: node.id.slice(0, start), number: start === node.id.length ? -1 : Number(node.id.slice(start)) };
}

/**
 * The nodes in the order of their names, numbers by value: `data-9` comes before `data-10`, so that a cluster which
 * numbers its nodes in the order of their joining has the newest last.
 */
export function inNaturalOrder(nodes: readonly PlacementNode[]): PlacementNode[] {
  const inOrder = nodes
    .map(named)
    .sort((a, b) => byName(a.text, b.text) || a.number - b.number || compareIds(a.node, b.node));
  return inOrder.map(({ node }) => node);
}
