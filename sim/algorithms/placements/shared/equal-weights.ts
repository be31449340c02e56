import { z } from 'zod';
import { AlgorithmError } from '../../algorithm.ts';
import type { PlacementNode } from '../placement.ts';

type Options = Record<string, unknown>;

export const unequalWeights = z
  .enum(['refuse', 'ignore'])
  .default('refuse')
  .describe('The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.');

/** Options with which a placement that ignores weights takes unequal nodes. Any other placement keeps its options. */
export function acceptingUnequalWeights(schema: z.ZodType | undefined, options: Options = {}): Options {
  const accepting = { unequalWeights: 'ignore', ...options };
  return schema?.safeParse(accepting).success ? accepting : options;
}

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
