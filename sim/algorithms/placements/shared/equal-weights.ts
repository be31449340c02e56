import { z } from 'zod';
import { AlgorithmError } from '../../algorithm.ts';
import type { PlacementNode } from '../placement.ts';

export const unequalWeights = z
  .enum(['refuse', 'ignore'])
  .default('refuse')
  .describe('The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.');

/** @throws AlgorithmError naming the first node with a different weight. */
export function checkEqualWeights(
  algorithm: string,
  nodes: readonly PlacementNode[],
  choice: z.infer<typeof unequalWeights>,
): void {
  const weight = nodes[0]?.weight;
  const other = choice === 'refuse' ? nodes.find((node) => node.weight !== weight) : undefined;
  if (other === undefined) return;
  throw new AlgorithmError({
    family: 'placement',
    algorithm,
    path: `node ${other.id}: weight`,
    found: other.weight,
    accepted: `${weight}, like the other nodes: the algorithm ignores weights (unequalWeights: ignore gives all equal shares)`,
  });
}
