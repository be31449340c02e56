import { byName } from '../../base/names.ts';
import type { NodeId } from '../../host.ts';

const MAX_NODES = 4;

/** A counter that also tracks which nodes contributed the most. */
export class CountsByNode {
  count = 0;
  readonly #byNode = new Map<NodeId, number>();

  /** @param node - '' if no single node is involved. */
  add(node: NodeId, count = 1): void {
    this.count += count;
    if (node !== '') this.#byNode.set(node, (this.#byNode.get(node) ?? 0) + count);
  }

  nodes() {
    const nodes = Array.from(this.#byNode, ([id, count]) => ({ id, count }));
    nodes.sort((a, b) => b.count - a.count || byName(a.id, b.id));
    return { nodes: nodes.slice(0, MAX_NODES), nodeCount: nodes.length };
  }
}
