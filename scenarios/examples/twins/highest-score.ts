import { type CustomPlacement, ln, type PlacementNode } from 'evenkeel';

const LEVELS = ['zone', 'rack', 'host'] as const;

/** A hash between 0 and 1. */
function fraction(text: string): number {
  let word = 0;
  for (const byte of new TextEncoder().encode(`${text}..`)) {
    word = Math.imul(word ^ byte, 0x85ebca6b);
    word ^= word >>> 15;
  }
  return ((word >>> 0) + 0.5) / 0x1_0000_0000;
}

/** The narrowest domain that it shares with one of them: 0 none, 1 a zone, 2 a rack, 3 a host. */
export function nearness(node: PlacementNode, others: readonly PlacementNode[]): number {
  const depths = others.map((other) => LEVELS.findIndex((level) => other[level] !== node[level]));
  return depths.includes(-1) ? 3 : Math.max(0, ...depths);
}

export const highestScore: CustomPlacement = {
  name: 'highest-score',
  summary: 'Each node draws a score for the partition, scaled by its weight. The highest win.',
  source: 'the twin of highest-score.py and .go',
  complexity: 'O(nodes × log nodes)',
  weakness: 'With few partitions, chance leaves some nodes fuller than others.',
  create: (nodes) => ({
    replicas(partition, count) {
      if (!Number.isInteger(count) || count < 1 || count > nodes.length) throw new RangeError(`count: found ${count}`);
      const ranked = nodes
        .map((node) => ({ ...node, rank: node.weight / ln(fraction(`${partition}/${node.id}`)) }))
        .sort((a, b) => a.rank - b.rank);
      const owners: PlacementNode[] = [];
      let shared = 0;
      while (owners.length < count) {
        const near = ranked.map((node) => nearness(node, owners));
        shared = Math.min(...near);
        owners.push(...ranked.splice(near.indexOf(shared), 1));
      }
      const degraded = LEVELS[shared - 1];
      return { nodes: owners.map(({ id }) => id), ...(degraded && { degraded }) };
    },
  }),
};
