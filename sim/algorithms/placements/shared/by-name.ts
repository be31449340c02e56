import type { PlacementNode } from '../placement.ts';
import { compareIds } from './hash-ring.ts';

/** A node with the number at the end of its id, and the text before it. */
interface Named {
  readonly node: PlacementNode;
  readonly text: string;
  readonly number: number;
}

function named(node: PlacementNode): Named {
  const { id } = node;
  let start = id.length;
  while (start > 0 && isDigit(id.charCodeAt(start - 1))) start--;
  return { node, text: id.slice(0, start), number: start === id.length ? -1 : Number(id.slice(start)) };
}

function isDigit(unit: number): boolean {
  return unit >= 0x30 && unit <= 0x39;
}

/**
 * The nodes in the order of their names, numbers by value: `data-9` comes before `data-10`, so that a cluster which
 * numbers its nodes in the order of their joining has the newest last.
 */
export function byName(nodes: readonly PlacementNode[]): PlacementNode[] {
  const inOrder = nodes.map(named).sort((a, b) => {
    if (a.text !== b.text) return a.text < b.text ? -1 : 1;
    return a.number - b.number || compareIds(a.node, b.node);
  });
  return inOrder.map(({ node }) => node);
}
