import type { MetadataConfig } from '../config.ts';
import { TestCluster } from './test-cluster.ts';

/** Six nodes in three zones, two in each: data-1 and data-4 in zone b, and so on. */
export function cluster(config: Partial<MetadataConfig> = {}): TestCluster {
  const made = new TestCluster({ expectedNodes: 6, ...config });
  for (let i = 1; i <= 6; i++) made.addNode(`data-${i}`, ['a', 'b', 'c'][i % 3] ?? '');
  made.run(2_000);
  for (let partition = 0; partition < 8; partition++) made.put(`k${partition}`, { partition });
  return made;
}

export function status(made: TestCluster, node: string) {
  const reply = made.ask({ kind: 'admin.status' });
  if (typeof reply === 'string' || reply.kind !== 'admin.state') throw new Error(JSON.stringify(reply));
  return reply.nodes.find((one) => one.node === node);
}

export function crash(made: TestCluster, ...nodes: readonly string[]): void {
  for (const node of nodes) made.world.crash(node, { mode: 'machine' });
}

export function decisions(made: TestCluster, by: string) {
  return made.eventsOf('decision').filter((event) => event['by'] === by);
}
