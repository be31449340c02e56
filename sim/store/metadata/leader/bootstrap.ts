import { uniqueName } from '../../unique-name.ts';
import type { Leader } from './leader.ts';

/**
 * Gives a new cluster its name. Data nodes keep it beside their blocks, and serve no other cluster. A metadata service
 * that has lost its state bootstraps a new cluster, and must not get the blocks of the old one.
 */
export function bootstrapIfNew(leader: Leader): void {
  if (leader.state.cluster !== '') return;
  const cluster = uniqueName(leader.host, 'cluster-identity');
  leader.propose({ kind: 'cluster.found', atMs: leader.clock.nowMs(), cluster });
}

/** Why a node whose disk belongs to `cluster` is not let in; undefined if it may be. */
export function whyForeignCluster({ state }: Leader, node: string, cluster: string): string | undefined {
  if (cluster === '' || cluster === state.cluster) return undefined;
  return (
    `cluster: found ${cluster} on the disk of ${node}, accepted: ${state.cluster}, or a new disk; ` +
    'if the metadata service started with empty disks, restore its original disks; the node’s blocks are kept'
  );
}
