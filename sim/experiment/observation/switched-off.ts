import type { RunRecord } from '../../record/schema.ts';
import type { Cluster } from '../cluster/cluster.ts';

/** Policies that currently have no effect, with the affected nodes; undefined if there are none. */
export function switchedOffIn({ gatewayViews }: Pick<Cluster, 'gatewayViews'>): RunRecord['switchedOff'] {
  const found = new Map<string, { policy: string; why: string; nodes: string[] }>();
  for (const [node, processes] of gatewayViews) {
    for (const { policy, why } of processes.at(-1)?.switchedOff() ?? []) {
      const entry = found.get(`${policy}: ${why}`) ?? { policy, why, nodes: [] };
      found.set(`${policy}: ${why}`, entry);
      entry.nodes.push(node);
    }
  }
  return found.size === 0 ? undefined : [...found.values()];
}
