import type { MetadataConfig } from '../config.ts';
import { TestCluster } from './test-cluster.ts';

/** Four nodes in three zones, with a map. */
export function cluster(config: Partial<MetadataConfig> = {}): TestCluster {
  const made = new TestCluster({ expectedNodes: 4, ...config });
  for (const [id, zone] of [
    ['data-1', 'a'],
    ['data-2', 'b'],
    ['data-3', 'c'],
    ['data-4', 'c'],
  ] as const)
    made.addNode(id, zone);
  made.run(2_000);
  return made;
}

export function generationOf(reply: unknown): number {
  if (typeof reply === 'object' && reply !== null && 'generation' in reply) return Number(reply.generation);
  throw new Error(`no generation in ${JSON.stringify(reply)}`);
}

export function zonesOf(made: TestCluster, owners: readonly string[]): number {
  return new Set(owners.map((id) => made.nodes.get(id)?.zone)).size;
}
