import type { NodeId } from '../../host.ts';
import { type Notice, notice } from '../../notices/notice.ts';
import type { PlacedEvent } from '../../store/client/block-placer.ts';

/**
 * A node is reported if it missed this share of the new blocks that it was chosen for, and more than chance explains.
 */
const MIN_SHORTFALL = 0.1;
const MIN_DEVIATIONS = 3;

/**
 * Counts the new blocks for which no partition had the nodes that the policy for new data chose, and finds the node
 * that missed the most blocks.
 */
export class UnmetNodeChoiceCounter {
  readonly #byNode = new Map<NodeId, { chosen: number; got: number }>();
  #blocks = 0;
  #unmet = 0;

  onPlaced({ wanted, replicas }: PlacedEvent): void {
    this.#blocks++;
    if (wanted.some((id) => !replicas.includes(id))) this.#unmet++;
    for (const id of replicas) {
      const counts = this.#countsOf(id);
      // Choices made before a node's first block do not count, since the node was still joining.
      if (counts.got++ === 0) counts.chosen = 0;
    }
    for (const id of wanted) this.#countsOf(id).chosen++;
  }

  notices(nameOf: (id: NodeId) => string): Notice[] {
    if (this.#unmet === 0) return [];
    const [short] = Array.from(this.#byNode, ([id, counts]) => ({ node: nameOf(id), ...counts }))
      .filter(({ chosen, got }) => chosen - got > Math.max(MIN_SHORTFALL * chosen, MIN_DEVIATIONS * Math.sqrt(chosen)))
      .sort((a, b) => b.chosen - b.got - (a.chosen - a.got));
    return [notice('choices-unmet', 'detail', { blocks: this.#blocks, unmet: this.#unmet, ...(short && { short }) })];
  }

  #countsOf(id: NodeId) {
    const counts = this.#byNode.get(id) ?? { chosen: 0, got: 0 };
    this.#byNode.set(id, counts);
    return counts;
  }
}
